# shellcheck shell=bash disable=SC2154,SC2034,SC2164 # members.sh sets the variables and ends at any failure
# Sourced after members.sh: builds $work/load with the client of the etcd in the folder $peers, and runs a steady load with it.
mkdir "$work/go"
cp impl/system-tests/src/test/go/load.go "$work/go"
(
    version=$("$peers/etcd" --version | sed -n 's/^etcd Version: /v/p')
    cd "$work/go"
    go mod init load
    go get "go.etcd.io/etcd/client/v3@$version"
    CGO_ENABLED=0 go build -mod=mod -o "$work/load" .
) >"$work/go.log" 2>&1

start_steady_load() { # endpoints, puts per second
    "$work/load" steady "$1" "$2" >"$work/steady" 2>"$work/steady-errors" &
    steady_pid=$!
    pids+=("$steady_pid")
}

# Sets successes, failures, gap_ms and latency_ms, and prints the most frequent errors.
stop_steady_load() {
    stop "$steady_pid"
    sort "$work/steady-errors" | uniq -c | sort -rn | sed -n 1,3p | cut -c 1-200
    read -r successes failures gap_ms latency_ms <"$work/steady"
}
