package dev.binnacle.simulation.story;

import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.MoveLeaderRequest;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.OperatedMachine;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.RunEnding;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.simulation.story.Story.Step;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/** Plays a {@link Story} on whole members. {@link StoryJudge} judges the data, and {@link StoryEnd} the service. */
public final class StoryPlayer {
    private static final int RUN_MS = 3_000;
    private static final int IDLE_MS = 12_000;

    /** A member asks a peer again only when the request that a cut link has lost has timed out. */
    private static final int LOST_REQUEST_MS = 6_000;

    private static final long HOUR_MS = 3_600_000;

    /** More entries than a cluster commits while its members restart, so that a tail outlasts them. */
    private static final int TAIL_WRITE_COUNT = 40;

    private final Story story;
    private final StoryCluster cluster;
    private final StoryJudge judge;
    private final StoryProcedures operator;
    private final boolean hasFaults;
    private boolean isOriginOver;

    /** How a story has ended without a violation. */
    public enum Ending {
        ALL_SERVE,
        /** A majority has served, and the other members have served after their remedy. */
        SOME_WAIT,
        /** No member has served until one of them was rescued, or all were restored again. */
        ALL_WAIT
    }

    /**
     * @param waits why each member has waited that needed a remedy
     * @param hasUsedExemption whether the judge has excused a lost write
     */
    record Outcome(Ending ending, SortedMap<Integer, Cause> waits, boolean hasUsedExemption) {}

    private StoryPlayer(Story story, StoryCluster cluster, boolean hasFaults) {
        this.story = story;
        this.cluster = cluster;
        this.judge = cluster.judge;
        this.operator = new StoryProcedures(cluster);
        this.hasFaults = hasFaults;
        if (hasFaults) {
            cluster.onLongWait(operator::followRemedies);
        }
    }

    /** Without further faults. Throws what the story violates. */
    public static Ending play(Story story) {
        return outcomeOf(story, 0).ending();
    }

    /** @param seed changes the timing, on which the end of a story must not depend */
    static Outcome outcomeOf(Story story, long seed) {
        var members = new SimulationConfig.MemberSettings(
                story.founderCount(), new RaftConfig.Timing(1, 5, 3), RaftConfig.Limits.DEFAULT, true, true);
        var config = new SimulationConfig(
                members, SimulationConfig.NetworkSettings.HEALTHY, SimulationConfig.DiskSettings.HEALTHY, false);
        var scenario =
                new SimulationScenario(story.events().text().hashCode() + seed, config, 0, List.of(), RunEnding.REST);
        EventQueue events = new EventQueue();
        LongConsumer time = durationMs -> {
            long endMs = events.nowMs() + durationMs;
            while (events.runNext(endMs)) {}
        };
        return new StoryPlayer(story, new StoryCluster(story, scenario, events, new Timeline(false), time), false)
                .play();
    }

    /**
     * The end of a run: its machines are switched off, and new ones play the story under crashes and cut links.
     *
     * @param time lets so many milliseconds pass
     */
    public static void playAfter(List<Machine> former, Story story, SimulationScenario scenario, LongConsumer time) {
        SimulationContext context = OperatedMachine.retire(former);
        new StoryPlayer(story, new StoryCluster(story, scenario, context.events(), context.timeline(), time), true)
                .play();
    }

    private Outcome play() {
        try {
            for (int i = 0; i < story.steps().size(); i++) {
                Step step = story.steps().get(i);
                boolean arises =
                        !judge.isExcusing() && Exemption.after(story, i + 1).isPresent();
                if (arises && step.verb() != Story.Verb.BACK) {
                    judge.excuseAllBut(operator.commonKeys());
                }
                perform(step);
                if (arises && step.verb() == Story.Verb.BACK) { // only now do the members have their earlier data
                    judge.excuseAllBut(operator.commonKeys());
                }
            }
            return finish();
        } catch (InvariantViolation e) {
            String property = InvariantViolation.propertyOf(e);
            String finding = InvariantViolation.describe(e).substring(property.length() + 2);
            throw new InvariantViolation(
                    property, finding + ". This is the story '" + story.text() + "', which reads: " + story);
        }
    }

    private void perform(Step step) {
        switch (step.verb()) {
            case FOUND -> found();
            case GROW -> {
                operator.grow(step.has("existing"));
                serveAll("after an addition");
            }
            case REMOVE -> operator.remove(machineOf(step));
            case UNLIST -> operator.unlist(machineOf(step));
            case LIST -> machinesOf(step).forEach(each -> operator.list(each, step.has("alone")));
            case FORCE -> operator.force(machineOf(step));
            case ISOLATE -> operator.isolate(machineOf(step));
            case BACK_UP -> cluster.members().forEach(each -> each.setBackup(judge.acknowledgedKeys()));
            case REPLACE -> {
                operator.replace(machineOf(step));
                serveAll("after a replacement");
            }
            case WRITE -> cluster.write(step.words().isEmpty() ? 20 : Integer.parseInt(step.word(0)));
            case TAIL -> appendTail(machineOf(step));
            case SNAPSHOT -> operator.takeSnapshots();
            case STOP -> {
                cluster.runOnly(List.of());
                cluster.context.network().heal();
            }
            case RUN -> cluster.awaitService(start(machinesOf(step)), RUN_MS);
            case SERVE -> cluster.requireService(start(machinesOf(step)), "at the step '" + step + "'");
            case IDLE -> {
                cluster.runOnly(machinesOf(step));
                cluster.pass(IDLE_MS);
            }
            case PEEK -> {
                cluster.running().stream().filter(OperatedMachine::acceptsCalls).forEach(judge::peek);
                cluster.pass(RUN_MS);
            }
            case WATCH -> watch();
            case RESTART -> {
                List<OperatedMachine> running = cluster.running();
                machinesOf(step).forEach(cluster::stop);
                cluster.awaitService(start(running), RUN_MS);
            }
            case BACK -> operator.goBack(step.words());
            case RESTORE -> operator.restore(step);
            case INITIAL_RESTORE -> operator.restoreByFlag();
            case MOVE -> cluster.members().forEach(OperatedMachine::moveFromEtcd);
            case EMPTY -> empty(machinesOf(step));
            case FORGET -> machinesOf(step).forEach(operator::loseMarks);
            case RESCUE -> operator.rescue(machineOf(step));
            case UNFLAG, REFLAG -> operator.showRestoreFlag(step.verb() == Story.Verb.REFLAG);
            case CLOCK -> {
                cluster.stop(machineOf(step));
                machineOf(step).setClockError(Long.parseLong(step.word(1)) * HOUR_MS);
            }
            case EXPECT, OR -> {}
        }
    }

    private List<OperatedMachine> machinesOf(Step step) {
        return step.members().stream().map(cluster::machine).toList();
    }

    private OperatedMachine machineOf(Step step) {
        return machinesOf(step).get(0);
    }

    private List<OperatedMachine> start(List<OperatedMachine> machines) {
        cluster.runOnly(machines);
        if (hasFaults && isOriginOver) {
            cluster.disturb();
        }
        return machines;
    }

    private void empty(List<OperatedMachine> machines) {
        operator.empty(machines);
        boolean mayBeUnreached = hasFaults || cluster.running().isEmpty();
        if (mayBeUnreached && 2 * machines.size() <= cluster.members().size()) {
            machines.stream().filter(OperatedMachine::listsOnlyItself).forEach(judge::ignoreWhileAlone);
        }
    }

    private void watch() {
        Set<OperatedMachine> silent = new LinkedHashSet<>(cluster.running());
        cluster.running().forEach(machine -> judge.resumeWatch(machine, () -> silent.remove(machine)));
        cluster.write(1);
        cluster.pass(RUN_MS);
        if (!silent.isEmpty()) {
            throw new InvariantViolation(
                    "WatchGoesOn", "a watch at m" + silent.iterator().next().number() + " gets no write and no error");
        }
    }

    private void found() {
        IntStream.range(0, story.founderCount()).forEach(i -> cluster.addMachine(story.state()));
        cluster.listMembersIn(cluster.machines);
        serveAll("after the founding");
        for (Origin origin : story.origins()) {
            Story.stepsOf(origin.steps(story.memberCount())).forEach(this::perform);
            operator.endOrigin();
        }
        isOriginOver = true;
    }

    private void serveAll(String occasion) {
        cluster.runOnly(cluster.members());
        cluster.requireService(cluster.members(), occasion);
    }

    private void appendTail(OperatedMachine leader) {
        var transfer =
                MoveLeaderRequest.newBuilder().setTargetID(leader.memberId()).build();
        cluster.machines.forEach(each -> each.call(MaintenanceGrpc.getMoveLeaderMethod(), transfer, response -> {}));
        cluster.pass(300);
        cluster.machines.forEach(other -> cluster.context.network().setCut(leader.number(), other.number(), true));
        IntStream.range(0, TAIL_WRITE_COUNT).forEach(i -> judge.write(leader));
        cluster.pass(20);
    }

    private Outcome finish() {
        start(cluster.machinesInUse());
        if (judge.isExcusing()) {
            cluster.awaitService(cluster.members(), RUN_MS);
            cluster.pass(RUN_MS + (hasFaults ? LOST_REQUEST_MS : 0)); // until all have met
            judge.endExcuse();
        }
        int memberCount = cluster.members().size();
        SortedMap<Integer, Cause> waits =
                new StoryEnd(story, cluster, operator).judge(hasFaults ? List.of() : story.endings());
        Ending ending = waits.size() == memberCount ? Ending.ALL_WAIT : Ending.SOME_WAIT;
        return new Outcome(waits.isEmpty() ? Ending.ALL_SERVE : ending, waits, judge.hasExcused());
    }
}
