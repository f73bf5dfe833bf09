# shellcheck shell=sh
# shellcheck disable=SC2034 # the launchers use first_seed and run_count
# Sourced by both launchers, which run `campaign --backend simulation` as `simulate`.

# True for such a command line; sets first_seed and run_count. What the simulation cannot do is left to campaign to refuse.
is_simulated_campaign() { # command, arguments
    [ "$1" = campaign ] || return 1
    shift
    backend='' first_seed=1 run_count=1 option=''
    for word; do
        case $option$word in
            --backend=*) backend=${word#*=} ;;
            --seed=*) first_seed=${word#*=} ;;
            --runs=*) run_count=${word#*=} ;;
            --workloads=*neighbour*) return 1 ;;
            --system=binnacle | --duration=* | --nodes=* | --rate=* | --workloads=* | --out=* | --no-report) ;;
            --*=* | --help) return 1 ;;
            --*) option=$word= && continue ;;
            *) return 1 ;;
        esac
        option=''
    done
    [ "$backend" = simulation ] && [ -z "$option" ]
}
