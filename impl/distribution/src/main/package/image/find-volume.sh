# shellcheck shell=sh
# shellcheck disable=SC2154 # find_data_dir sets data_dir and config_file
# Sourced by the launcher in the image. Where a relative or unnamed data dir is depends on the image that ran before:
# etcd's works in /var/lib/etcd, as this one does, earlier ones of Binnacle worked in /, and Bitnami's has its own default.

# Changes the working directory or sets ETCD_DATA_DIR, so that the member uses the place that has data, or else a volume.
find_volume() { # arguments of the member
    [ "$PWD" = /var/lib/etcd ] || return 0
    find_data_dir "$@"
    if [ -n "$config_file" ] && [ ! -e "$config_file" ] && [ -e "/$config_file" ]; then
        cd / && return 0
    fi
    case $data_dir in '' | /*) return 0 ;; esac
    data_dir=${data_dir#./} of_bitnami=/bitnami/etcd/data found=
    case "$*" in *-data-dir*) of_bitnami= ;; esac
    if [ -n "${ETCD_DATA_DIR:-}$config_file" ]; then of_bitnami=; fi

    for place in "$PWD/$data_dir" "/$data_dir" $of_bitnami; do
        # A directory that this user may not enter may have data, too. The member then reports the permissions.
        [ -d "$place/member" ] || { [ -d "$place" ] && [ ! -x "$place" ]; } || continue
        if [ -n "$found" ]; then
            echo "binnacle: both $found and $place have the data of a member; choose one with --data-dir" >&2
            exit 1
        fi
        found=$place
    done
    if [ -z "$found" ] && [ ! -d "${data_dir%%/*}" ]; then
        if [ -d "/${data_dir%%/*}" ]; then found=/$data_dir; elif [ -d /bitnami ]; then found=$of_bitnami; fi
    fi
    case $found in
        "/$data_dir") cd / || exit 1 ;;
        /bitnami/*) export ETCD_DATA_DIR="$found" ;;
    esac
}
