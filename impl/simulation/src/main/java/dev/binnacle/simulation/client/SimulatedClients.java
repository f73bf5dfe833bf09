package dev.binnacle.simulation.client;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.simulation.judge.Majorities;
import dev.binnacle.simulation.judge.Verdicts;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.ScenarioAction;
import dev.binnacle.simulation.scenario.ScenarioGenerator;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.store.MvccKeyValue;
import io.grpc.Status;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** All clients of a run. */
public final class SimulatedClients {
    private static final int RECONNECT_MS = 20;
    private static final int RECONNECT_COUNT = 8;

    private final SimulationConfig config;
    private final EventQueue events;
    private final Timeline timeline;
    private final ReplicatedState state;
    private final SimulationRandom random;
    private final Majorities majorities;
    private final ClientHistory history;
    private final KeyValueClient keys;
    private final LeaseClient leases;
    private final LockClient locks;
    private final AuthClient auth;
    private final Operator operator;
    private final AvailabilityProbe probe;
    private final Verdicts verdicts;
    private final PromiseProbe promise;
    private final List<WatchClient> watches = new ArrayList<>();

    public SimulatedClients(
            SimulationScenario scenario, SimulationContext context, SimulationRandom random, Majorities majorities) {
        this.events = context.events();
        this.timeline = context.timeline();
        this.state = context.state();
        this.random = random;
        this.majorities = majorities;
        this.history = new ClientHistory(scenario.config().age(), context);
        this.keys = new KeyValueClient(history, state);
        this.leases = new LeaseClient(keys, events, state, scenario);
        this.locks = new LockClient(leases, events, state);
        this.auth = new AuthClient(keys, context, scenario);
        this.operator = new Operator(state);
        this.verdicts = new Verdicts(events, state.invariants());
        this.probe = new AvailabilityProbe(
                events, verdicts, keys, leases, majorities, scenario.config().electionMs());
        state.onLeaderLoss(probe::onDisturbance);
        this.promise = new PromiseProbe(context, verdicts, majorities, keys, leases);
        this.config = scenario.config();
    }

    /** From now on, clients keep sending requests, and require responses as far as the settings promise them. */
    public void startProbing() {
        if (config.isPhysical()) {
            events.schedule(0, promise::run);
        } else if (config.promisesAvailability()) {
            events.schedule(0, probe::run);
        }
    }

    /** Whether the time for something that a physical run promises has not passed yet. */
    public boolean awaitsPromise() {
        return config.isPhysical() && promise.isPending();
    }

    /** The properties of the promise that had something to judge. */
    public Set<String> judgedProperties() {
        return verdicts.judged();
    }

    /** Sends the requests of an action to a member that accepts calls. */
    public void perform(ScenarioAction action, Machine machine) {
        long first = action.argument(Math.min(1, action.arguments().size() - 1));
        String key = KeyValueClient.key(first);
        switch (action.type()) {
            case PUT -> keys.put(machine, Caller.ROOT, key, leases.lease(action.argument(2)), status -> {});
            case BURST -> burst(machine, first, (int) action.argument(2));
            case DELETE -> keys.delete(machine, key, KeyValueClient.end(action.argument(2) > 0));
            case CONDITIONAL_TXN ->
                keys.swap(machine, key, KeyValueClient.key(action.argument(2)), leases.lease(action.argument(3)));
            case ANY_TXN -> keys.anyTxn(machine, first);
            case RANGE -> range(machine, key, action.argument(2));
            case SERIALIZABLE_READ -> keys.serializableRead(machine, key, action.argument(2));
            case COMPACT -> keys.compact(machine, first);
            case WATCH -> watch(machine, Caller.ROOT, key, action.argument(2), status -> {});
            case GRANT_LEASE -> leases.grant(machine, first);
            case REVOKE_LEASE -> withLease(action, lease -> leases.revoke(machine, lease));
            case KEEP_ALIVE -> withLease(action, lease -> leases.keepAlive(machine, lease));
            case TIME_TO_LIVE -> withLease(action, lease -> leases.timeToLive(machine, lease));
            case LOCK -> locks.lock(machine, first);
            case CAMPAIGN -> locks.campaign(machine, first);
            case ADMINISTER_USERS -> auth.administer(machine, first);
            case ACCESS_AS_USER -> auth.access(machine, first);
            case PROMOTE -> operator.promote(machine, first);
            case REMOVE_VOTER -> operator.remove(machine, false, first);
            case REMOVE_LEARNER -> operator.remove(machine, true, first);
            case TRANSFER -> operator.transfer(machine, first);
            case SNAPSHOT -> operator.backUp(machine);
            case MAINTAIN -> operator.maintain(machine, first);
            default -> throw new IllegalArgumentException(action.type() + " is not a request");
        }
    }

    /** The keys come before those that other clients read and watch. */
    private void burst(Machine machine, long count, int sizeBytes) {
        promise.onBurst(machine, count * sizeBytes);
        for (int i = 0; i < count; i++) {
            keys.putPadded(machine, "0/" + i, sizeBytes, status -> {});
        }
    }

    private void withLease(ScenarioAction action, LongConsumer request) {
        long age = action.argument(1);
        if (leases.lease(age) > 0) {
            request.accept(leases.lease(age));
        } else {
            timeline.skip(Timeline.Skip.Cause.FAILED, action.line(), "there is no such lease");
        }
    }

    /** @param width 0 for one key, 1 for all from it on, 2 for a page of them, 3 for all of them as a stream */
    private void range(Machine machine, String key, long width) {
        var range = new EtcdRequest.Range(key, KeyValueClient.end(width > 0), 0, width == 2 ? 2 : 0, false);
        if (width == 3) {
            keys.rangeStream(machine, range);
        } else {
            keys.range(machine, Caller.ROOT, range, status -> {});
        }
    }

    private WatchClient watch(Machine machine, Caller caller, String key, long back, Consumer<Status> onClose) {
        WatchClient watch =
                new WatchClient(history, events, random.split(), key, back == 0 ? 0 : state.revisionBefore(back));
        watches.add(watch);
        watch.open(machine, caller, onClose);
        return watch;
    }

    public void addMember(Machine machine, URI peerUrl, boolean isLearner) {
        operator.add(machine, peerUrl, isLearner);
    }

    /** Whether the operator was told that this machine is no member any more. */
    public boolean hasRemoved(Machine machine) {
        return operator.hasRemoved(machine);
    }

    /** A fault begins or ends, or an operator changes the cluster. */
    public void onDisturbance() {
        probe.onDisturbance();
        promise.onChange();
    }

    public void beforeAction(ScenarioAction action, Optional<Machine> target) {
        if (config.isPhysical()) {
            promise.beforeAction(action.type());
        } else {
            probe.beforeAction(action.type(), target);
        }
    }

    public void beforeDiskHangs(Machine machine) {
        probe.beforeDiskHangs(machine);
    }

    /** The watches of a member that goes away move to the others, as those of Kubernetes' API server do. */
    public void beforeMemberLeaves() {
        for (int i = 1; i <= RECONNECT_COUNT && probe.isSettled(); i++) {
            events.schedule(
                    (long) i * i * RECONNECT_MS / 4,
                    () -> majorities.healthy().stream().findFirst().ifPresent(this::reconnectWatch));
        }
    }

    /** WatchKept: after a single fault, a watch that requires a leader is not refused for the lack of one. */
    private void reconnectWatch(Machine machine) {
        WatchClient watch = watch(machine, new Caller("root", "", true), KeyValueClient.key(0), 0, status -> {
            if (Calls.says(status, "no leader") && majorities.healthy().contains(machine)) {
                state.invariants()
                        .reportViolation(
                                "WatchKept",
                                "m" + machine.number() + " refuses a watch while a majority elects a leader");
            }
        });
        events.schedule(RECONNECT_MS, watch::end);
    }

    // ---- after the faults

    public void stopProbing() {
        probe.stop();
        promise.stop();
    }

    /** A voter must write and then read; a learner must only answer. Runs {@code onServed} if it does. */
    public void probe(Machine machine, boolean isLearner, Runnable onServed) {
        Consumer<Status> read = written -> keys.range(
                machine,
                Caller.ROOT,
                new EtcdRequest.Range(KeyValueClient.key(0), KeyValueClient.END, 0, 0, isLearner),
                status -> {
                    if (status.isOk() && written.isOk()) {
                        onServed.run();
                    }
                });
        if (isLearner) {
            read.accept(Status.OK);
        } else {
            keys.put(
                    machine,
                    Caller.ROOT,
                    KeyValueClient.key(ScenarioGenerator.KEY_COUNT - 1),
                    0,
                    read); // every watch covers this key
        }
    }

    /** Whether every open watch has received the newest change of the key that all of them cover. */
    public boolean haveWatchesCaughtUp() {
        MvccKeyValue key = state.keys().get(KeyValueClient.key(ScenarioGenerator.KEY_COUNT - 1));
        return key == null || watches.stream().noneMatch(watch -> watch.isBehind(key.modRevision()));
    }

    /** Ends all clients, and checks what they have seen. */
    public void checkHistory() {
        watches.forEach(WatchClient::end);
        history.check(state);
    }
}
