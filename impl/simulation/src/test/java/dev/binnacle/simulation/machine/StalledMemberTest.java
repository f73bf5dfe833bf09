package dev.binnacle.simulation.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.HashRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.invariant.CheckedInvariants;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a member still does while one of its threads stands still. Its queues hold 512 tasks. */
class StalledMemberTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final int WATCH_COUNT = 700;

    /** The request timeout is 7 s, on a clock that may be 15 % slow. */
    private static final int TIMEOUT_MS_MAX = 9_000;

    private final EventQueue events = new EventQueue();
    private final ReplicatedState state = new ReplicatedState(CheckedInvariants.PROPERTIES);
    private SimulatedCluster cluster;
    private Machine leader;

    @BeforeEach
    void start() {
        SimulationScenario scenario = ScenarioFormat.parse("""
                binnacle-scenario 1
                run seed=1 faults-ms=60000
                members voters=3 heartbeat-ticks=1 election-ticks=10 spread-ticks=3 append-bytes=1000 inflight=256 \
                chunk-bytes=10000 uncommitted-bytes=1048576 pre-vote=yes check-quorum=yes
                network loss=0.0 doubling=0.0 slowness=0.0 delay-ms=5 ordered=yes
                disk latency-ms=5 stall=0.0
                """);
        var network = new SimulatedNetwork(events, 1, scenario.config().network());
        var context = new SimulationContext(
                events,
                network,
                state,
                new SimulatedBackup(scenario, events, state),
                new Timeline(false),
                ShadowCores.NONE);
        cluster = new SimulatedCluster(scenario, context, new SimulationRandom(1));
        cluster.clients().stopProbing();
        cluster.start();
        pass(5_000);
        leader = cluster.machines().stream()
                .filter(machine -> statusOf(machine).role() == RoleName.LEADER)
                .findAny()
                .orElseThrow();
    }

    /** Its process goes on, but clients must wait for an election all the same. */
    @Test
    void the_checks_learn_of_a_leader_that_stops_to_heal() {
        List<Long> lossesMs = new ArrayList<>();
        state.onLeaderLoss(() -> lossesMs.add(events.nowMs()));

        leader.damageDatabase();
        for (int ms = 0; ms < 3_000 && leader.acceptsCalls(); ms++) {
            pass(1); // until the check in the background has found it
        }
        pass(20);

        assertThat(lossesMs).isNotEmpty();
    }

    @Test
    void watch_requests_to_a_stalled_store_stop_no_heartbeat() {
        long term = statusOf(leader).hardState().term();
        List<Object> answers = new ArrayList<>();
        leader.stallStore(4_000);
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                .build();
        for (int i = 0; i < WATCH_COUNT; i++) {
            call(leader, WatchGrpc.getWatchMethod(), answers).send(create);
        }
        pass(500);
        List<Object> ofPut = put(follower());
        pass(3_000);

        assertThat(answers)
                .as("the code after which clients watch again")
                .isNotEmpty()
                .containsOnly(Status.Code.UNAVAILABLE);
        assertThat(ofPut).endsWith(Status.Code.OK);
        assertThat(cluster.machines())
                .allMatch(machine -> statusOf(machine).hardState().term() == term
                        && statusOf(machine).leaderId() != 0);

        pass(2_000);
        assertThat(answers)
                .as("each stream is served or refused")
                .filteredOn(answer -> !(answer instanceof WatchResponse response) || response.getCreated())
                .hasSize(WATCH_COUNT)
                .hasAtLeastOneElementOfType(WatchResponse.class);
    }

    @Test
    void a_stalled_store_stops_no_timeout() {
        Machine stalled = follower();
        stalled.stallStore(60_000);
        List<Object> ofPut = put(stalled);
        pass(500);
        List<Object> ofRange = unary(
                stalled,
                KVGrpc.getRangeMethod(),
                RangeRequest.newBuilder().setKey(KEY).build());
        pass(TIMEOUT_MS_MAX);

        assertThat(ofPut).containsExactly(Status.Code.UNAVAILABLE);
        assertThat(ofRange).containsExactly(Status.Code.UNAVAILABLE);
    }

    @Test
    void a_hash_that_waits_for_the_disk_stops_neither_timeouts_nor_the_store() {
        Machine hashing = follower();
        hashing.hangDisk(60_000);
        List<Object> ofHash = unary(hashing, MaintenanceGrpc.getHashMethod(), HashRequest.getDefaultInstance());
        pass(100);
        List<Object> ofPut = put(hashing);
        List<Object> ofWatch = new ArrayList<>();
        call(hashing, WatchGrpc.getWatchMethod(), ofWatch)
                .send(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                        .build());
        pass(TIMEOUT_MS_MAX);

        assertThat(ofHash).isEmpty();
        assertThat(ofWatch).hasAtLeastOneElementOfType(WatchResponse.class);
        assertThat(ofPut).containsExactly(Status.Code.UNAVAILABLE);
    }

    private Machine follower() {
        return cluster.machines().get(leader.number() % 3);
    }

    private static RaftStatus statusOf(Machine machine) {
        return machine.raftStatus().orElseThrow();
    }

    private List<Object> put(Machine machine) {
        return unary(
                machine,
                KVGrpc.getPutMethod(),
                PutRequest.newBuilder().setKey(KEY).build());
    }

    private <Q, R> List<Object> unary(Machine machine, MethodDescriptor<Q, R> method, Q request) {
        List<Object> answers = new ArrayList<>();
        ClientCall<Q> call = call(machine, method, answers);
        call.send(request);
        call.halfClose();
        return answers;
    }

    /** @param answers receives the responses, and the code with which the call ends */
    private static <Q, R> ClientCall<Q> call(Machine machine, MethodDescriptor<Q, R> method, List<Object> answers) {
        return machine.call(method, Caller.ROOT, new ClientCall.Listener<R>() {
            @Override
            public void onMessage(R response) {
                answers.add(response);
            }

            @Override
            public void onClose(Status status) {
                answers.add(status.getCode());
            }
        });
    }

    private void pass(long durationMs) {
        long endMs = events.nowMs() + durationMs;
        boolean hasMore = true;
        while (hasMore) {
            hasMore = events.runNext(endMs);
        }
    }
}
