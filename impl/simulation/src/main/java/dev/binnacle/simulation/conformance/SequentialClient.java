package dev.binnacle.simulation.conformance;

import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.MachineAccess;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.scenario.ConformanceStep;
import dev.binnacle.simulation.scenario.ScenarioAction;
import dev.binnacle.simulation.scenario.SimulationRandom;
import java.util.List;

/**
 * The only client of a run that consists of the actions {@code conform}. ConformsToModel: each call has the
 * outcome that the model predicts, each watch gets exactly its events, and work in the background ends in time.
 */
public final class SequentialClient {
    private static final int SNAPSHOT_COUNT = 20;

    private final ClientSession session;
    private final ClusterModel model;
    private final KeyValueSteps keys;
    private final LeaseSteps leases;
    private final WatchSteps watches;
    private final LockSteps locks;
    private final MaintenanceSteps maintenance;
    private final MembershipSteps membership;
    private final RestartSteps restarts;

    /** Must be created before the members start, because it sets their flags. */
    public SequentialClient(SimulationContext context, List<Machine> machines, SimulationRandom random) {
        this(context, machines, random, Machine::call);
    }

    SequentialClient(
            SimulationContext context, List<Machine> machines, SimulationRandom random, OpenCall.Opener opener) {
        this.session = new ClientSession(context, machines, opener);
        this.model = ClusterModel.empty(random.pick(List.of(6, 20, 400)));
        this.keys = new KeyValueSteps(session, model);
        this.leases = new LeaseSteps(session, model);
        this.watches = new WatchSteps(session, model);
        this.locks = new LockSteps(session, model, leases);
        this.maintenance = new MaintenanceSteps(session, model);
        this.membership = new MembershipSteps(session, model);
        this.restarts = new RestartSteps(session, model, watches);
        machines.forEach(machine -> setFlags(new MachineAccess(machine), random));
    }

    private static void setFlags(MachineAccess machine, SimulationRandom random) {
        machine.setFlag("max-request-bytes", KeyValueSteps.REQUEST_BYTES_MAX);
        machine.setFlag("quota-backend-bytes", MaintenanceSteps.QUOTA_BYTES);
        machine.setFlag("watch-progress-notify-interval", WatchSteps.PROGRESS_INTERVAL_MS + "ms");
        machine.setFlag("max-learners", MembershipSteps.LEARNER_COUNT_MAX);
        machine.setFlag("corrupt-check-time", MaintenanceSteps.CORRUPTION_CHECK_MS + "ms");
        machine.setFlag("strict-reconfig-check", true);
        machine.setFlag("auth-token-ttl", 100_000);
        machine.setFlag("snapshot-count", SNAPSHOT_COUNT);
        machine.setFlag("snapshot-catchup-entries", 2);
        machine.setFlag("compaction-batch-limit", random.pick(List.of(7, 1_000)));
    }

    /** Performs the steps in their order, and then compares the whole state of every member with the model. */
    public void run(List<ScenarioAction> steps) {
        session.awaitRecovery();
        for (ScenarioAction step : steps) {
            ConformanceStep[] kinds = ConformanceStep.values();
            perform(
                    kinds[Math.floorMod(step.argument(0), kinds.length)],
                    new SimulationRandom(step.argument(1) * 0x9E3779B97F4A7C15L));
            watches.check();
        }
        restarts.bringBack();
        watches.resumeAll();
        watches.check();
        keys.compareAllKeys();
        for (Machine machine : session.machines()) {
            var root = new ClientSession.Endpoint(machine, Caller.ROOT);
            leases.list(root);
            membership.list(root, true);
            maintenance.status(root);
            new AuthQuerySteps(session, model).compareAll(root);
            long baseIndex = new MachineAccess(machine).logBaseIndex();
            session.require(
                    machine.appliedIndex() - baseIndex <= 3 * SNAPSHOT_COUNT,
                    () -> "m" + machine.number() + " has compacted its log after entry " + baseIndex);
            watches.closeOn(machine);
        }
    }

    private void perform(ConformanceStep step, SimulationRandom random) {
        switch (step) {
            case KEYS -> keys.perform(random);
            case LEASES -> leases.perform(random);
            case WATCHES -> watches.perform(random);
            case USERS -> new AuthSteps(session, model).perform(random);
            case MAINTENANCE -> maintenance.perform(random);
            case LOCK -> locks.lock(random);
            case ELECTION -> locks.elect(random);
            case RESTART -> restarts.perform(random);
            case MEMBERS -> membership.perform(random);
            case EXPIRY -> leases.expire(random, () -> restarts.moveLeader(random));
            case ALARM -> maintenance.withAlarm(random, () -> callDuringAlarm(random));
            case QUOTA -> restarts.exceedQuota(random);
            case AUTO_COMPACTION -> restarts.compactByAge(random);
            case CORRUPTION -> maintenance.corruptFollower(random, watches);
            case LARGE_VALUES -> watches.deleteLargeValues(random);
            case PERMISSIONS -> new AuthSteps(session, model).callWithOnePermission(random);
            case MANY_WATCHES -> watches.watchManyRanges(random);
            case MANY_KEYS -> growAndShrink(random);
            case ODD_REQUESTS -> keys.perform(session.rootAt(random), new RequestGenerator(model, random, true));
            case RESUMING -> new ResumingSteps(session, model, restarts).perform(random);
        }
    }

    /** The index of the keys splits its nodes, is loaded at a start, and merges its nodes again. */
    private void growAndShrink(SimulationRandom random) {
        keys.putManyKeys(session.rootAt(random), random);
        watches.check();
        restarts.restart(List.of(random.pick(session.machines())), random);
        keys.deleteManyKeys(session.rootAt(random), random);
        watches.check();
        keys.compact(session.rootAt(random), model.keySpace().revision(), true);
        keys.compareAllKeys();
    }

    private void callDuringAlarm(SimulationRandom random) {
        if (random.nextBoolean(0.2)) {
            restarts.restart(List.of(random.pick(session.machines())), random);
        }
        for (int i = 0; i < 4; i++) {
            keys.perform(random);
        }
        leases.perform(random);
    }
}
