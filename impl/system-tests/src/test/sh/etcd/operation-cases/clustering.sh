# Cases of run operation: the ways to found and to join a cluster.

describe_two() {
    await 'both members' 60 ctl --endpoints=127.0.0.1:2379,127.0.0.2:2379 --command-timeout=1s --dial-timeout=1s endpoint health
    describe
}

# The DNS server refuses the query for _etcd-server-ssl, as it refuses all names that it does not have.
serve_dns() {
    dnsmasq --no-daemon --conf-file=/dev/null --no-resolv --no-hosts --host-record={m1.example.test\,127.0.0.1,m2.example.test\,127.0.0.2} \
        --srv-host=_etcd-server-blue._tcp.example.test,m{1,2}.example.test,2380 2>dns.log &
    await 'the DNS server' 20 grep -q started dns.log
}

case_discovery_by_dns() {
    serve_dns
    spawn $(member 1) --discovery-srv=example.test --discovery-srv-name=blue
    serve $(member 2) --discovery-srv=example.test --discovery-srv-name=blue
    describe_two
}

case_discovery_by_a_service_with_tls() {
    local service=127.0.0.1:4379
    "$peers/etcd" $(member 9) --{listen,advertise}-client-urls=https://$service --{cert,trusted-ca}-file="$cert" --key-file="$key" 2>service.log &
    ctl --endpoints=https://$service --{cacert,cert}="$cert" --key="$key" put /_etcd/registry/blue/_config/size 2
    member 1 | tr ' ' '\n' | sed -e 's/^--//' -e 's/=/: /' >member.yaml
    echo "discovery-config: {token: blue, client: {endpoints: ['https://$service'], secure: {cacert: $cert, cert: $cert, key: $key}}}" >>member.yaml
    local flags=(--discovery-token=blue --discovery-endpoints=$service --discovery-{cacert,cert}="$cert" --discovery-key="$key")
    spawn --config-file=member.yaml
    serve $(member 2) "${flags[@]}"
    describe_two
    refuse $(member 3) "${flags[@]}"
    grep -o -m 1 'cluster is full' "$log"
}

case_a_join_without_advertised_peer_urls_and_a_forced_new_cluster() {
    local first
    serve $(member 1)
    first=$pid
    ctl member add m2 --peer-urls=http://127.0.0.2:2380 >/dev/null
    serve $(member 2 | sed 's/--initial-advertise-peer-urls.*//') --initial-cluster-state=existing --initial-cluster="${three%,*}"
    describe_two | sed 's/^[0-9a-f]*, //' | sort # the id of an added member depends on the time
    kill -9 "$pid"
    stop "$first"
    serve $(member 1) --force-new-cluster
    describe
}

case_a_join_with_another_name_for_the_same_address() {
    serve_dns
    serve $(member 1)
    ctl member add m2 --peer-urls=http://127.0.0.2:2380 >/dev/null
    serve $(member 2) --initial-cluster-state=existing --initial-cluster=m1=http://m1.example.test:2380,m2=http://127.0.0.2:2380
    describe_two | sed 's/^[0-9a-f]*, //' | sort
}
