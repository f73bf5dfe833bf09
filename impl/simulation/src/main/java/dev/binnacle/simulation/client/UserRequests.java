package dev.binnacle.simulation.client;

import static dev.binnacle.store.Permission.Kind.READ;
import static dev.binnacle.store.Permission.Kind.WRITE;

import com.google.protobuf.ByteString;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.etcd.api.AlarmRequest;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthRoleDeleteRequest;
import dev.binnacle.etcd.api.AuthRoleGetRequest;
import dev.binnacle.etcd.api.AuthUserListRequest;
import dev.binnacle.etcd.api.CampaignRequest;
import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.DowngradeRequest;
import dev.binnacle.etcd.api.ElectionGrpc;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaderKey;
import dev.binnacle.etcd.api.LeaderRequest;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.api.LockGrpc;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.etcd.api.ProclaimRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.ResignRequest;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.UnlockRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.simulation.client.PermissionJudge.Need;
import dev.binnacle.simulation.client.PermissionJudge.Scope;
import dev.binnacle.simulation.machine.ClientCall;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.RuleHistory.Rules;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.store.Permission;
import dev.binnacle.translation.ProtoReader;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Every kind of request of one user to one member, each with what it needs. Many are such that they change nothing even
 * if they are allowed, so that they do not disturb the other clients.
 */
record UserRequests(KeyValueClient keys, SimulationContext context, Machine machine, UserSession session) {
    /** Permissions are given for the keys with these prefixes. Other clients keep writing the first two. */
    static final List<String> PREFIXES = List.of(KeyValueClient.key(0), KeyValueClient.key(1), "0users");

    /** The keys of the users' leases and locks begin with this. */
    static final String OWN = PREFIXES.get(2);

    private static final long UNKNOWN_ID = 999_999_999;
    private static final int WATCH_MS = 2_000;

    /** @param lease has one key that begins with {@link #OWN}, for as long as it exists */
    void sendAny(SimulationRandom random, long lease) {
        String key = KeyValueClient.key(random.nextInt(2));
        List<Runnable> kinds = switch (random.nextInt(8)) {
            case 0, 1, 2 -> onKeys(key);
            case 3 -> List.of(() -> watch(key));
            case 4 -> onLeases(lease);
            case 5 -> random.nextBoolean(0.5) ? onLocks() : onMember();
            case 6 -> List.of(() -> renew(lease));
            default -> ofRoot();
        };
        random.pick(kinds).run();
    }

    private List<Runnable> onKeys(String key) {
        RangeRequest range = RangeRequest.newBuilder().setKey(Calls.bytes(key)).build();
        Need read = keys(Scope.CLUSTER, key, READ);
        return List.of(
                () -> keys.put(
                        machine, session.caller(), key, 0, judge("Put", keys(Scope.CLUSTER, key, READ, WRITE))::onEnd),
                () -> keys.range(
                        machine,
                        session.caller(),
                        new EtcdRequest.Range(key, EtcdRequest.SINGLE, 0, 0, false),
                        judge("Range", read)::onEnd),
                () -> call(
                        KVGrpc.getRangeMethod(),
                        range.toBuilder().setSerializable(true).build(),
                        keys(Scope.MEMBER, key, READ)),
                () -> call(KVGrpc.getRangeStreamMethod(), range, read),
                () -> call(
                        KVGrpc.getTxnMethod(),
                        TxnRequest.newBuilder()
                                .addSuccess(RequestOp.newBuilder().setRequestRange(range))
                                .build(),
                        read),
                () -> call(
                        KVGrpc.getDeleteRangeMethod(),
                        DeleteRangeRequest.newBuilder()
                                .setKey(Calls.bytes(key + "/none"))
                                .build(),
                        keys(Scope.CLUSTER, key, WRITE)));
    }

    private List<Runnable> onLeases(long lease) {
        return List.of(
                () -> callOnLease(
                        LeaseGrpc.getLeaseTimeToLiveMethod(),
                        LeaseTimeToLiveRequest.newBuilder()
                                .setID(lease)
                                .setKeys(true)
                                .build(),
                        READ,
                        response -> response.getKeysCount() > 0),
                () -> call(
                        LeaseGrpc.getLeaseRevokeMethod(),
                        LeaseRevokeRequest.newBuilder().setID(UNKNOWN_ID).build(),
                        user(Scope.CLUSTER_ONCE_ENABLED)),
                () -> call(
                        LeaseGrpc.getLeaseLeasesMethod(),
                        LeaseLeasesRequest.getDefaultInstance(),
                        new Need(Scope.MEMBER, rules -> true, this::isRoot, rules -> !isRoot(rules))));
    }

    void grant(long lease, long ttlSeconds, Consumer<Status> onEnd) {
        PermissionJudge judge = judge("LeaseGrant", user(Scope.CLUSTER_ONCE_ENABLED));
        keys.send(
                machine,
                session.caller(),
                new EtcdRequest.Grant(lease),
                new KeyValueClient.Exchange<>(
                        LeaseGrpc.getLeaseGrantMethod(),
                        LeaseGrantRequest.newBuilder()
                                .setID(lease)
                                .setTTL(ttlSeconds)
                                .build(),
                        response -> ProtoReader.UTF_8.response(response, lease)),
                onEnd.andThen(judge::onEnd));
    }

    private void renew(long lease) {
        callOnLease(
                LeaseGrpc.getLeaseKeepAliveMethod(),
                LeaseKeepAliveRequest.newBuilder().setID(lease).build(),
                WRITE,
                response -> response.getTTL() > 0);
    }

    /** A lease that has ended has no key, and needs no permission. */
    private <Q, R> void callOnLease(
            MethodDescriptor<Q, R> method, Q request, Permission.Kind kind, Predicate<R> exists) {
        Predicate<Rules> permits = rules -> rules.permits(session.user(), kind, OWN);
        PermissionJudge withKey =
                judge(nameOf(method), new Need(Scope.CLUSTER_ONCE_ENABLED, permits, permits, rules -> !isRoot(rules)));
        PermissionJudge withoutKey = judge(nameOf(method), user(Scope.CLUSTER_ONCE_ENABLED));
        Calls.unary(
                machine,
                method,
                session.caller(),
                request,
                (response, status) -> (response == null || exists.test(response) ? withKey : withoutKey).onEnd(status));
    }

    private List<Runnable> onLocks() {
        ByteString name = Calls.bytes(OWN + "/lock");
        LeaderKey leader =
                LeaderKey.newBuilder().setName(name).setKey(name).setRev(1).build();
        Need enter = keys(Scope.CLUSTER_ONCE_ENABLED, OWN, READ, WRITE);
        Need change = keys(Scope.CLUSTER, OWN, READ, WRITE);
        return List.of(
                () -> call(
                        LockGrpc.getLockMethod(),
                        LockRequest.newBuilder()
                                .setName(name)
                                .setLease(UNKNOWN_ID)
                                .build(),
                        enter),
                () -> call(
                        ElectionGrpc.getCampaignMethod(),
                        CampaignRequest.newBuilder()
                                .setName(name)
                                .setLease(UNKNOWN_ID)
                                .build(),
                        enter),
                () -> call(
                        LockGrpc.getUnlockMethod(),
                        UnlockRequest.newBuilder().setKey(name).build(),
                        keys(Scope.CLUSTER, OWN, WRITE)),
                () -> call(
                        ElectionGrpc.getProclaimMethod(),
                        ProclaimRequest.newBuilder().setLeader(leader).build(),
                        change),
                () -> call(
                        ElectionGrpc.getResignMethod(),
                        ResignRequest.newBuilder().setLeader(leader).build(),
                        change),
                () -> call(
                        ElectionGrpc.getLeaderMethod(),
                        LeaderRequest.newBuilder().setName(name).build(),
                        keys(Scope.CLUSTER, OWN, READ)),
                this::observe);
    }

    /** The keys of the leases are the candidates of this election. */
    private void observe() {
        PermissionJudge judge = judge("Observe", keys(Scope.CLUSTER, OWN, READ));
        ClientCall<LeaderRequest> call = Calls.stream(
                machine,
                ElectionGrpc.getObserveMethod(),
                session.caller(),
                response -> judge.onEvent(response.getKv().getModRevision()),
                judge::onEnd);
        call.send(LeaderRequest.newBuilder().setName(Calls.bytes(OWN)).build());
        call.halfClose();
        context.events().schedule(WATCH_MS, call::cancel);
    }

    private void watch(String key) {
        PermissionJudge judge = judge("Watch", keys(Scope.MEMBER, key, READ));
        ClientCall<WatchRequest> call = Calls.stream(
                machine,
                WatchGrpc.getWatchMethod(),
                session.caller(),
                judge::onWatchResponse,
                status -> judge.onWatchEnd(status, key));
        call.send(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(Calls.bytes(key)))
                .build());
        context.events().schedule(WATCH_MS, call::cancel);
    }

    private List<Runnable> onMember() {
        return List.of(
                () -> call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), user(Scope.MEMBER)),
                () -> call(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance(), user(Scope.CLUSTER)),
                () -> call(
                        ClusterGrpc.getMemberListMethod(),
                        MemberListRequest.newBuilder().setLinearizable(true).build(),
                        user(Scope.CLUSTER)),
                () -> call(MaintenanceGrpc.getHashKVMethod(), HashKVRequest.getDefaultInstance(), root(Scope.MEMBER)),
                () -> call(
                        MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance(), root(Scope.MEMBER)));
    }

    private List<Runnable> ofRoot() {
        Need change = root(Scope.CLUSTER_ONCE_ENABLED);
        return List.of(
                () -> call(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance(), root(Scope.CLUSTER)),
                () -> call(
                        AuthGrpc.getRoleGetMethod(),
                        AuthRoleGetRequest.newBuilder().setRole("none").build(),
                        root(Scope.CLUSTER)),
                () -> call(
                        AuthGrpc.getRoleDeleteMethod(),
                        AuthRoleDeleteRequest.newBuilder().setRole("none").build(),
                        change),
                () -> call(
                        KVGrpc.getCompactMethod(),
                        CompactionRequest.newBuilder()
                                .setRevision(Long.MAX_VALUE)
                                .build(),
                        change),
                () -> call(
                        ClusterGrpc.getMemberRemoveMethod(),
                        MemberRemoveRequest.newBuilder().setID(UNKNOWN_ID).build(),
                        change),
                () -> call(
                        MaintenanceGrpc.getDowngradeMethod(),
                        DowngradeRequest.newBuilder().setVersion("1.0").build(),
                        change));
    }

    private <Q, R> void call(MethodDescriptor<Q, R> method, Q request, Need need) {
        PermissionJudge judge = judge(nameOf(method), need);
        Calls.unary(machine, method, session.caller(), request, (response, status) -> judge.onEnd(status));
    }

    private static String nameOf(MethodDescriptor<?, ?> method) {
        return String.valueOf(method.getBareMethodName());
    }

    private PermissionJudge judge(String what, Need need) {
        return new PermissionJudge(context.state(), machine, session, what, need);
    }

    private Need keys(Scope scope, String prefix, Permission.Kind... kinds) {
        Predicate<Rules> permits =
                rules -> Stream.of(kinds).allMatch(kind -> rules.permits(session.user(), kind, prefix));
        return new Need(scope, permits, permits, rules -> true);
    }

    private static Need user(Scope scope) {
        return new Need(scope, rules -> true, rules -> true, rules -> false);
    }

    private Need root(Scope scope) {
        return new Need(scope, this::isRoot, this::isRoot, rules -> false);
    }

    private boolean isRoot(Rules rules) {
        return rules.isRoot(session.user());
    }
}
