# Sourced by the launchers: chooses the heap and the garbage collector of a member. Uses only the shell itself.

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

# Sets memory_options. BINNACLE_JAVA_OPTS must follow them on the command line, so that it overrides them.
choose_memory_options() { # arguments of the member
    # Half of the memory, or of the container's limit, is for the heap; the rest serves the database as page cache.
    # A member that has run out of memory ends, instead of running on without some of its threads.
    # The first collection for classes would come soon after the start, and is a full one.
    memory_options='-XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError -XX:MetaspaceSize=96m'
    case ${BINNACLE_JAVA_OPTS:-} in
        *-XX:+Use*GC*) return ;;
    esac
    find_data_dir "$@"
    # The member leaves this mark. The serial collector needs a tenth less CPU time for a small store, but its full
    # collections take 0.15 s for each million keys, which comes near the election timeout.
    if [ -e "$data_dir/member/many-keys" ]; then
        memory_options="$memory_options -XX:+UseG1GC"
    else
        memory_options="$memory_options -XX:+UseSerialGC"
    fi
}
