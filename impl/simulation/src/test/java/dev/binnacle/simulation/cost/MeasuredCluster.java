package dev.binnacle.simulation.cost;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.AuthEnableRequest;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.simulation.Simulation;
import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.ClientCall;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.simulation.tcp.LinkSpeed;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A simulated cluster with default flags and without faults, in which every request must succeed. */
final class MeasuredCluster {
    private static final int AWAITED_MS_MAX = 60_000;
    private static final ByteString VALUE = ByteString.copyFrom(new byte[100]);

    private final SimulatedCluster cluster;
    private final EventQueue events;
    private final Random random;
    private final Machine leader;
    private final Map<Machine, Long> watchedRevisions = new HashMap<>();
    private final Map<Machine, Long> eventTimesMs = new HashMap<>();
    private Caller caller = new Caller("", "", false);

    MeasuredCluster(long seed, int size, boolean usesAuthentication) {
        this.cluster = Simulation.start(
                new SimulationScenario(seed, SimulationConfig.physical(size, false), 0, List.of()),
                new Timeline(false));
        this.events = cluster.context().events();
        this.random = new Random(seed);
        await(() -> cluster.leader().isPresent() && machines().stream().allMatch(Machine::acceptsCalls));
        pass(2_000);
        this.leader = cluster.leader().orElseThrow();
        if (usesAuthentication) {
            logIn();
        }
        call(leader, LeaseGrpc.getLeaseGrantMethod(), Request.grant());
        call(leader, KVGrpc.getPutMethod(), Request.put(Request.KEY, VALUE));
        List.of(leader, follower()).forEach(this::watch);
        pass(500);
    }

    private void logIn() {
        call(
                leader,
                AuthGrpc.getUserAddMethod(),
                AuthUserAddRequest.newBuilder()
                        .setName("root")
                        .setPassword("secret")
                        .build());
        call(
                leader,
                AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        call(leader, AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
        var login = AuthenticateRequest.newBuilder()
                .setName("root")
                .setPassword("secret")
                .build();
        caller = new Caller(
                "", call(leader, AuthGrpc.getAuthenticateMethod(), login).getToken(), false);
    }

    private void watch(Machine machine) {
        open(
                        machine,
                        WatchGrpc.getWatchMethod(),
                        response -> response.getEventsList().forEach(event -> {
                            watchedRevisions.put(machine, event.getKv().getModRevision());
                            eventTimesMs.put(machine, events.nowMs());
                        }))
                .send(Request.watch());
    }

    List<Machine> machines() {
        return cluster.machines();
    }

    Machine leader() {
        return leader;
    }

    Machine follower() {
        return machines().get(leader.number() % machines().size());
    }

    long messageCount() {
        return cluster.context().network().traffic().messageCount();
    }

    void setRoundTripMs(int roundTripMs) {
        LinkSpeed speed = new LinkSpeed(LinkSpeed.FAST.kbits(), roundTripMs, 0);
        for (Machine from : machines()) {
            machines().forEach(to -> cluster.context().network().tcp().setSpeed(from.number(), to.number(), speed));
        }
    }

    /** From now on, other clients put, read and renew through all members, at random times. */
    void startLoad(int meanIntervalMs) {
        Machine machine = machines().get(random.nextInt(machines().size()));
        send(machine, KVGrpc.getPutMethod(), Request.put(Request.KEY, VALUE), response -> {});
        send(machine, KVGrpc.getRangeMethod(), Request.read(), response -> {});
        send(machine, LeaseGrpc.getLeaseKeepAliveMethod(), Request.renewal(), response -> {});
        events.schedule(random.nextInt(2 * meanIntervalMs), () -> startLoad(meanIntervalMs));
    }

    /** Sends one request, and returns the virtual time that it has taken. */
    long latencyMs(Request request, Machine machine) {
        long startMs = events.nowMs();
        switch (request) {
            case PUT -> call(machine, KVGrpc.getPutMethod(), Request.put(Request.KEY, VALUE));
            case TRANSACTION ->
                assertThat(call(machine, KVGrpc.getTxnMethod(), Request.transaction(VALUE))
                                .getSucceeded())
                        .isTrue();
            case READ ->
                assertThat(call(machine, KVGrpc.getRangeMethod(), Request.read())
                                .getCount())
                        .isOne();
            case RENEWAL ->
                assertThat(call(machine, LeaseGrpc.getLeaseKeepAliveMethod(), Request.renewal())
                                .getTTL())
                        .isPositive();
            case WATCH_EVENT -> {
                long revision = call(leader, KVGrpc.getPutMethod(), Request.put(Request.WATCHED_KEY, VALUE))
                        .getHeader()
                        .getRevision();
                await(() -> watchedRevisions.getOrDefault(machine, 0L) == revision);
                return Objects.requireNonNull(eventTimesMs.get(machine)) - startMs;
            }
        }
        return events.nowMs() - startMs;
    }

    /** Lets between one and two times this time pass. */
    void pause(int durationMs) {
        pass(durationMs + random.nextInt(durationMs));
    }

    void pass(int durationMs) {
        long endMs = events.nowMs() + durationMs;
        while (events.runNext(endMs)) {
            // each call runs one event
        }
    }

    private void await(BooleanSupplier condition) {
        long endMs = events.nowMs() + AWAITED_MS_MAX;
        while (!condition.getAsBoolean()) {
            if (!events.runNext(endMs)) {
                throw new AssertionError("the cluster has not answered within a minute");
            }
        }
    }

    private <Q, R> R call(Machine machine, MethodDescriptor<Q, R> method, Q request) {
        List<R> responses = new ArrayList<>();
        send(machine, method, request, responses::add);
        await(() -> !responses.isEmpty());
        return responses.get(0);
    }

    private <Q, R> void send(Machine machine, MethodDescriptor<Q, R> method, Q request, Consumer<R> onResponse) {
        ClientCall<Q> call = open(machine, method, onResponse);
        call.send(request);
        call.halfClose();
    }

    private <Q, R> ClientCall<Q> open(Machine machine, MethodDescriptor<Q, R> method, Consumer<R> onResponse) {
        return machine.call(method, caller, new ClientCall.Listener<>() {
            @Override
            public void onMessage(R response) {
                onResponse.accept(response);
            }

            @Override
            public void onClose(Status status) {
                assertThat(status.isOk())
                        .as("%s ends with %s", method.getFullMethodName(), status)
                        .isTrue();
            }
        });
    }
}
