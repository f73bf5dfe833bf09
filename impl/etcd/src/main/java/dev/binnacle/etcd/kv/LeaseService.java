package dev.binnacle.etcd.kv;

import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseLeasesResponse;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseRevokeResponse;
import dev.binnacle.etcd.api.LeaseStatus;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.etcd.rpc.LeaseApi;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.CommandRunner;
import dev.binnacle.etcd.service.ReadExecutor;
import dev.binnacle.etcd.service.RequestMapper;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Result;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RequestValidator;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.mvcc.View.LeaseInfo;
import dev.binnacle.store.request.LeaseTimes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** etcd's Lease service. */
public final class LeaseService {
    /** Size of a lease in etcd's quota check. */
    private static final long GRANT_COST_BYTES = 64;

    /** The objects for one lease or key while a list is built. */
    private static final long LISTED_BYTES = 64;

    /** Up to this size, a lease's keys take less time on the event loop than their way to the pool and back. */
    private static final long SHORT_LIST_BYTES = 128 << 10;

    /** No lease has this id, so its renewal only asks whether the leader accepts a login. */
    private static final long NO_LEASE = 0;

    private final MemberApi member;
    private final RandomGenerator random;
    private final ResponseMapper responseMapper;
    private final CommandRunner commandRunner;
    private final ReadExecutor readExecutor;
    private final RequestValidator rules;
    private final long ttlSecondsMin;

    public LeaseService(
            ServiceContext context,
            ReadExecutor readExecutor,
            RequestValidator rules,
            long ttlSecondsMin,
            RandomGenerator random) {
        this.readExecutor = readExecutor;
        this.member = context.member();
        this.random = random;
        this.responseMapper = context.responseMapper();
        this.commandRunner = context.commandRunner();
        this.rules = rules;
        this.ttlSecondsMin = ttlSecondsMin;
    }

    public List<ServedMethod<?, ?>> definition(MethodFactory methods) {
        return List.of(
                methods.unary(LeaseGrpc.getLeaseGrantMethod(), this::grant),
                methods.unary(LeaseGrpc.getLeaseRevokeMethod(), this::revoke),
                methods.stream(LeaseGrpc.getLeaseKeepAliveMethod(), stream -> new KeepAliveStream(stream, this::renew)),
                methods.unary(LeaseGrpc.getLeaseTimeToLiveMethod(), this::timeToLive),
                methods.unary(LeaseGrpc.getLeaseLeasesMethod(), this::leases));
    }

    private void grant(LeaseGrantRequest request, UnaryCall<LeaseGrantResponse> call) throws InvalidRequestException {
        if (!member.space().hasRoomFor(GRANT_COST_BYTES)) {
            throw new InvalidRequestException(EtcdErrors.NO_SPACE);
        }
        Optional<RequestValidator.RequestError> error = rules.checkLeaseTtl(request.getTTL());
        if (error.isPresent()) {
            throw RequestMapper.invalidRequest(error.get());
        }
        long leaseId = request.getID() == 0 ? randomId(random) : request.getID();
        commandRunner.run(
                call,
                call.withPrincipal(new Command.LeaseGrant(leaseId, Math.max(request.getTTL(), ttlSecondsMin))),
                request.getSerializedSize(),
                call.onStoreResult(
                        Result.LeaseGrant.class,
                        (revision, granted) -> call.send(LeaseGrantResponse.newBuilder()
                                .setHeader(responseMapper.header(revision))
                                .setID(granted.leaseId())
                                .setTTL(granted.ttlSeconds())
                                .build())));
    }

    /** An ID for a lease whose request has none. */
    public static long randomId(RandomGenerator random) {
        long id;
        do {
            id = random.nextLong() & Long.MAX_VALUE;
        } while (id == 0);
        return id;
    }

    private void revoke(LeaseRevokeRequest request, UnaryCall<LeaseRevokeResponse> call) {
        commandRunner.run(
                call,
                call.withPrincipal(new Command.LeaseRevoke(request.getID())),
                request.getSerializedSize(),
                call.onStoreResult(
                        Result.Done.class,
                        (revision, done) -> call.send(LeaseRevokeResponse.newBuilder()
                                .setHeader(responseMapper.header(revision))
                                .build())));
    }

    /**
     * As in etcd, root needs no permission for the keys of a lease, so the revision of its signed token does not
     * matter.
     */
    private static Credentials.Requirement toRead(View view, Supplier<Stream<byte[]>> keys) {
        AuthState rules = view.authState();
        return principal -> rules.checkRoot(principal).isEmpty()
                ? Optional.empty()
                : keys.get()
                        .map(key -> rules.checkPermission(principal, Permission.toRead(KeyRange.single(key))))
                        .flatMap(Optional::stream)
                        .findFirst();
    }

    /** An unknown lease has no keys. */
    private static List<byte[]> keysOf(long leaseId, View view) {
        LeaseInfo lease = view.lease(leaseId);
        return lease == null ? List.of() : lease.keys();
    }

    /**
     * Reserves the memory of a list before the member creates it. Its size follows from the state of this member.
     *
     * @param send runs in the pool for reads, because it takes time for each element
     */
    private <T> void list(UnaryCall<?> call, LongSupplier size, Consumer<ResponseCallback<T>> ask, Consumer<T> send) {
        readExecutor.runInPool(call, () -> {
            long sizeBytes = size.getAsLong();
            if (call.tryReserve(sizeBytes)) {
                ask.accept(inPool(call, send));
            } else {
                readExecutor.awaitMemory(call.memory(), sizeBytes, () -> list(call, size, ask, send), call::fail);
            }
        });
    }

    private <T> ResponseCallback<T> inPool(UnaryCall<?> call, Consumer<T> next) {
        return call.onResult(value -> readExecutor.runInPool(call, () -> next.accept(value)));
    }

    private void timeToLive(LeaseTimeToLiveRequest request, UnaryCall<LeaseTimeToLiveResponse> call) {
        Runnable afterCatchingUp = () -> member.linearizableView(call.onView(view -> askForTimes(request, call)));
        if (!member.view().authState().isEnabled()) {
            askForTimes(request, call);
        } else if (request.getKeys()) {
            afterCatchingUp.run();
        } else {
            member.leases().leaseKeepAlive(NO_LEASE, call.credentials().login(), call.onResult(ttl -> {
                if (ttl == LeaseApi.NOT_ACCEPTED) {
                    afterCatchingUp.run();
                } else {
                    askForTimes(request, call);
                }
            }));
        }
    }

    private void askForTimes(LeaseTimeToLiveRequest request, UnaryCall<LeaseTimeToLiveResponse> call) {
        long leaseId = request.getID();
        Consumer<LeaseTimes> next = times -> onTimes(leaseId, times, call);
        if (request.getKeys()) {
            askWithKeys(leaseId, call, next);
        } else {
            member.leases().leaseTimeToLive(leaseId, false, call.onResult(next));
        }
    }

    private void askWithKeys(long leaseId, UnaryCall<?> call, Consumer<LeaseTimes> next) {
        Consumer<ResponseCallback<LeaseTimes>> ask =
                callback -> member.leases().leaseTimeToLive(leaseId, true, callback);
        List<byte[]> keys = keysOf(leaseId, member.view());
        if (!isShort(keys) || !call.tryReserve(listedBytes(keys))) {
            list(call, () -> listedBytes(keysOf(leaseId, member.view())), ask, next);
            return;
        }
        ask.accept(call.onResult(times -> {
            if (isShort(times.keys())) {
                next.accept(times);
            } else {
                readExecutor.runInPool(call, () -> next.accept(times));
            }
        }));
    }

    private static boolean isShort(List<byte[]> keys) {
        return keys.size() <= SHORT_LIST_BYTES / LISTED_BYTES && listedBytes(keys) <= SHORT_LIST_BYTES;
    }

    private static long listedBytes(List<byte[]> keys) {
        long sizeBytes = 0;
        for (byte[] key : keys) {
            sizeBytes += LISTED_BYTES + key.length;
        }
        return sizeBytes;
    }

    /** The keys come from the leader. They are judged in a state that has the same keys, or in a later one. */
    private void onTimes(long leaseId, LeaseTimes times, UnaryCall<LeaseTimeToLiveResponse> call) {
        View own = member.view();
        List<byte[]> keys = times.keys();
        if (keys.isEmpty() || areEqual(keys, keysOf(leaseId, own))) {
            sendTimes(leaseId, times, own, call);
        } else {
            member.linearizableView(inPool(call, view -> sendTimes(leaseId, times, view, call)));
        }
    }

    private static boolean areEqual(List<byte[]> keys, List<byte[]> others) {
        return keys.size() == others.size() && Arrays.deepEquals(keys.toArray(), others.toArray());
    }

    private void sendTimes(long leaseId, LeaseTimes times, View view, UnaryCall<LeaseTimeToLiveResponse> call) {
        if (call.admitsIn(view, toRead(view, times.keys()::stream))) {
            LeaseTimeToLiveResponse.Builder response = LeaseTimeToLiveResponse.newBuilder()
                    .setHeader(responseMapper.header(view.revision()))
                    .setID(leaseId)
                    .setTTL(times.ttlSeconds())
                    .setGrantedTTL(times.grantedTtlSeconds());
            times.keys().forEach(key -> response.addKeys(ResponseMapper.bytes(key)));
            call.send(response.build());
        }
    }

    /** As in etcd, the list is refused if the caller may not read every key attached to a lease. */
    private void leases(LeaseLeasesRequest request, UnaryCall<LeaseLeasesResponse> call) {
        LongSupplier size = () -> LISTED_BYTES * member.view().leases().size();
        list(call, size, member.leases()::leaseIds, (List<Long> ids) -> {
            View view = member.view();
            Supplier<Stream<byte[]>> keys = () -> view.leases().stream().flatMap(lease -> lease.keys().stream());
            if (!call.admitsIn(view, toRead(view, keys))) {
                return;
            }
            LeaseLeasesResponse.Builder response =
                    LeaseLeasesResponse.newBuilder().setHeader(responseMapper.header(view.revision()));
            ids.forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
            call.send(response.build());
        });
    }

    /** This member knows whose token it is, and the leader judges that user. */
    private void renew(long leaseId, Credentials caller, KeepAliveStream.Renewal renewal) {
        View view = member.view();
        ResponseCallback<Long> respond = responderOf(leaseId, view, renewal);
        if (!view.authState().isEnabled()) {
            member.leases().leaseKeepAlive(leaseId, respond);
            return;
        }
        member.leases().leaseKeepAlive(leaseId, caller.login(), (ttl, failure) -> {
            if (ttl != null && ttl == LeaseApi.NOT_ACCEPTED) {
                renewAfterCatchingUp(leaseId, caller, renewal);
            } else {
                respond.accept(ttl, failure);
            }
        });
    }

    /** Finds the error for a caller whom the leader has not accepted, if there is one. */
    private void renewAfterCatchingUp(long leaseId, Credentials caller, KeepAliveStream.Renewal renewal) {
        member.linearizableView((view, failure) -> renewal.onEventLoop(() -> {
            if (view == null) {
                renewal.fail(EtcdErrors.of(failure == null ? RequestFailure.STOPPED : failure));
                return;
            }
            caller.checkLogin(view, login -> login.mayRenew(view.keysOfLease(leaseId)))
                    .map(EtcdErrors::of)
                    .ifPresentOrElse(
                            renewal::fail,
                            () -> member.leases().leaseKeepAlive(leaseId, responderOf(leaseId, view, renewal)));
        }));
    }

    private ResponseCallback<Long> responderOf(long leaseId, View view, KeepAliveStream.Renewal renewal) {
        // The revision before the renewal: at a later revision the lease may already have expired.
        ResponseHeader header = responseMapper.header(view.revision());
        return (ttl, failure) -> {
            if (ttl == null) {
                renewal.fail(EtcdErrors.of(failure == null ? RequestFailure.STOPPED : failure));
            } else {
                renewal.succeed(LeaseKeepAliveResponse.newBuilder()
                        .setHeader(header)
                        .setID(leaseId)
                        .setTTL(ttl)
                        .build());
            }
        };
    }
}
