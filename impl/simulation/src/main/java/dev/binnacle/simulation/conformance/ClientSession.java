package dev.binnacle.simulation.conformance;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.RangeStreamResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.spec.invariant.InvariantViolation;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Makes calls and waits for them, by running the events of the simulation. Between two calls, all members that are
 * present have applied everything. So each call has exactly one right outcome, and must reach it within a deadline.
 */
final class ClientSession {
    static final String PROPERTY = "ConformsToModel";

    /** Of work that has no deadline of its own. */
    static final int DEADLINE_MS = 2_000;

    /**
     * Six messages and three writes of the slowest healthy network and disk fit into this time. A call that waits for a
     * heartbeat, or for another timer, often takes longer.
     */
    private static final int CALL_MS_MAX = 90;

    /** For a read of the current permissions, which takes four messages. */
    private static final int ADMISSION_MS_MAX = 40;

    /** These wait for a timer, or for an election. */
    private static final Set<String> SLOW_METHODS = Set.of("MemberPromote", "MoveLeader");

    private static final int EVENT_COUNT_MAX = 1_000_000;

    private final SimulationContext context;
    private final List<Machine> machines;
    private final OpenCall.Opener opener;
    private final Set<Machine> absent = new HashSet<>();
    private Runnable modelListener = () -> {};
    private long clusterId;
    private long disturbedMs;

    /** A member, and the identity with which it is called. */
    record Endpoint(Machine machine, Caller caller) {}

    ClientSession(SimulationContext context, List<Machine> machines, OpenCall.Opener opener) {
        this.context = context;
        this.machines = machines;
        this.opener = opener;
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    // ---- the cluster

    ReplicatedState state() {
        return context.state();
    }

    List<Machine> machines() {
        return machines;
    }

    /** Those that are neither down nor cut off. */
    List<Machine> present() {
        return machines.stream().filter(machine -> !absent.contains(machine)).toList();
    }

    void setAbsent(Machine machine, boolean isAbsent) {
        if (isAbsent) {
            absent.add(machine);
        } else {
            absent.remove(machine);
        }
    }

    void setCutOff(Machine machine, boolean isCutOff) {
        for (Machine other : machines) {
            context.network().setCut(machine.number(), other.number(), isCutOff);
            context.network().setCut(other.number(), machine.number(), isCutOff);
        }
    }

    Endpoint rootAt(SimulationRandom random) {
        return new Endpoint(random.pick(present()), Caller.ROOT);
    }

    Optional<Machine> leader() {
        return present().stream()
                .filter(machine -> machine.raftStatus().map(RaftStatus::role).equals(Optional.of(RoleName.LEADER)))
                .findFirst();
    }

    long idOf(Machine machine) {
        return state().members().stream()
                .filter(member -> member.peerUrls().contains(machine.peerUrl().toString()))
                .findFirst()
                .orElseThrow()
                .memberId();
    }

    static long termOf(Machine machine) {
        return machine.raftStatus().orElseThrow().hardState().term();
    }

    // ---- time

    long nowMs() {
        return context.events().nowMs();
    }

    /** When the cluster last recovered from a restart, or from another change of its leader or connections. */
    long disturbedMs() {
        return disturbedMs;
    }

    void pass(long durationMs) {
        runUntil(durationMs, () -> false);
    }

    void await(String what, long durationMsMax, BooleanSupplier condition) {
        require(runUntil(durationMsMax, condition), () -> "within " + durationMsMax + " ms, " + what);
    }

    private boolean runUntil(long durationMs, BooleanSupplier condition) {
        long endMs = nowMs() + durationMs;
        long eventCountMax = context.events().scheduledCount() + EVENT_COUNT_MAX;
        while (!condition.getAsBoolean()) {
            require(context.events().scheduledCount() < eventCountMax, () -> "the members come to rest");
            if (!context.events().runNext(endMs)) {
                return false;
            }
        }
        return true;
    }

    void awaitAgreement() {
        List<Machine> present = present();
        await(
                "all members apply the same entries",
                DEADLINE_MS,
                () -> present.stream().allMatch(machine -> machine.appliedIndex() == state().appliedIndex()));
    }

    /** Waits until the members serve, and have had the time to connect to each other and to keep one leader. */
    void awaitRecovery() {
        List<Machine> present = present();
        await(
                "all members serve",
                5L * DEADLINE_MS,
                () -> present.stream().allMatch(Machine::acceptsCalls) && leader().isPresent());
        pass(DEADLINE_MS);
        require(leader().isPresent(), () -> "the cluster keeps a leader");
        awaitAgreement();
        disturbedMs = nowMs();
    }

    // ---- calls

    <Q, R> OpenCall<Q, R> open(Endpoint endpoint, MethodDescriptor<Q, R> method) {
        Machine machine = endpoint.machine();
        require(machine.acceptsCalls(), () -> "m" + machine.number() + " accepts calls");

        return new OpenCall<>(opener, machine, method, endpoint.caller());
    }

    boolean isRepeatedOnEtcd() {
        return opener.repeatsOnEtcd();
    }

    /** Sends the only request of a call. */
    <Q, R> OpenCall<Q, R> begin(Endpoint endpoint, MethodDescriptor<Q, R> method, Q request) {
        OpenCall<Q, R> call = open(endpoint, method);
        call.requests().send(request);
        call.requests().halfClose();
        return call;
    }

    Status awaitEnd(OpenCall<?, ?> call, String what) {
        await(what + " is answered", DEADLINE_MS, () -> call.status().isPresent());
        awaitAgreement();
        return call.status().orElseThrow();
    }

    /**
     * Makes a call, and compares its outcome with the model. Returns the response, if there is one.
     *
     * @param model returns the expected response, with only the revision in its header, or throws an {@link
     *     ExpectedError}. It gets the actual response, to take from it what cannot be predicted
     */
    <Q extends Message, R extends Message> Optional<R> expect(
            Endpoint endpoint, MethodDescriptor<Q, R> method, Q request, UnaryOperator<R> model) {
        OpenCall<Q, R> call = begin(endpoint, method, request);
        await(
                method.getBareMethodName() + " is answered",
                durationMsMaxOf(method),
                () -> call.status().isPresent());
        return expectEnd(call, method, request, model);
    }

    /** A change of users is admitted, judged again by the leader, and read back. Requests for keys get no more time. */
    private int durationMsMaxOf(MethodDescriptor<?, ?> method) {
        if (SLOW_METHODS.contains(method.getBareMethodName())) {
            return DEADLINE_MS;
        }
        boolean isForKeys =
                KVGrpc.SERVICE_NAME.equals(method.getServiceName()) && !method.equals(KVGrpc.getCompactMethod());
        if (isForKeys || !state().rules().newest().passwords().containsKey("root")) {
            return CALL_MS_MAX;
        }
        return CALL_MS_MAX + (AuthGrpc.SERVICE_NAME.equals(method.getServiceName()) ? 3 : 1) * ADMISSION_MS_MAX;
    }

    /** The listener runs whenever the model has taken a call that has succeeded. */
    void onModelChange(Runnable listener) {
        modelListener = listener;
    }

    /** As {@link #expect}, for a call that has begun. Several responses are merged. */
    @SuppressWarnings("unchecked") // the marshaller and the builder are those of the response
    <Q extends Message, R extends Message> Optional<R> expectEnd(
            OpenCall<Q, R> call, MethodDescriptor<Q, R> method, Q request, UnaryOperator<R> model) {
        Status status = awaitEnd(call, method.getFullMethodName());
        var marshaller = (MethodDescriptor.PrototypeMarshaller<R>) method.getResponseMarshaller();
        Message.Builder merged = Objects.requireNonNull(marshaller.getMessagePrototype()).toBuilder();
        call.responses().forEach(merged::mergeFrom);
        R actual = withCheckedHeader(call.machine(), (R) merged.build());
        Supplier<String> what =
                () -> "m" + call.machine().number() + " answers " + method.getBareMethodName() + " " + textOf(request);
        Supplier<String> outcome = () -> status.isOk() ? textOf(actual) : "the error " + status.getDescription();
        try {
            R expected = model.apply(actual);
            modelListener.run();
            require(
                    status.isOk() && !call.responses().isEmpty() && expected.equals(actual),
                    () -> what.get() + " with " + textOf(expected) + ", not with " + outcome.get());
            return Optional.of(actual);
        } catch (ExpectedError e) {
            require(
                    String.valueOf(status.getDescription()).contains(String.valueOf(e.getMessage())),
                    () -> what.get() + " with the error " + e.getMessage() + ", not with " + outcome.get());
            return Optional.empty();
        }
    }

    <Q extends Message, R extends Message> void expectError(
            Endpoint endpoint, MethodDescriptor<Q, R> method, Q request, String error) {
        expect(endpoint, method, request, actual -> {
            throw new ExpectedError(error);
        });
    }

    /** Checks the ids and the term in the header, and returns the response without them. */
    @SuppressWarnings("unchecked") // the builder is that of the response
    <R extends Message> R withCheckedHeader(Machine machine, R response) {
        if (response instanceof RangeStreamResponse chunk) {
            return (R) chunk.toBuilder()
                    .setRangeResponse(withCheckedHeader(machine, chunk.getRangeResponse()))
                    .build();
        }
        Descriptors.FieldDescriptor field = response.getDescriptorForType().findFieldByName("header");
        if (field == null || !response.hasField(field)) {
            return response;
        }
        ResponseHeader header = (ResponseHeader) response.getField(field);
        clusterId = clusterId == 0 ? header.getClusterId() : clusterId;
        // A watch may have got its response before the last election.
        long termMin = response instanceof WatchResponse ? 1 : termOf(machine);
        require(
                clusterId != 0
                        && header.getClusterId() == clusterId
                        && header.getMemberId() == idOf(machine)
                        && termMin <= header.getRaftTerm()
                        && header.getRaftTerm() <= termOf(machine),
                () -> "m" + machine.number() + " has its ids and its term in the header " + textOf(header));
        return (R) response.toBuilder()
                .setField(field, ModelKeySpace.headerAt(header.getRevision()))
                .build();
    }

    static String textOf(Message message) {
        String text = message.toString().strip().replaceAll("\\s+", " ");
        return "{" + (text.length() > 2_000 ? text.substring(0, 2_000) + " ..." : text) + "}";
    }

    void require(boolean holds, Supplier<String> expectation) {
        if (!holds) {
            throw new InvariantViolation(PROPERTY, "expected: " + expectation.get());
        }
    }
}
