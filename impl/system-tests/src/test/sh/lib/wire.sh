# shellcheck shell=bash disable=SC2154 # members.sh sets the variables
# Sourced after members.sh and java.sh by the suites that compare what a new etcd and a new member send on the wire.
# impl/system-tests/src/test/resources/wire/differences.txt lists what may differ.

compare_wire() { # grpc or http, etcd, port of etcd, port of the member
    local etcd_pid
    start "$3" "$2"
    etcd_pid=$pid
    start "$4" "$binnacle" server
    "${JAVA_HOME:+$JAVA_HOME/bin/}java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$(test_class_path impl/system-tests)" \
        dev.binnacle.system.e2e.wire.WireComparison "$1" "$3" "$4"
    stop "$pid"
    stop "$etcd_pid"
    rm -r "${work:?}/$3" "${work:?}/$4" "$work/$3.log" "$work/$4.log"
}
