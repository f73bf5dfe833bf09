package dev.binnacle.node.leases;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.etcd.rpc.LeaseApi;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.consensus.FollowerTerm;
import dev.binnacle.replication.feature.ConfirmingRequests;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.IdAndFlag;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.auth.Login;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.LeaseTimes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Renews leases and lets them expire, which only the leader does. The leader first confirms its leadership with a
 * linearizable read: a member that was replaced without noticing must not promise more time than the new leader will
 * grant. Among three voters, the request of a follower spares that read its round; see {@link FollowerTerm}.
 */
public final class Leases implements LeaseApi {
    /** The id of a lease → its granted TTL in seconds. */
    static final PeerRequest<Long, Long> RENEW = new PeerRequest<>(1, PeerRpcCodec.LONG, PeerRpcCodec.LONG);

    /** The id of a lease, and whether its keys are wanted → TTL (8), granted (8), then each key with its length (4). */
    static final PeerRequest<IdAndFlag, LeaseTimes> TIME_TO_LIVE = new PeerRequest<>(
            2, PeerRpcCodec.ID_AND_FLAG, new PeerRequest.Codec<>(Leases::encode, Leases::decodeLeaseTimes));

    /** As {@link #RENEW}, followed by the user and the id of its password, each with its length (4). */
    static final PeerRequest<UserRenewal, Long> RENEW_AS_USER =
            new PeerRequest<>(20, new PeerRequest.Codec<>(UserRenewal::encode, UserRenewal::decode), PeerRpcCodec.LONG);

    private final NodeContext node;
    private final StoreAgent store;
    private final LeaderLeases leases;
    private final ConfirmingRequests<Long, Long> renewals;
    private final ConfirmingRequests<UserRenewal, Long> userRenewals;
    private final List<ResponseCallback<List<Long>>> waitingLists = new ArrayList<>(); // owned by the store thread

    record UserRenewal(long leaseId, Login login) {
        private byte[] encode() {
            byte[] user = login.user().getBytes(UTF_8);
            byte[] passwordId = login.passwordId().getBytes(UTF_8);
            return ByteBuffer.allocate(Long.BYTES + 2 * Integer.BYTES + user.length + passwordId.length)
                    .putLong(leaseId)
                    .putInt(user.length)
                    .put(user)
                    .putInt(passwordId.length)
                    .put(passwordId)
                    .array();
        }

        private static UserRenewal decode(byte[] body) {
            ByteBuffer buffer = ByteBuffer.wrap(body);
            long leaseId = buffer.getLong();
            String user = new String(PeerRpcCodec.readBytes(buffer), UTF_8);
            return new UserRenewal(leaseId, new Login(user, new String(PeerRpcCodec.readBytes(buffer), UTF_8)));
        }
    }

    public Leases(NodeContext node) {
        this.node = node;
        this.store = node.store();
        this.leases = new LeaderLeases(
                node.clock(), node.config().timing().electionMs(), this::passRenewalPath, node::proposeAsRootInTerm);
        store.addObserver(leases);
        store.timers().every(LeaderLeases.SCAN_INTERVAL, leases::scan);
        node.state().addListener((before, now) -> store.execute(agent -> leases.roleChanged(now)));
        this.renewals = new ConfirmingRequests<>(node.replica(), RENEW, this::renewAsLeader);
        this.userRenewals = new ConfirmingRequests<>(node.replica(), RENEW_AS_USER, this::renewForUser);
        node.peers().serve(TIME_TO_LIVE, this::timeToLiveAsLeader);
        node.metrics()
                .counter("etcd_debugging_lease_renewed_total", "Leases renewed by this leader.", leases::renewalCount);
        node.metrics()
                .counter(
                        "etcd_debugging_server_lease_expired_total",
                        "Leases that expired under this leader.",
                        leases::expirationCount);
    }

    @Override
    public void leaseKeepAlive(long leaseId, ResponseCallback<Long> callback) {
        renewals.askLeader(leaseId, callback);
    }

    @Override
    public void leaseKeepAlive(long leaseId, Login login, ResponseCallback<Long> callback) {
        userRenewals.askLeader(new UserRenewal(leaseId, login), callback);
    }

    private void renewForUser(UserRenewal renewal, @Nullable FollowerTerm asker, ResponseCallback<Long> callback) {
        runAsLeader(
                asker,
                () -> callback.succeed(isAllowed(renewal) ? leases.renew(renewal.leaseId) : NOT_ACCEPTED),
                callback);
    }

    private boolean isAllowed(UserRenewal renewal) {
        View view = store.view();
        return renewal.login.mayRenew(view.keysOfLease(renewal.leaseId)).test(view.authState());
    }

    private void renewAsLeader(long leaseId, @Nullable FollowerTerm asker, ResponseCallback<Long> callback) {
        runAsLeader(asker, () -> callback.succeed(leases.renew(leaseId)), callback);
    }

    @Override
    public void leaseTimeToLive(long leaseId, boolean wantsKeys, ResponseCallback<LeaseTimes> callback) {
        node.replica().askLeader(TIME_TO_LIVE, new IdAndFlag(leaseId, wantsKeys), this::timeToLiveAsLeader, callback);
    }

    private void timeToLiveAsLeader(IdAndFlag lease, ResponseCallback<LeaseTimes> callback) {
        runAsLeader(null, () -> callback.succeed(leases.timeToLive(lease.id(), lease.flag(), store.view())), callback);
    }

    @Override
    public void leaseIds(ResponseCallback<List<Long>> callback) {
        store.executeOrRefuse(callback, agent -> {
            waitingLists.add(callback);
            if (waitingLists.size() == 1) {
                store.execute(this::serveLists);
            }
        });
    }

    /** The requests that were in the store's queue together share one list, so a write waits for at most one. */
    private void serveLists(StoreAgent agent) {
        List<Long> ids = leases.leaseIds(agent.view());
        waitingLists.forEach(callback -> callback.succeed(ids));
        waitingLists.clear();
    }

    /** Goes the way of a renewal without renewing anything; see {@link LeaderLeases.RenewalPath}. */
    private void passRenewalPath(Consumer<OptionalLong> callback) {
        if (node.condition().isDiskHanging()) { // if no member is ready, a load balancer passes no renewal on
            callback.accept(OptionalLong.empty());
            return;
        }
        node.consensus().read((applied, failure) -> {
            if (applied == null || !store.tryExecute(agent -> callback.accept(OptionalLong.of(applied.term())))) {
                callback.accept(OptionalLong.empty());
            }
        });
    }

    /** Runs {@code onStoreThread} if this member is the leader, and fails with LEADER_CHANGED otherwise. */
    private void runAsLeader(@Nullable FollowerTerm asker, Runnable onStoreThread, ResponseCallback<?> callback) {
        LongConsumer serve = readTerm -> {
            if (leases.mayAnswer(readTerm)) {
                onStoreThread.run();
            } else if (leases.isPrimary()) {
                runAsLeader(null, onStoreThread, callback); // a new leadership needs a new confirmation
            } else {
                callback.fail(RequestFailure.LEADER_CHANGED);
            }
        };
        node.consensus().readFor(asker, (applied, failure) -> {
            if (applied == null) {
                callback.accept(null, failure);
            } else {
                store.executeOrRefuse(callback, agent -> serve.accept(applied.term()));
            }
        });
    }

    private static byte[] encode(LeaseTimes times) {
        int size = 2 * Long.BYTES;
        for (byte[] key : times.keys()) {
            size += Integer.BYTES + key.length;
        }
        ByteBuffer buffer =
                ByteBuffer.allocate(size).putLong(times.ttlSeconds()).putLong(times.grantedTtlSeconds());
        times.keys().forEach(key -> buffer.putInt(key.length).put(key));
        return buffer.array();
    }

    private static LeaseTimes decodeLeaseTimes(byte[] body) {
        ByteBuffer buffer = ByteBuffer.wrap(body);
        long ttlSeconds = buffer.getLong();
        long grantedTtlSeconds = buffer.getLong();
        List<byte[]> keys = new ArrayList<>();
        while (buffer.hasRemaining()) {
            keys.add(PeerRpcCodec.readBytes(buffer));
        }
        return new LeaseTimes(ttlSeconds, grantedTtlSeconds, keys);
    }
}
