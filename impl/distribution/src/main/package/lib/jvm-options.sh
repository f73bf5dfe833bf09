# shellcheck shell=sh
# Sourced by the launchers: chooses the locale of the JVM, and the heap, the garbage collector and the compiler settings
# of a member. In the usual cases it starts no process.

# The JVM decodes arguments, variables and file names as the locale says, and takes ASCII if that is unset or not
# installed. A locale that names another encoding than UTF-8 is kept.
choose_locale() {
    case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
        *[Uu][Tt][Ff]*) [ -d /usr/lib/locale/C.utf8 ] || [ -d /usr/lib/locale/C.UTF-8 ] || return 0 ;;
        *.* | *@*) return 0 ;;
    esac
    export LC_ALL=C.UTF-8
}

# Sets data_dir as the member finds it. A configuration file replaces flags and variables. The launcher must define
# run_class, which runs a main class.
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
    data_dir=${data_dir:-${member_name:-default}.etcd}
    [ -f "$config_file" ] && [ -r "$config_file" ] || return 0
    # Only the plainest line is read here, which saves the start of a JVM. The member's own parser reads all else.
    # The shell itself would read a byte at a time, which takes long in a large file.
    data_dir=$(LC_ALL=C sed -n '\,^data-dir: /[/A-Za-z0-9._-]*$,{s/^data-dir: //p;q;}' <"$config_file") || data_dir=
    [ -z "$data_dir" ] || return 0
    data_dir=$(run_class dev.binnacle.server.DataDirQuery "$config_file" 2>/dev/null) || data_dir=
}

# Sets limit_mib to the smallest memory limit of the control group of this process and of the groups above it, or to nothing
# if there is none below the memory of the machine. A container sees its own group at the top.
find_memory_limit() { # file with the groups of this process, folder of all groups, file with the memory of the machine
    group='' v1_group='' limit_mib='' machine_kib=$((1 << 40))
    if [ -r "$1" ]; then
        while IFS=: read -r hierarchy controllers path; do
            if [ "$hierarchy" = 0 ]; then group=$path; fi
            case ,$controllers, in *,memory,*) v1_group=$path ;; esac
        done <"$1"
    fi
    if [ -r "$3" ]; then read -r _ machine_kib _ <"$3"; fi
    lower_limit "$2" "$group" memory.max
    lower_limit "$2/memory" "$v1_group" memory.limit_in_bytes
}

lower_limit() { # folder of the top group, path of a group, name of its file with the limit
    path=/$2/
    while [ -n "$path" ]; do
        path=${path%/*}
        if [ -r "$1$path/$3" ] && read -r limit <"$1$path/$3" && [ "$limit" != max ]; then
            if [ $((limit >> 20)) -lt "${limit_mib:-$((machine_kib >> 10))}" ]; then limit_mib=$((limit >> 20)); fi
        fi
    done
}

# Sets given_options to the options that the JVM gets from variables, and from the files of options that they name.
find_given_options() {
    given_options=" ${BINNACLE_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
    for option in $given_options; do
        case $option in
            @*) file=${option#@} ;;
            -XX:VMOptionsFile=*) file=${option#*=} ;;
            *) continue ;;
        esac
        if [ -f "$file" ] && [ -r "$file" ]; then given_options="$given_options $(sed 's/#.*//' <"$file")"; fi
    done
}

# Sets given_collector to the name of the collector that those options choose, or to nothing. The JVM refuses a second.
find_given_collector() {
    find_given_options
    given_collector=
    for candidate in Serial Parallel G1 Z Shenandoah Epsilon; do
        case "$given_options " in *-XX:+Use${candidate}GC[!A-Za-z]*) given_collector=$candidate ;; esac
    done
}

# Sets jvm_options. BINNACLE_JAVA_OPTS must follow them, so that it overrides them.
choose_jvm_options() { # arguments of the member
    # Half of the memory, or of the container's limit, is for the heap; the rest serves the database as page cache.
    # A member that has run out of memory ends, instead of running on without some of its threads.
    # The first collection for classes would come soon after the start, and is a full one.
    jvm_options='-XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError -XX:MetaspaceSize=96m'
    # With less inlining the compiler ends its work in a third of the time, and its code is about as fast.
    # Higher thresholds keep it from compiling what runs only at the start.
    jvm_options="$jvm_options -XX:MaxInlineLevel=7 -XX:InlineSmallCode=500 -XX:FreqInlineSize=100"
    jvm_options="$jvm_options -XX:CompileThresholdScaling=2"
    # With an arena of malloc for each thread, each would keep the most memory that it has ever needed.
    export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-2}"
    # In a virtual machine, the first use of small pages slows collections and the loading of the index.
    huge_pages=/sys/kernel/mm/transparent_hugepage/enabled
    small_heap=
    find_given_collector
    find_memory_limit /proc/self/cgroup /sys/fs/cgroup /proc/meminfo
    if [ "${limit_mib:-512}" -lt 512 ]; then
        # The JVM and the database need about 100 MiB beside the heap. Huge pages would waste more.
        small_heap="-Xmx$((limit_mib * 3 / 8))m -Xms32m"
    elif [ -r $huge_pages ] && read -r modes <$huge_pages && [ "${modes#*\[never\]}" = "$modes" ]; then
        jvm_options="$jvm_options -XX:+UseTransparentHugePages"
    fi
    case $given_options in
        *\ @* | *-Xmx* | *MaxHeapSize=* | *ZGC*) ;;
        # Keeps the heap below 32 GiB on a large machine. A larger one needs longer pointers, and loses the AOT cache.
        *) jvm_options="$jvm_options -XX:+UseCompressedOops" ;;
    esac
    choose_collector "$@"
    # Unless its size is given, the heap follows the size of the store instead of that of the machine.
    case $given_options in
        *\ @* | *-Xm[nsx]* | *HeapSize=* | *NewSize=* | *HeapFreeRatio=* | *-XX:M??RAM* | *-XX:InitialRAM*) ;;
        *) jvm_options="$jvm_options ${small_heap:-$heap_options}" ;;
    esac
}

# Adds a collector to jvm_options unless one is given, and the settings for it. Sets heap_options.
choose_collector() { # arguments of the member
    collector=$given_collector heap_options=
    if [ -z "$collector" ]; then
        find_data_dir "$@"
        # The member leaves this mark. The serial collector needs a tenth less CPU time for a small store, but its full
        # collections take 0.15 s for each million keys, which comes near the election timeout.
        if [ -e "$data_dir/member/many-keys" ]; then collector=G1; else collector=Serial; fi
        jvm_options="$jvm_options -XX:+Use${collector}GC"
    fi
    case $collector in
        G1) heap_options='-XX:MaxNewSize=128m -XX:GCTimeRatio=4' ;;
        Serial)
            # Requests in progress fit into the survivor spaces.
            jvm_options="$jvm_options -XX:SurvivorRatio=4"
            heap_options='-Xms56m -XX:NewSize=30m -XX:MaxHeapFreeRatio=50 -XX:-ShrinkHeapInSteps'
            heap_options="$heap_options -Dbinnacle.limitHeapGrowth=true"
            ;;
        *) return 0 ;;
    esac
    # What survives a second collection belongs to the store, and is not copied again.
    jvm_options="$jvm_options -XX:MaxTenuringThreshold=1"
}
