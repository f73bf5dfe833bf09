package dev.binnacle.simulation.conformance;

import com.google.protobuf.Message;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.ClientCall;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.simulation.machine.ShadowCores;
import dev.binnacle.simulation.machine.SimulatedBackup;
import dev.binnacle.simulation.machine.SimulatedNetwork;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.ConformanceStep;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.invariant.CheckedInvariants;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The calls of a simulated run with one member, in which every response has agreed with the model. */
final class RecordedRun implements OpenCall.Opener {
    private static final String ONE_MEMBER = """
            binnacle-scenario 1
            run seed=2 faults-ms=0
            members voters=1 heartbeat-ticks=1 election-ticks=5 spread-ticks=3 append-bytes=1048576 inflight=256 \
            chunk-bytes=10000 uncommitted-bytes=1048576 pre-vote=yes check-quorum=yes
            network loss=0.0 doubling=0.0 slowness=0.0 delay-ms=5 ordered=yes
            disk latency-ms=5 stall=0.0
            """;

    /** The other steps need control of time and processes, or client certificates. */
    private static final Map<ConformanceStep, Integer> WEIGHTS = new EnumMap<>(Map.of(
            ConformanceStep.KEYS, 400,
            ConformanceStep.ODD_REQUESTS, 300,
            ConformanceStep.LEASES, 100,
            ConformanceStep.WATCHES, 100,
            ConformanceStep.MAINTENANCE, 100,
            ConformanceStep.MANY_WATCHES, 2,
            ConformanceStep.LARGE_VALUES, 1));

    private static final Pattern RECORDED_METHODS =
            Pattern.compile("etcdserverpb\\.((KV|Lease|Watch)/.*|Maintenance/HashKV)");

    private static final int DIFFERENCE_COUNT_MAX = 5;

    private final List<Consumer<RealServer>> steps = new ArrayList<>();
    private int streamCount;

    RecordedRun(long seed, int stepCount) {
        SimulationRandom random = new SimulationRandom(seed).split();
        List<ConformanceStep> choices = new ArrayList<>();
        WEIGHTS.forEach((step, weight) -> choices.addAll(Collections.nCopies(weight, step)));
        StringBuilder text = new StringBuilder(ONE_MEMBER);
        for (int i = 0; i < stepCount; i++) {
            text.append("at 0 conform step=" + random.pick(choices).ordinal() + " shape=" + random.nextInt(1_000_000)
                    + "\n");
        }
        SimulationScenario scenario = ScenarioFormat.parse(text.toString());
        var events = new EventQueue();
        var state = new ReplicatedState(CheckedInvariants.PROPERTIES);
        var network = new SimulatedNetwork(events, seed, scenario.config().network());
        var backup = new SimulatedBackup(scenario, events, state);
        var context = new SimulationContext(events, network, state, backup, new Timeline(false), ShadowCores.NONE);
        var cluster = new SimulatedCluster(scenario, context, random.split());
        cluster.start();
        new SequentialClient(context, cluster.machines(), random, this).run(scenario.actions());
    }

    /** Returns the first differences. Later ones may be consequences of the first. */
    List<String> repeatOn(RealServer server) {
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < steps.size() && differences.size() < DIFFERENCE_COUNT_MAX; i++) {
            try {
                steps.get(i).accept(server);
            } catch (AssertionError e) {
                differences.add(String.valueOf(e.getMessage()));
            }
        }
        return differences;
    }

    @Override
    public boolean repeatsOnEtcd() {
        return true;
    }

    @Override
    public <Q, R> ClientCall<Q> open(
            Machine machine, MethodDescriptor<Q, R> method, Caller caller, ClientCall.Listener<R> listener) {
        return RECORDED_METHODS.matcher(method.getFullMethodName()).matches()
                ? new RecordedCall<>(machine, method, caller, listener)
                : machine.call(method, caller, listener);
    }

    /**
     * A watch stream is recorded message by message. Any other call is recorded as a whole, at the place of its last
     * request, because its events may arrive before its response.
     */
    private final class RecordedCall<Q, R> implements ClientCall<Q>, ClientCall.Listener<R> {
        private final int stream = streamCount++;
        private final List<Message> requests = new ArrayList<>();
        private final List<Message> responses = new ArrayList<>();
        private final MethodDescriptor<Q, R> method;
        private final ClientCall.Listener<R> listener;
        private final ClientCall<Q> call;
        private int stepsBefore = steps.size();

        RecordedCall(Machine machine, MethodDescriptor<Q, R> method, Caller caller, ClientCall.Listener<R> listener) {
            this.method = method;
            this.listener = listener;
            this.call = machine.call(method, caller, this);
        }

        @Override
        public void send(Q request) {
            if (request instanceof WatchRequest watch) {
                steps.add(server -> server.send(stream, watch));
            }
            stepsBefore = steps.size();
            Q sent = awaitingCompaction(request);
            requests.add((Message) sent);
            call.send(sent);
        }

        /** HashKV at the compact revision has another response once the compaction has ended, so all must wait. */
        @SuppressWarnings("unchecked") // the result has the class of the request
        private Q awaitingCompaction(Q request) {
            return request instanceof CompactionRequest compaction
                    ? (Q) compaction.toBuilder().setPhysical(true).build()
                    : request;
        }

        @Override
        public void onMessage(R response) {
            if (response instanceof WatchResponse watch) {
                steps.add(server -> server.expect(stream, watch));
                stepsBefore = steps.size();
            }
            responses.add((Message) response);
            listener.onMessage(response);
        }

        @Override
        public void onClose(Status status) {
            steps.add(stepsBefore, server -> server.expect(method, requests, responses, status));
            listener.onClose(status);
        }

        @Override
        public void halfClose() {
            call.halfClose();
        }

        @Override
        public void cancel() {
            steps.add(server -> server.closeWatch(stream));
            call.cancel();
        }

        /** What a watch loses to a compaction while its client does not read depends on the buffers in between. */
        @Override
        public void setReading(boolean isReading) {
            call.setReading(isReading || method.equals(WatchGrpc.getWatchMethod()));
        }
    }
}
