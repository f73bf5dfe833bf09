# shellcheck shell=bash
# Sourced by the scripts that start members. Provides a temporary folder and ends all processes with the script.
# If EVIDENCE names a folder, a failure leaves a copy of the temporary folder there.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../../../../.."
unset ETCDCTL_API ETCDCTL_ENDPOINTS # newer versions of etcdctl warn about the first, and reject the second beside --endpoints
script=$(basename "$0")
binnacle=${BINNACLE:-./binnacle}
work=$(mktemp -d)
pids=()
mounts=()
failure=

# The reason comes once more after the logs, where a reader of the last lines finds it.
repeat_failure() { [ -z "$failure" ] || echo "$failure"; }

finish() {
    local exit_code=$?
    for pid in "${pids[@]}"; do kill -9 "$pid" 2>/dev/null || true; done
    wait 2>/dev/null || true
    if [ "$exit_code" -ne 0 ]; then tail -n 5 "$work"/*.log 2>/dev/null || true; fi
    for mount in "${mounts[@]}"; do umount "$mount" 2>/dev/null || true; done
    if [[ $exit_code -ne 0 && -d ${EVIDENCE:-} ]]; then cp -a --one-file-system "$work" "$EVIDENCE/$script" || true; fi
    rm -rf "$work"
    repeat_failure
    exit "$exit_code"
}
trap finish EXIT

fail() {
    failure="$script: $1"
    echo "$failure"
    exit 1
}

# Installs a package of Debian if its program is missing.
need() { # program, package
    if command -v "$1" >/dev/null; then return; fi
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${2:-$1}" >/dev/null
}

# Prints the folder with the sources of a Go module.
go_module() { # path@version
    (cd "$work" && go mod download "$1" && go list -m -f '{{.Dir}}' "$1")
}

# The seconds count the pauses between the attempts. If the attempts are slow too, the wait ends after four times as long.
await() { # what, seconds, command...
    local what=$1 seconds=$2 began=$SECONDS
    shift 2
    for _ in $(seq 1 $((seconds * 5))); do
        if "$@" >/dev/null 2>&1; then return 0; fi
        [ $((SECONDS - began)) -lt $((seconds * 4)) ] || break
        sleep 0.2
    done
    fail "waited $((SECONDS - began)) s for $what"
}

is_ready() { # client port
    grep -q 'ready to serve client requests' "$work/$1.log"
}

# Starts a member and sets pid. Its peer port is the next one; its log is $work/CLIENT_PORT.log.
launch() { # name, data dir, client port, initial cluster, command...
    local name=$1 data=$2 port=$3 client=http://127.0.0.1:$3 peer=http://127.0.0.1:$(($3 + 1)) cluster=$4
    shift 4
    "$@" --name "$name" --data-dir "$data" --listen-client-urls "$client" --advertise-client-urls "$client" \
        --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" --initial-cluster "$cluster" >>"$work/$port.log" 2>&1 &
    pid=$!
    pids+=("$pid")
}

# Starts a cluster of one member, and waits until it serves.
start() { # client port, command...
    local port=$1
    shift
    launch default "$work/$port" "$port" "default=http://127.0.0.1:$((port + 1))" "$@"
    await "the member on port $port" 120 is_ready "$port"
}

stop() { # pid
    kill "$1"
    wait "$1" || true
}

$binnacle server --version >/dev/null # builds if needed, so that no later wait includes a build
