# Sourced by the launchers: chooses the heap, the garbage collector and the compiler settings of a member. Uses only the shell itself.

# Sets data_dir as the member finds it. A configuration file replaces flags and variables.
find_data_dir() { # arguments of the member
    data_dir=${ETCD_DATA_DIR:-} member_name=${ETCD_NAME:-} config_file=${ETCD_CONFIG_FILE:-}
    while [ $# -gt 0 ]; do
        case $1 in
            -*=*) flag=${1%%=*} value=${1#*=} ;;
            *) flag=$1 value=${2:-} ;;
        esac
        case $flag in
            -data-dir | --data-dir) data_dir=$value ;;
            -name | --name) member_name=$value ;;
            -config-file | --config-file) config_file=$value ;;
        esac
        shift
    done
    if [ -f "$config_file" ] && [ -r "$config_file" ]; then
        data_dir='' member_name=''
        while read -r flag value || [ -n "$flag" ]; do
            value=${value#[\"\']}
            case $flag in
                data-dir:) data_dir=${value%[\"\']} ;;
                name:) member_name=${value%[\"\']} ;;
            esac
        done <"$config_file"
    fi
    data_dir=${data_dir:-${member_name:-default}.etcd}
}

# Sets jvm_options. BINNACLE_JAVA_OPTS must follow them on the command line, so that it overrides them.
choose_jvm_options() { # arguments of the member
    # Half of the memory, or of the container's limit, is for the heap; the rest serves the database as page cache.
    # A member that has run out of memory ends, instead of running on without some of its threads.
    # The first collection for classes would come soon after the start, and is a full one.
    jvm_options='-XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError -XX:MetaspaceSize=96m'
    # With less inlining the compiler ends its work in a third of the time, and its code is about as fast.
    # Higher thresholds keep it from compiling what runs only at the start.
    jvm_options="$jvm_options -XX:MaxInlineLevel=7 -XX:InlineSmallCode=500 -XX:FreqInlineSize=100 -XX:CompileThresholdScaling=2"
    # In a virtual machine, the first use of small pages slows collections and the loading of the index.
    huge_pages=/sys/kernel/mm/transparent_hugepage/enabled
    if [ -r $huge_pages ] && read -r modes <$huge_pages && [ "${modes#*\[never\]}" = "$modes" ]; then
        jvm_options="$jvm_options -XX:+UseTransparentHugePages"
    fi
    case ${BINNACLE_JAVA_OPTS:-} in
        *-XX:+Use*GC*) return ;;
    esac
    find_data_dir "$@"
    # The member leaves this mark. The serial collector needs a tenth less CPU time for a small store, but its full
    # collections take 0.15 s for each million keys, which comes near the election timeout.
    if [ -e "$data_dir/member/many-keys" ]; then
        jvm_options="$jvm_options -XX:+UseG1GC"
        heap_options='-XX:MaxNewSize=128m -XX:GCTimeRatio=4'
    else
        # Requests in progress fit into the survivor spaces.
        jvm_options="$jvm_options -XX:+UseSerialGC -XX:SurvivorRatio=4"
        heap_options='-Xms96m -XX:NewSize=48m -XX:MaxHeapFreeRatio=50 -XX:-ShrinkHeapInSteps -Dbinnacle.limitHeapGrowth=true'
    fi
    # What survives a second collection belongs to the store, and is not copied again.
    jvm_options="$jvm_options -XX:MaxTenuringThreshold=1"
    # Unless its size is given, the heap follows the size of the store instead of that of the machine.
    case ${BINNACLE_JAVA_OPTS:-}${JAVA_TOOL_OPTIONS:-}${JDK_JAVA_OPTIONS:-} in
        *@* | *-Xm[nsx]* | *HeapSize=* | *NewSize=* | *HeapFreeRatio=* | *RAM*) ;;
        *) jvm_options="$jvm_options $heap_options" ;;
    esac
}
