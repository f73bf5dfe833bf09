# Cases of run operation: endpoints, metrics and logs.

status_of() { # URL, options of curl...
    echo "$* $(http -o body -w '%{http_code} %{content_type}' "$@" | sed 's/;.*//')"
}

# Sorts the lines, because etcd runs its health checks in any order.
response_of() { # URL, options of curl...
    status_of "$@"
    sort body
}

case_endpoints() {
    local url metrics=http://127.0.0.1:2381 peer=http://127.0.0.1:2380
    serve --listen-metrics-urls=$metrics --enable-pprof
    await 'the version of the storage' 30 eval "http $client/version | jq -e '.storage == .etcdcluster'"
    for url in {$client,$metrics}/{health{,?serializable=true},{livez,readyz}{,?verbose,/serializable_read},unknown} \
        $client/{readyz/{data_corruption,linearizable_read,non_learner},'readyz?verbose&exclude=non_learner',version,v2/keys} \
        $peer/{version,members,downgrade/enabled,unknown}; do
        response_of "$url" | sed -E 's/("etcdserver":"[0-9]+\.[0-9]+)\.[0-9]+/\1/' # etcd may have a later patch
    done
    for url in {$client,$metrics}/metrics $client/debug/{vars,pprof/{,heap,goroutine,cmdline}} $peer/raft/probing; do status_of "$url"; done
    for url in $client/{health,livez,version}; do response_of "$url" -X POST; done
    status_of $client/version -H "Padding: $(printf %020000d 0)" | tr -s 0
    http -H 'Accept-Encoding: gzip' $client/metrics | gunzip | grep -c '^etcd_server_has_leader 1'
    http -X OPTIONS -D - $client/v3/kv/put | tr A-Z a-z | grep ^access-control | sort
}

case_endpoints_and_writes_after_the_quorum_is_lost() {
    local url
    spawn $(member 1) --initial-cluster=$three
    serve $(member 2) --initial-cluster=$three
    ctl put key value
    kill -9 "$pid"
    await 'the loss of the leader' 30 eval "http $client/metrics | grep '^etcd_server_has_leader 0'"
    for url in $client/{livez,health,health?serializable=true}; do response_of "$url"; done
    http $client/v3/kv/range -d '{"key":"a2V5","serializable":true}' | jq -c .kvs
    http $client/v3/kv/put -d '{"key":"a2V5"}' -H 'Grpc-Metadata-Hasleader: true' | jq -c .
    http $client/v3/kv/put -d '{"key":"a2V5"}' | jq -c .
}

# Prints the type of each metric, the names of its labels, and the bounds of its buckets.
metric_shapes() { # URLs...
    http "$@" | jq -Rr 'if startswith("# TYPE ") then .[7:] elif startswith("#") then empty else
        [match("^\\w+").string, ([scan("[{,](\\w+)=\"")[0]] | sort | join(",")), (scan("[{,]le=\"([0-9][^\"]*)")[0] | tonumber * 1e6 | round)]
        | join(" ") end' | sort -u
}

case_metrics_that_the_manual_does_not_list_as_missing() {
    local number
    for number in 1 2 3; do spawn $(member $number) --initial-cluster=$three --metrics=extensive; done
    ctl put key value --lease="$(ctl lease grant 600 | cut -d ' ' -f 2)"
    ctl txn <<<$'\nget key\ndel other\n\n\n'
    ctl get key
    ctl del key
    ctl compact --physical 3
    ctl endpoint hashkv --cluster >/dev/null
    ctl defrag >/dev/null
    http $client/{health,livez,readyz} >/dev/null
    await 'a round trip' 60 eval "http $client/metrics | grep round_trip_time_seconds_count"
    kill -9 "$pid"
    await 'a lost peer' 60 eval "http $client/metrics | grep ^etcd_network_disconnected_peers_total"
    metric_shapes http://127.0.0.{1,2}:2379/metrics >shapes
    sed -n '/^| metric of etcd/,/^$/p' "$root/docs/operating/monitoring.md" | cut -d '|' -f 2 | grep -oP '`\K\w+' | sed 's/^/^/' >missing
    # Binnacle may have more, because etcd omits a metric with labels until it has a value.
    grep -v -f missing -e ^go_ shapes | grep -xFf ../etcd/shapes
}

case_log_lines() {
    TZ=UTC serve --{listen,advertise}-client-urls=https://127.0.0.1:2379 --{cert,trusted-ca}-file="$cert" --key-file="$key" \
        --warning-{apply,unary-request}-duration=1ns
    ctl --endpoints=https://127.0.0.1:2379 --{cacert,cert}="$cert" --key="$key" put key value
    { http --http1.1 --tls-max 1.2 --cacert "$cert" https://127.0.0.1:2379/livez 2>&1 || true; } | grep -o 'alert'
    await 'the rejection' 20 grep -q 'rejected connection on client endpoint' "$log"
    jq -r 'select(.msg | test("^(request stats|apply request took|rejected connection|ready to serve)")) | .level + " " + .msg' "$log" | sort -u
    # Binnacle also says what the request waited for.
    jq -c 'select(.msg == "request stats") | keys - ["waited for " + ("disk", "peers", "store"), "paused"]' "$log" | sort -u
    jq -r .ts "$log" | tr 1-9 0 | sort -u
}

case_the_log_level_warning_hides_information() {
    spawn --log-level=warning --log-outputs=member.json --warning-unary-request-duration=1ns
    ctl put key value
    await 'a warning' 20 grep -q 'request stats' member.json
    grep -c 'ready to serve' member.json || true
}
