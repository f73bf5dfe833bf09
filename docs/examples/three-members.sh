# shellcheck shell=bash
# Three members on one machine, for the examples of the manual. Load it into your shell with `. three-members.sh`.
# It needs `binnacle` and `curl` on the PATH, and creates its files in the current folder.
#
# Member N is named mN. It has the data dir mN.data, the log mN.log, and the ports N2379 for clients, N2380 for peers
# and N2381 for monitoring. For TLS, set SCHEME=https before you load the script.

SCHEME=${SCHEME:-http}
client_url() { echo "$SCHEME://127.0.0.1:${1}2379"; }
peer_url() { echo "$SCHEME://127.0.0.1:${1}2380"; }

INITIAL_CLUSTER=m1=$(peer_url 1),m2=$(peer_url 2),m3=$(peer_url 3)
ETCDCTL_ENDPOINTS=$(client_url 1),$(client_url 2),$(client_url 3)
export ETCDCTL_ENDPOINTS

# start_member N [FLAG...] starts a member in the background.
start_member() {
    local n=$1
    shift
    binnacle server --name "m$n" --data-dir "m$n.data" --initial-cluster "$INITIAL_CLUSTER" \
        --listen-client-urls "$(client_url "$n")" --advertise-client-urls "$(client_url "$n")" \
        --listen-peer-urls "$(peer_url "$n")" --initial-advertise-peer-urls "$(peer_url "$n")" \
        --listen-metrics-urls "http://127.0.0.1:${n}2381" "$@" >>"m$n.log" 2>&1 &
    echo $! >"m$n.pid"
}

# are_running N... fails if one of these members has ended, and then shows the end of its log.
are_running() {
    local n
    for n; do
        if ! kill -0 "$(cat "m$n.pid")" 2>/dev/null; then
            echo "m$n has ended. The last lines of m$n.log are:" >&2
            tail -n 3 "m$n.log" >&2
            return 1
        fi
    done
}

# wait_until_ready N... waits until these members serve clients. It fails if one of them has ended.
wait_until_ready() {
    local n
    for n; do
        until curl -fs --max-time 5 -o /dev/null "http://127.0.0.1:${n}2381/readyz"; do
            are_running "$@" || return 1
            sleep 0.2
        done
    done
}

# stop_member N [SIGNAL] stops a member and waits for its end. The signal KILL stands for a crash.
stop_member() {
    local pid
    [ -f "m$1.pid" ] || return 0
    pid=$(cat "m$1.pid")
    kill -s "${2:-TERM}" "$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || true
    rm "m$1.pid"
}

# start_cluster [FLAG...] starts all three members with these further flags, and waits until they are ready.
start_cluster() {
    start_member 1 "$@"
    start_member 2 "$@"
    start_member 3 "$@"
    wait_until_ready 1 2 3
}

# stop_cluster [SIGNAL] stops all three members. Their data dirs stay.
stop_cluster() {
    stop_member 1 "$@"
    stop_member 2 "$@"
    stop_member 3 "$@"
}
