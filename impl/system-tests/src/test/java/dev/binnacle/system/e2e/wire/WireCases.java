package dev.binnacle.system.e2e.wire;

import static dev.binnacle.system.e2e.wire.WireCase.of;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The requests of the comparison, for a new member, in their order. JSON has single quotes here. */
final class WireCases {
    /** A case of this name only prepares later ones. */
    static final String SETUP = "setup";

    private static final String ALL_OF_H = "'key':<h>,'range_end':<i>";
    private static final String PROGRESS = "{'progress_request':{}}";

    private WireCases() {}

    static List<WireCase> calls() {
        return Stream.of(keys(), liveWatches(), pastWatches(), leases(), concurrency(), operation(), users())
                .flatMap(List::stream)
                .toList();
    }

    private static List<WireCase> keys() {
        return List.of(
                of("KV/Put", "small", "{'key':<a>,'value':<1>}"),
                of("KV/Put", "100 KB", "{'key':<b>,'value':<100000 bytes>}"),
                of("KV/Put", "previous value of 100 KB", "{'key':<b>,'value':<1000000 bytes>,'prev_kv':true}"),
                of("KV/Put", "3 KB", "{'key':<c>,'value':<3000 bytes>}"),
                of("KV/Put", "without a key", "{}"),
                of("KV/Put", "too large", "{'key':<a>,'value':<1600000 bytes>}"),
                of("KV/Put", "above the limit of messages", "{'key':<a>,'value':<2200000 bytes>}"),
                of("KV/Range", "small", "{'key':<a>}"),
                of("KV/Range", "of the past", "{'key':<a>,'revision':2}"),
                of("KV/Range", "3 KB", "{'key':<c>}"),
                of("KV/Range", "100 KB", "{'key':<b>,'revision':3}"),
                of("KV/Range", "1 MB", "{'key':<a>,'range_end':<z>}"),
                of("KV/Range", "of the future", "{'key':<a>,'revision':1000}"),
                of("KV/RangeStream", "small", "{'key':<a>}"),
                of("KV/RangeStream", "1 MB", "{'key':<a>,'range_end':<z>}"),
                of("KV/RangeStream", "of the future", "{'key':<a>,'revision':1000}"),
                of("KV/Txn", "many puts", putsOf("m", 100, 10)),
                of("KV/Range", "many keys", "{'key':<m>,'range_end':<n>}"),
                of("KV/RangeStream", "many keys", "{'key':<m>,'range_end':<n>}"),
                of("KV/Txn", "1 MB", "{'success':[{'request_range':{'key':<b>}}]}"),
                of("KV/DeleteRange", "small", "{'key':<m>,'range_end':<n>}"),
                of("KV/DeleteRange", "1 MB", "{'key':<b>,'prev_kv':true}"),
                of("KV/Compact", "small", "{'revision':$R-0,'physical':true}"),
                of("KV/Unknown", "method", "{}"),
                of("Unknown/Unknown", "service", "{}"));
    }

    private static String putsOf(String prefix, int count, int valueBytes) {
        List<String> puts = IntStream.range(0, count)
                .mapToObj(i -> "{'request_put':{'key':<" + prefix + i + ">,'value':<" + valueBytes + " bytes>}}")
                .toList();
        return "{'success':[" + String.join(",", puts) + "]}";
    }

    private static List<WireCase> puts(String key, int count, int valueBytes) {
        return IntStream.range(0, count)
                .mapToObj(i -> of("KV/Put", SETUP, "{'key':<" + key + i + ">,'value':<" + valueBytes + " bytes>}"))
                .toList();
    }

    private static String create(String fields) {
        return "{'create_request':{" + fields + "}}";
    }

    private static WireCase watch(String name, int itemCount, String... requests) {
        return of("Watch/Watch", name, requests).staysOpenAfter(itemCount);
    }

    private static List<WireCase> liveWatches() {
        String ofW = create("'key':<w>,'range_end':<x>");
        String cancel = "{'cancel_request':{}}";
        return List.of(
                watch("without a request", 0).keepingItsSideOpen(),
                watch("small", 2, ofW).during(puts("w", 1, 10)),
                watch("with an open side", 2, ofW).keepingItsSideOpen().during(puts("w", 1, 10)),
                watch("3 KB", 2, ofW).during(puts("w", 1, 3_000)),
                watch("1 MB", 2, ofW).during(puts("w", 1, 1_000_000)),
                watch("many revisions", 21, ofW).during(puts("w", 20, 10)),
                of("Watch/Watch", "many watches", Collections.nCopies(20, ofW)).staysOpenAfter(20),
                watch("from the next revision", 2, create("'key':<w0>,'start_revision':$R+1"))
                        .during(puts("w", 1, 10)),
                watch("from the future", 1, create("'key':<w0>,'start_revision':$R+100")),
                watch("progress", 2, ofW, PROGRESS),
                watch("cancelled", 2, ofW, cancel),
                watch("cancelled with an open side", 2, ofW, cancel).keepingItsSideOpen(),
                watch("refused", 1, create("'key':<x>,'range_end':<w>")),
                watch("refused in the past", 1, create("'key':<x>,'range_end':<w>,'start_revision':$R-3")),
                watch("compacted", 2, create("'key':<a>,'start_revision':2")),
                of("KV/Put", SETUP, "{'key':<f0>,'value':<1400000 bytes>}"),
                of("KV/Put", SETUP, "{'key':<f1>,'value':<1400000 bytes>}"),
                watch("fragments", 3, create("'key':<f>,'range_end':<g>,'prev_kv':true,'fragment':true"))
                        .during(List.of(of("KV/DeleteRange", SETUP, "{'key':<f>,'range_end':<g>}"))));
    }

    private static List<WireCase> pastWatches() {
        return Stream.of(
                        puts("h", 3, 10),
                        List.of(watch("small history", 4, create(ALL_OF_H + ",'start_revision':$R-2"))),
                        puts("h", 30, 50_000),
                        List.of(watch("large history", 31, create(ALL_OF_H + ",'start_revision':$R-29"))),
                        puts("h", 1_100, 1),
                        List.of(watch("long history", 1_101, create(ALL_OF_H + ",'start_revision':$R-1099"))),
                        puts("v", 7, 1_400_000),
                        List.of(watch("10 MB", 8, create("'key':<v>,'range_end':<w>,'prev_kv':true"))
                                .during(List.of(of("KV/DeleteRange", SETUP, "{'key':<v>,'range_end':<w>}")))))
                .flatMap(List::stream)
                .toList();
    }

    private static List<WireCase> leases() {
        return List.of(
                of("Lease/LeaseGrant", "small", "{'ID':7,'TTL':1000}"),
                of("Lease/LeaseGrant", "of a taken id", "{'ID':7,'TTL':1000}"),
                of("Lease/LeaseKeepAlive", "small", "{'ID':7}"),
                of("Lease/LeaseKeepAlive", "of no lease", "{'ID':9}"),
                of("Lease/LeaseKeepAlive", "many", Collections.nCopies(50, "{'ID':7}")),
                of("Lease/LeaseKeepAlive", "without a request"),
                of("Lease/LeaseKeepAlive", "with an open side", "{'ID':7}")
                        .keepingItsSideOpen()
                        .staysOpenAfter(1),
                of("Lease/LeaseKeepAlive", "before a request")
                        .keepingItsSideOpen()
                        .staysOpenAfter(0),
                of("Lease/LeaseTimeToLive", "small", "{'ID':7,'keys':true}"),
                of("Lease/LeaseTimeToLive", "of no lease", "{'ID':9}"),
                of("Lease/LeaseLeases", "small", "{}"),
                of("Lease/LeaseGrant", SETUP, "{'ID':8,'TTL':1000}"),
                of("Lease/LeaseRevoke", "small", "{'ID':8}"));
    }

    private static List<WireCase> concurrency() {
        WireCase proclaim = of("Election/Proclaim", "small", "{'leader':$LEADER,'value':<2>}");
        return List.of(
                of("Lock/Lock", "small", "{'name':<l>,'lease':7}"),
                of("Lock/Unlock", "small", "{'key':<l/7>}"),
                of("Election/Leader", "of no election", "{'name':<e>}"),
                of("Election/Campaign", "without a lease", "{'name':<e>,'lease':9}"),
                of("Election/Campaign", "small", "{'name':<e>,'lease':7,'value':<1>}"),
                proclaim,
                of("Election/Leader", "small", "{'name':<e>}"),
                of("Election/Observe", "small", "{'name':<e>}")
                        .staysOpenAfter(2)
                        .during(List.of(proclaim)),
                of("Election/Resign", "small", "{'leader':$LEADER}"));
    }

    private static List<WireCase> operation() {
        return List.of(
                of("Maintenance/Alarm", "small", "{}"),
                of("Maintenance/Status", "small", "{}"),
                of("Maintenance/Hash", "small", "{}"),
                of("Maintenance/HashKV", "small", "{}"),
                of("Maintenance/HashKV", "of the past", "{'revision':$R-1}"),
                of("KV/Compact", SETUP, "{'revision':$R-0,'physical':true}"),
                of("Maintenance/Defragment", "small", "{}"),
                of("Maintenance/Snapshot", "many", "{}"),
                of("Maintenance/MoveLeader", "to no member", "{'targetID':9}"),
                of("Maintenance/Downgrade", "validation", "{'version':'3.6'}"),
                of("Cluster/MemberList", "small", "{}"),
                of("Cluster/MemberAdd", "small", "{'peerURLs':['$PEER'],'isLearner':true}"),
                of("Cluster/MemberUpdate", "small", "{'ID':'$MEMBER','peerURLs':['$PEER']}"),
                of("Cluster/MemberPromote", "too early", "{'ID':'$MEMBER'}"),
                of("Cluster/MemberRemove", "small", "{'ID':'$MEMBER'}"),
                of("Health/Check", "small", "{}"),
                of("Health/List", "small", "{}"),
                of("Health/Watch", "small", "{}").staysOpenAfter(1));
    }

    private static List<WireCase> users() {
        return List.of(
                of("Auth/RoleAdd", "small", "{'name':'root'}"),
                of("Auth/RoleGrantPermission", "small", "{'name':'root','perm':{'key':<a>}}"),
                of("Auth/RoleGet", "small", "{'role':'root'}"),
                of("Auth/RoleList", "small", "{}"),
                of("Auth/RoleRevokePermission", "small", "{'role':'root','key':<a>}"),
                of("Auth/UserAdd", "small", "{'name':'root','password':'first'}"),
                of("Auth/UserChangePassword", "small", "{'name':'root','password':'second'}"),
                of("Auth/UserGrantRole", "small", "{'user':'root','role':'root'}"),
                of("Auth/UserGet", "small", "{'name':'root'}"),
                of("Auth/UserList", "small", "{}"),
                of("Auth/AuthEnable", "small", "{}"),
                of("KV/Range", "without a token", "{'key':<a>}"),
                watch("without a token", 1, create("'key':<a>")),
                of("Lease/LeaseKeepAlive", "without a token", "{'ID':7}"),
                of("Lease/LeaseKeepAlive", "without a token, with an open side", "{'ID':7}")
                        .keepingItsSideOpen(),
                of("Maintenance/Snapshot", "without a token", "{}"),
                of("Auth/Authenticate", "with a wrong password", "{'name':'root','password':'first'}"),
                of("Auth/Authenticate", "small", "{'name':'root','password':'second'}"),
                of("Auth/AuthStatus", "small", "{}"),
                of("Auth/AuthDisable", "small", "{}"),
                of("Auth/UserRevokeRole", "small", "{'name':'root','role':'root'}"),
                of("Auth/UserDelete", "small", "{'name':'root'}"),
                of("Auth/RoleDelete", "small", "{'role':'root'}"));
    }

    /** Requests of HTTP/1.1 that are no plain call. A bar separates the first line, the headers and the body. */
    static List<String> httpRequests() {
        String range = "|{\"key\":\"YQ==\"}";
        return List.of(
                "GET /health HTTP/1.1|",
                "GET /health?serializable=true HTTP/1.1|",
                "GET /livez HTTP/1.1|",
                "GET /readyz HTTP/1.1|",
                "GET /readyz/linearizable_read?verbose HTTP/1.1|",
                "GET /version HTTP/1.1|",
                "GET /metrics HTTP/1.1|",
                "GET /metrics HTTP/1.1|Accept-Encoding: gzip|",
                "GET /debug/vars HTTP/1.1|",
                "GET /debug/pprof/ HTTP/1.1|",
                "GET /unknown HTTP/1.1|",
                "GET //health HTTP/1.1|",
                "GET /health HTTP/1.1|Connection: close|",
                "GET /health HTTP/1.0|",
                "GET /health HTTP/1.0|Connection: keep-alive|",
                "GET /metrics HTTP/1.0|",
                "HEAD /health HTTP/1.1|",
                "POST /version HTTP/1.1|",
                "POST /debug/vars HTTP/1.1|",
                "OPTIONS /v3/kv/range HTTP/1.1|Origin: http://page|",
                "GET /v3/kv/range HTTP/1.1|",
                "POST /v3/unknown HTTP/1.1|{}",
                "POST /v3/kv/range HTTP/1.1|garbage",
                "POST /v3beta/kv/range HTTP/1.1" + range,
                "POST /v3/kv/range HTTP/1.0" + range,
                "POST /v3/kv/range HTTP/1.1|Connection: close" + range,
                "POST /v3/kv/range HTTP/1.1|Expect: 100-continue" + range,
                "POST /v3/kv/range HTTP/1.1|TE: trailers" + range,
                "POST /v3/lease/keepalive HTTP/1.0|{\"ID\":7}",
                "GET /health HTTP/1.1|no header|");
    }
}
