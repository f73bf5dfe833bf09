# Cases of run operation: flags, variables and files. The lists of names come from etcd's own help and sources.

manual=$root/docs/reference/configuration.md

# Prints name=value for each flag whose default etcd's help shows as a plain value.
defaults() {
    "$peers/etcd" --help 2>&1 | sed -nE "s/^ +--([a-z0-9-]+) '?([[:alnum:].:/=-]+)'?\$/\1=\2/p" | grep -v =math
}

case_the_manual_has_every_flag_and_feature_gate() {
    local name
    grep -ohP '(\bfs\.\w+\(.*?, |^\t\t)"\K[a-z][a-z0-9.-]*(?=",)' "$server_sources"/{embed,etcdmain}/config.go | sed 's/^/--/' >names
    "$peers/etcd" --help 2>&1 | grep -oP '\w+(?==true\|false)' >>names
    [ "$(wc -l <names)" -gt 125 ]
    while read -r name; do grep -qF -- "\`$name\`" "$manual" || fail "docs/reference/configuration.md lacks $name"; done <names
}

keys_of() { # Go file, struct, prefix
    sed -n "/^type $2 struct/,/^}/p" "$1" | grep -oP 'json:"\K[a-z][^",]*' | sed "s/^/${3:-}/"
}

case_the_manual_has_every_key_of_a_file() {
    local name
    {
        for name in Config configJSON; do keys_of "$server_sources/embed/config.go" $name; done
        for name in client peer; do keys_of "$server_sources/embed/config.go" securityConfig $name-transport-security.; done
        keys_of "$client_sources/config.go" ConfigSpec discovery-config.client.
        keys_of "$client_sources/config.go" SecureConfig discovery-config.client.secure.
        keys_of "$client_sources/config.go" AuthConfig discovery-config.client.auth.
    } >names
    while read -r name; do grep -qE "^\|[^|]* \`(--)?${name}[\`.]" "$manual" || fail "docs/reference/configuration.md lacks $name"; done <names
}

case_all_defaults_as_flags() {
    [ "$(defaults | wc -l)" -gt 50 ]
    serve $(defaults | sed 's/^/--/')
    describe
}

case_all_defaults_as_variables() {
    local name value
    while IFS='=' read -r name value; do export "ETCD_$(tr a-z- A-Z_ <<<"$name")=$value"; done < <(defaults)
    ETCD_INITIAL_CLUSTER_TOKEN=other serve
    describe
    grep -c 'unrecognized environment variable' "$log" || true
}

case_all_variables_empty() {
    export $("$peers/etcd" --help 2>&1 | sed -nE 's/^ +--([a-z0-9-]+).*/ETCD_\1=/p' | tr a-z- A-Z_)
    serve
    describe
}

case_the_sample_file_of_etcd() {
    serve --config-file "$etcd_sources/etcd.conf.yml.sample"
    describe
}

case_a_file_in_utf16_with_listen_urls_only_replaces_flags_and_variables() {
    printf '%s\r\n' 'name: file' 'listen-client-urls: http://127.0.0.1:3379' 'listen-peer-urls: http://127.0.0.1:3380' 'unknown: 1' \
        'quota-backend-bytes: 8e9' 'watch-progress-notify-interval: 5000000000' 'initial-cluster-state: ""' | iconv -t UTF-16 >member.yaml
    ETCD_CONFIG_FILE=member.yaml ETCD_NAME=variable serve --initial-cluster-token=flag
    describe --endpoints=127.0.0.1:3379
    ctl --endpoints=127.0.0.1:3379 endpoint status -w json | jq '.[].Status.dbSizeQuota'
}

case_zero_for_a_default_or_off() {
    serve --{snapshot-{count,catchup-entries},quota-backend-bytes,backend-batch-{interval,limit},max-{wals,snapshots,concurrent-streams}}=0 \
        --{grpc-keepalive-{min-time,interval,timeout},raft-{read,write}-timeout,bcrypt-cost,auth-token-ttl,corrupt-check-time}=0 \
        --{compaction-{batch-limit,sleep-interval},watch-progress-notify-interval,warning-{apply,unary-request}-duration,max-learners}=0
    describe
    ctl compact --physical 2
}

case_values_as_templates_write_them() {
    serve -name etcd_1 --log-level=INFO --listen-client-urls=$client,$client --advertise-client-urls=http://etcd_1:2379 \
        --initial-advertise-peer-urls=http://etcd_1:2380 --initial-cluster=etcd_1=http://etcd_1:2380, --feature-gates=AllAlpha=true \
        --auto-compaction-mode=revision --auto-compaction-retention=1h
    describe
}

case_mistakes_have_the_same_exit_code() {
    local flags
    echo 'name: [' >broken.yaml
    for flags in --unknown stray --snapshot-count=many --listen-client-urls=$client --election-timeout=100 --feature-gates=Unknown=true \
        --initial-cluster=other=http://localhost:2380 --initial-cluster=default=http://localhost:2380,other=http://localhost:2380 \
        --config-file=broken.yaml --log-outputs=/dev/null/log '--enable-log-rotation --log-outputs=file --log-rotation-config-json={' \
        --auto-compaction-retention=99999999999999999999 --initial-cluster-token=shadowed; do
        ETCD_INITIAL_CLUSTER_TOKEN=variable refuse $flags
        wait "$pid" || echo "$flags: $?"
    done
}

case_a_unix_socket_and_both_schemes_on_one_port() {
    serve --listen-client-urls="unix://$PWD/s,$client,https://127.0.0.1:2379" --advertise-client-urls=$client --cert-file="$cert" --key-file="$key"
    describe --endpoints="unix://$PWD/s"
    describe --endpoints=$client
    describe --endpoints=https://127.0.0.1:2379 --cacert="$cert"
}

# Lists from hardening guides name old suites beside current ones.
case_every_cipher_suite_of_go_may_be_listed() {
    local suites suite
    suites=$(grep -oP '^\t\t\{TLS_\w+, "\K\w+' "$(go env GOROOT)/src/crypto/tls/cipher_suites.go" | paste -sd ,)
    serve --{listen,advertise}-client-urls=https://127.0.0.1:2379 --cert-file="$cert" --key-file="$key" --cipher-suites="$suites"
    for suite in ECDHE-RSA-AES128-GCM-SHA256 AES256-GCM-SHA384; do
        http --http1.1 --cacert "$cert" --tls-max 1.2 --ciphers $suite https://127.0.0.1:2379/livez
    done
}

case_two_members_share_a_client_port() {
    serve --socket-reuse-port
    serve --socket-reuse-port --name=second --listen-peer-urls=http://127.0.0.2:2380
}

case_writes_wait_for_the_disk_unless_that_is_turned_off() {
    local flag tracer
    for flag in --unsafe-no-fsync={false,true}; do
        serve "$flag"
        strace -f -o "calls$flag" -e trace=fsync,fdatasync,msync -p "$pid" 2>"strace$flag" &
        tracer=$!
        await 'strace' 20 grep -q attached "strace$flag"
        for _ in $(seq 10); do ctl put key value >/dev/null; done
        stop $tracer
        stop "$pid"
        echo "$flag: a sync for each write: $(($(grep -c 'sync(' "calls$flag" || true) >= 10))"
    done
}

uses_little() { ctl endpoint status -w json | jq -e '.[].Status.dbSizeInUse < 4e6'; }

case_a_start_with_a_threshold_for_defragmentation_leaves_a_small_database() {
    serve
    for _ in $(seq 8); do head -c 1000000 /dev/zero | ctl put key >/dev/null; done
    ctl compact --physical 9
    await 'free pages' 20 uses_little
    stop "$pid"
    serve --bootstrap-defrag-threshold-megabytes=2
    ctl endpoint status -w json | jq '.[].Status.dbSize < 4e6'
}
