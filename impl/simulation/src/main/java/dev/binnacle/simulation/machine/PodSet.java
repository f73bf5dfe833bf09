package dev.binnacle.simulation.machine;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.mvcc.View;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * New machines whose flags never change, as in a StatefulSet, on a network of their own. A client writes to all that
 * accept calls. OneCluster: the acknowledged writes have one order. OneIdentity: each member has the id of its own URL.
 * FoundedAsAsked: no member serves without the restored data, or before root's password protects it.
 */
final class PodSet {
    private static final int STEP_MS = 400;
    private static final int PROGRESS_MS_MAX = 60_000;

    final SimulationContext context;
    final List<Machine> machines = new ArrayList<>();

    private final SimulationConfig config;
    private final SimulationRandom random;
    private final LongConsumer time;
    private final Map<Long, Machine> identities = new HashMap<>();
    private final NavigableSet<Long> revisions = new TreeSet<>();
    private final Set<Machine> served = new HashSet<>();
    private Predicate<View> isAsAsked = view -> true;

    /** @param time lets so many milliseconds pass */
    PodSet(SimulationContext former, SimulationConfig config, SimulationRandom random, LongConsumer time) {
        var network =
                new SimulatedNetwork(former.events(), random.nextLong(), SimulationConfig.NetworkSettings.HEALTHY);
        this.context = new SimulationContext(
                former.events(), network, former.state(), former.backup(), former.timeline(), ShadowCores.NONE);
        this.config = config;
        this.random = random;
        this.time = time;
    }

    /** Its flags list the machines 1 to {@code listedCount}. It starts within a second. */
    Machine add(int listedCount, String state) {
        List<Integer> listed = IntStream.rangeClosed(1, listedCount).boxed().toList();
        Machine machine = new Machine(machines.size() + 1, config, context, random.split(), () -> Optional.of(listed));
        machine.flags().fixState(state);
        machine.flags().set("strict-reconfig-check", false);
        machines.add(machine);
        context.events().schedule(random.between(0, 1_000), machine::heal);
        return machine;
    }

    void requireOfServingMembers(Predicate<View> condition) {
        isAsAsked = condition;
    }

    /** No member has its data any more, so another cluster may begin. */
    void forgetWrites() {
        revisions.clear();
    }

    void pass(long durationMs) {
        for (long passedMs = 0; passedMs < durationMs; passedMs += STEP_MS) {
            machines.forEach(this::checkIdentity);
            machines.stream().filter(Machine::acceptsCalls).forEach(this::write);
            time.accept(Math.min(STEP_MS, durationMs - passedMs));
        }
    }

    void await(String failure, BooleanSupplier condition) {
        for (int passedMs = 0; !condition.getAsBoolean(); passedMs += STEP_MS) {
            if (passedMs >= PROGRESS_MS_MAX) {
                throw new InvariantViolation("Progress", failure + " within " + PROGRESS_MS_MAX + " ms");
            }
            pass(STEP_MS);
        }
    }

    /** A member that has served may since have begun to heal. Another loss would then leave no majority. */
    void awaitWrites(String occasion, List<Machine> expected) {
        pass(STEP_MS); // for the responses that are under way
        served.clear();
        await(
                "not every member serves " + occasion,
                () -> served.containsAll(expected) && expected.stream().allMatch(PodSet::servesAmongVoters));
    }

    private static boolean servesAmongVoters(Machine machine) {
        return machine.acceptsCalls()
                && machine.clientPort().view().members().stream().noneMatch(ClusterMember::isLearner);
    }

    private void checkIdentity(Machine machine) {
        machine.dataDir().identity().ifPresent(identity -> {
            Machine first = identities.computeIfAbsent(identity.memberId(), id -> machine);
            if (first != machine) {
                throw new InvariantViolation(
                        "OneIdentity", "m" + machine.number() + " has the id of m" + first.number());
            }
        });
    }

    private void write(Machine machine) {
        if (!isAsAsked.test(machine.clientPort().view())) {
            throw new InvariantViolation(
                    "FoundedAsAsked", "m" + machine.number() + " serves a store that nobody has asked for");
        }
        long before = revisions.isEmpty() ? 0 : revisions.last();
        PutRequest put =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("owner")).build();
        call(machine, KVGrpc.getPutMethod(), put, response -> {
            long revision = response.getHeader().getRevision();
            served.add(machine);
            if (revision <= before || !revisions.add(revision)) {
                context.events()
                        .fail(new InvariantViolation(
                                "OneCluster",
                                "m" + machine.number() + " acknowledges revision " + revision
                                        + ", but a cluster has already reached " + revisions.last()));
            }
        });
    }

    /** Repeats a change of the members through {@code via}, until it has applied one. */
    <Q, R> void changeMembers(Machine via, MethodDescriptor<Q, R> method, Q request) {
        int count = via.clientPort().view().members().size();
        await("the members do not change", () -> {
            boolean isDone = via.clientPort().view().members().size() != count;
            if (!isDone) {
                call(via, method, request, response -> {});
            }
            return isDone;
        });
    }

    static <Q, R> void call(Machine machine, MethodDescriptor<Q, R> method, Q request, Consumer<R> onResponse) {
        ClientCall<Q> call = machine.call(method, Caller.ROOT, new ClientCall.Listener<>() {
            @Override
            public void onMessage(R response) {
                onResponse.accept(response);
            }

            @Override
            public void onClose(Status status) {}
        });
        call.send(request);
        call.halfClose();
    }
}
