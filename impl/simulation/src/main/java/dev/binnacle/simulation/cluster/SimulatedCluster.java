package dev.binnacle.simulation.cluster;

import dev.binnacle.raft.RoleName;
import dev.binnacle.simulation.client.SimulatedClients;
import dev.binnacle.simulation.conformance.SequentialClient;
import dev.binnacle.simulation.judge.Majorities;
import dev.binnacle.simulation.machine.AgedData;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.ScenarioAction;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.simulation.tcp.LinkSpeed;
import dev.binnacle.statemachine.members.ClusterMember;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All machines of a run, including those of removed members, and the actions on them. */
public final class SimulatedCluster implements Majorities {
    private static final int MEMBER_COUNT_MAX = 7;
    private static final String IS_DOWN = "the member is down";
    private static final String IS_UNREACHED = "no client reaches the member";

    private final SimulationConfig config;
    private final SimulationContext context;
    private final SimulationRandom random;
    private final SimulatedClients clients;
    private final List<Machine> machines = new ArrayList<>();
    private final Map<Machine, Long> unreachedUntilMs = new HashMap<>();
    private final Map<Machine, ScenarioAction> delayedCrashes = new LinkedHashMap<>();
    private boolean isChangingMembers;
    private boolean hasLostData;

    public SimulatedCluster(SimulationScenario scenario, SimulationContext context, SimulationRandom random) {
        this.config = scenario.config();
        this.context = context;
        this.random = random;
        this.clients = new SimulatedClients(scenario, context, random.split(), this);
    }

    /** Starts the initial voters. */
    public void start() {
        List<Integer> founders =
                IntStream.rangeClosed(1, config.members().voterCount()).boxed().toList();
        founders.forEach(number -> addMachine(() -> Optional.of(founders)));
        if (!config.age().isNew()) {
            context.state().startAt(config.age());
            machines.forEach(machine -> AgedData.write(machine, founders, config.age(), random));
        }
    }

    private Machine addMachine(Supplier<Optional<List<Integer>>> initialCluster) {
        int number = machines.size() + 1;
        Machine machine =
                new Machine(number, config, context, new SimulationRandom(random.nextLong() + number), initialCluster);
        machines.add(machine);
        context.events().schedule(0, machine::start);
        return machine;
    }

    @Override
    public List<Machine> machines() {
        return machines;
    }

    public SimulationContext context() {
        return context;
    }

    public SimulatedClients clients() {
        return clients;
    }

    @Override
    public Map<Machine, ClusterMember> members() {
        Map<Machine, ClusterMember> members = new LinkedHashMap<>();
        for (Machine machine : machines) {
            String url = machine.peerUrl().toString();
            for (ClusterMember member : context.state().members()) {
                if (member.peerUrls().contains(url)) {
                    members.put(machine, member);
                }
            }
        }
        return members;
    }

    @Override
    public Stream<Machine> current() {
        return members().keySet().stream().filter(machine -> !machine.isRetired());
    }

    @Override
    public Optional<Machine> leader() {
        return machines.stream()
                .filter(machine -> machine.raftStatus()
                        .filter(status -> status.role() == RoleName.LEADER)
                        .isPresent())
                .max(Comparator.comparingLong(machine ->
                        machine.raftStatus().orElseThrow().hardState().term()));
    }

    @Override
    public List<Machine> healthy() {
        List<Machine> all = majority(SimulatedCluster::isHealthy);
        return !all.isEmpty()
                ? all
                : leader().flatMap(leader -> connected().stream()
                                .filter(majority -> majority.contains(leader))
                                .findFirst())
                        .orElse(List.of());
    }

    private static boolean isHealthy(Machine machine) {
        return machine.isRunning() && !machine.isDiskHanging();
    }

    @Override
    public List<List<Machine>> connected() {
        List<Machine> voters = voters();
        List<List<Machine>> groups = new ArrayList<>(List.of(List.of()));
        for (Machine voter : voters) {
            List<Machine> neighbours = voters.stream()
                    .filter(other -> !hasFault(voter, other) && !hasFault(other, voter))
                    .toList();
            groups.addAll(groups.stream()
                    .filter(group -> isHealthy(voter) && neighbours.containsAll(group))
                    .map(group ->
                            Stream.concat(group.stream(), Stream.of(voter)).toList())
                    .toList());
        }
        groups.removeIf(group -> group.size() != voters.size() / 2 + 1);
        return groups;
    }

    @Override
    public boolean reachesMajority(Machine machine) {
        List<Machine> voters = voters();
        return 2
                        * voters.stream()
                                .filter(other -> !isCut(machine, other) && !isCut(other, machine))
                                .count()
                > voters.size();
    }

    @Override
    public boolean hasHangingConnection(Machine machine) {
        return machines.stream().anyMatch(to -> context.network().isHanging(machine.number(), to.number()));
    }

    @Override
    public boolean hasClients(Machine machine) {
        return context.events().nowMs() >= unreachedUntilMs.getOrDefault(machine, 0L);
    }

    @Override
    public List<Machine> voters() {
        return members().entrySet().stream()
                .filter(member -> !member.getValue().isLearner())
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean isCut(Machine from, Machine to) {
        return from != to && context.network().isCut(from.number(), to.number());
    }

    private boolean hasFault(Machine from, Machine to) {
        return from != to && context.network().hasFault(from.number(), to.number());
    }

    @Override
    public List<Machine> running() {
        return majority(Machine::isRunning);
    }

    /** These voters if they are a majority, and each other machine is connected to all of them or to none. */
    private List<Machine> majority(Predicate<Machine> isHealthy) {
        if (machines.stream()
                .anyMatch(from -> machines.stream().anyMatch(to -> hasFault(from, to) && !isCut(from, to)))) {
            return List.of();
        }
        List<Machine> voters = voters();
        List<Machine> healthy = voters.stream()
                .filter(machine -> isHealthy.test(machine) && cutCount(machine) < 2 * (machines.size() - 1L))
                .toList();
        long isolatedCount = machines.stream()
                .filter(machine -> cutCount(machine) == 2 * (machines.size() - 1L))
                .count();
        boolean isConnected = healthy.stream().allMatch(machine -> cutCount(machine) == 2 * isolatedCount);
        return isConnected && 2 * healthy.size() > voters.size() ? healthy : List.of();
    }

    private long cutCount(Machine machine) {
        long count = 0;
        for (Machine other : machines) {
            if (other != machine) {
                count += context.network().isCut(machine.number(), other.number()) ? 1 : 0;
                count += context.network().isCut(other.number(), machine.number()) ? 1 : 0;
            }
        }
        return count;
    }

    // ---- actions ----

    /** Performs the actions of the type {@link ActionType#CONFORM}. The members must not have started yet. */
    public void conform(SimulationScenario scenario) {
        scenario.actions().stream()
                .filter(action -> action.type() != ActionType.CONFORM && action.type() != ActionType.BACK_UP)
                .forEach(action ->
                        context.timeline().skip(action, "a run that compares every response has no other actions"));
        new SequentialClient(context, machines, random.split())
                .run(scenario.actions().stream()
                        .filter(action -> action.type() == ActionType.CONFORM)
                        .toList());
    }

    public void perform(ScenarioAction action) {
        for (int position = 0; position < action.arguments().size(); position++) {
            if (action.namesAll(position)) {
                for (Machine machine : List.copyOf(machines)) {
                    perform(action.with(position, machine.number()));
                }
                return;
            }
        }
        performOnce(action);
    }

    private void performOnce(ScenarioAction action) {
        ActionType type = action.type();
        Optional<Machine> target =
                type.argumentNames().contains("member") ? find(action.argument(0)) : Optional.empty();
        String obstacle = obstacleTo(action, target);
        if (obstacle.equals(IS_DOWN) || obstacle.equals(IS_UNREACHED)) {
            context.timeline().skip(Timeline.Skip.Cause.FAILED, action.line(), obstacle);
        } else if (!obstacle.isEmpty()) {
            context.timeline().skip(action, obstacle);
        } else if (type.isFault()) {
            context.timeline()
                    .add(
                            context.events().nowMs(),
                            target.map(Machine::number).orElse(Timeline.CLUSTER),
                            Timeline.Kind.FAULT,
                            () -> (target.isPresent() ? "gets '" : "The cluster gets '") + action.text() + "'");
        }
        switch (type) {
            case CRASH, STOP -> clients.beforeMemberLeaves();
            case HANG_DISK -> target.ifPresent(clients::beforeDiskHangs);
            case CRASH_DURING_STEP, CRASH_DURING_WRITE ->
                target.ifPresent(machine -> delayedCrashes.put(machine, action));
            default -> {}
        }
        clients.beforeAction(action, target);
        switch (type) {
            case POWER_CUT -> machines.forEach(machine -> machine.crashFor(action.argument(0)));
            case CUT_LINK, LOSE_LARGE, HANG_ON_LARGE, HANG_CONNECTION, SLOW_LINK -> impairLink(action);
            case RECONNECT -> context.network().reconnectAll();
            default ->
                target.ifPresent(machine -> {
                    if (type.isFault()) {
                        injectFault(action, machine);
                    } else if (machine.acceptsCalls() && hasClients(machine)) {
                        sendRequest(action, machine);
                    }
                });
        }
    }

    /** Why the action has no effect now; empty if nothing is known to prevent it. */
    private String obstacleTo(ScenarioAction action, Optional<Machine> target) {
        ActionType type = action.type();
        for (int position = 0; position < action.arguments().size(); position++) {
            long number = action.argument(position);
            if (action.namesMember(position) && find(number).isEmpty()) {
                return number == ScenarioAction.LEADER ? "there is no leader" : "there is no member m" + number;
            }
        }
        if (type == ActionType.SLOW_LINK && !config.isPhysical()) {
            return "only the links of a physical run have a speed";
        } else if (type == ActionType.FAIL_BACKUP && !context.backup().isUsed()) {
            return "the scenario has no action back-up";
        }
        return target.map(machine -> obstacleAt(machine, type)).orElse("");
    }

    private String obstacleAt(Machine machine, ActionType type) {
        if (type.losesData()) {
            return obstacleToLoss(machine);
        } else if (type.isFault()) {
            return machine.isDown() && (type == ActionType.CRASH || type == ActionType.STOP) ? IS_DOWN : "";
        } else if (!machine.acceptsCalls() || !hasClients(machine)) {
            return IS_UNREACHED;
        }
        return type.changesMembers() && hasLostData ? "a run that has lost data does not change the membership" : "";
    }

    private void impairLink(ScenarioAction action) {
        int from = find(action.argument(0)).map(Machine::number).orElse((int) action.argument(0));
        int to = find(action.argument(1)).map(Machine::number).orElse((int) action.argument(1));
        switch (action.type()) {
            case CUT_LINK -> context.network().setCut(from, to, true);
            case HANG_CONNECTION -> context.network().hangConnection(from, to);
            case SLOW_LINK ->
                context.network()
                        .tcp()
                        .setSpeed(
                                from,
                                to,
                                new LinkSpeed(Math.max(1, action.argument(2)), action.argument(3), action.argument(4)));
            default ->
                context.network().loseLarge(from, to, action.argument(2), action.type() == ActionType.HANG_ON_LARGE);
        }
    }

    private Optional<Machine> find(long number) {
        return number == ScenarioAction.LEADER
                ? leader()
                : machines.stream()
                        .filter(machine -> machine.number() == number)
                        .findFirst();
    }

    private void injectFault(ScenarioAction action, Machine machine) {
        long first = action.argument(action.arguments().size() > 1 ? 1 : 0);
        switch (action.type()) {
            case CRASH -> machine.crashFor(first);
            case CRASH_DURING_STEP -> machine.crashDuringStep(first, action.argument(2));
            case CRASH_DURING_WRITE -> machine.crashDuringWrite(first, action.argument(2));
            case STOP -> machine.stopFor(first);
            case PAUSE -> machine.pause(first);
            case ISOLATE -> isolate(machine, first);
            case REPORT_UNREACHABLE -> context.network().hangUp(machine.number(), (int) first);
            case JUMP_CLOCK -> machine.jumpClock(first);
            case HANG_DISK -> machine.hangDisk(first);
            case STALL_STORE -> machine.stallStore(first);
            case FILL_DISK -> machine.fillDisk(first);
            case FAIL_BACKUP -> context.backup().failFor(machine.number(), first);
            case FAIL_FORCE -> machine.failForce(first);
            case FLIP_BIT -> ifTolerable(machine, () -> machine.flipBit(first));
            case DAMAGE_DATABASE -> ifTolerable(machine, machine::damageDatabase);
            case WIPE ->
                ifTolerable(
                        machine,
                        () -> machine.wipe(
                                Machine.Loss.values()[(int) first % Machine.Loss.values().length], action.argument(2)));
            case UNMOUNT ->
                ifTolerable(
                        machine,
                        () -> unmount(first == 2 ? machines : List.of(machine), first == 0, action.argument(2)));
            case SLOW_DISK -> machine.speed().setSyncMs(first);
            case LIMIT_CPU -> machine.speed().setCpuPercent(first);
            case LOSE_CLIENTS -> loseClients(machine, first);
            case FAIL_CALLS -> machine.failCalls(first);
            default -> throw new IllegalArgumentException(action.type() + " is not a fault of a machine");
        }
    }

    private void unmount(List<Machine> victims, boolean isWhole, long durationMs) {
        for (Machine victim : victims) {
            victim.unmount(isWhole);
            context.events().schedule(durationMs, () -> {
                clients.onDisturbance();
                victim.mount(loss -> ifTolerable(victim, loss));
            });
        }
    }

    private void loseClients(Machine machine, long durationMs) {
        unreachedUntilMs.put(machine, context.events().nowMs() + durationMs);
        context.events().schedule(durationMs, clients::onDisturbance);
    }

    private void isolate(Machine machine, long durationMs) {
        setIsolated(machine, true);
        context.events().schedule(durationMs, () -> {
            setIsolated(machine, false);
            clients.onDisturbance();
        });
    }

    private void setIsolated(Machine machine, boolean isIsolated) {
        for (Machine other : machines) {
            context.network().setCut(machine.number(), other.number(), isIsolated);
            context.network().setCut(other.number(), machine.number(), isIsolated);
        }
    }

    private void ifTolerable(Machine machine, Runnable loss) {
        if (obstacleToLoss(machine).isEmpty()) {
            hasLostData = true;
            loss.run();
        }
    }

    /**
     * Only a minority loses data, and only if the others have met it before and know that the last healing has ended. A
     * run either loses data or changes the membership, because a change can take the majority away.
     */
    private String obstacleToLoss(Machine machine) {
        Map<Machine, ClusterMember> members = members();
        ClusterMember victim = members.get(machine);
        List<Machine> voters = voters();
        long intactCount = voters.stream()
                .filter(other -> other != machine && !other.hasLostData())
                .count();
        boolean isKnown = victim != null
                && members.keySet().stream()
                        .allMatch(other -> other == machine || other.hasLostData() || other.hasMet(victim.memberId()));
        boolean isHealingOver = members.keySet().stream()
                .allMatch(other -> other == machine
                        || other.hasLostData()
                        || other.knowsCommitOf(context.state().promotionIndex()));
        if (!isKnown) {
            return "not all members have met this one yet";
        } else if (2 * intactCount <= members.size()) {
            return "the simulation destroys data only on a minority";
        } else if (!isHealingOver) {
            return "not all members know that the previous healing has ended";
        }
        return isChangingMembers ? "a run that changes the membership loses no data" : "";
    }

    private void sendRequest(ScenarioAction action, Machine machine) {
        if (action.type().changesMembers() && hasLostData) {
            return;
        }
        isChangingMembers |= action.type().changesMembers();
        if (action.type() != ActionType.ADD_LEARNER && action.type() != ActionType.ADD_VOTER) {
            clients.perform(action, machine);
        } else if (members().size() < MEMBER_COUNT_MAX
                && machines.size() < config.members().voterCount() + SimulationConfig.JOINER_COUNT_MAX) {
            Machine joiner = addMachine(listOfJoiner(machines.size() + 1));
            clients.addMember(machine, joiner.peerUrl(), action.type() == ActionType.ADD_LEARNER);
        } else {
            context.timeline().skip(action, "the simulation has no further machine");
        }
    }

    /** A new member first starts when it has been added. After its removal, it restarts with the list that it had. */
    private Supplier<Optional<List<Integer>>> listOfJoiner(int number) {
        List<Integer> listed = new ArrayList<>();
        return () -> {
            List<Integer> numbers =
                    members().keySet().stream().map(Machine::number).toList();
            if (numbers.contains(number)) {
                listed.clear();
                listed.addAll(numbers);
            }
            return listed.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(listed));
        };
    }

    /** Ends all faults. The operator switches off each machine whose removal has succeeded. */
    public void heal() {
        context.timeline().add(context.events().nowMs(), Timeline.CLUSTER, Timeline.Kind.FAULT, () -> "All faults end");
        delayedCrashes.forEach((machine, action) -> {
            if (machine.awaitsCrash()) {
                context.timeline().skip(action, "the faults ended before that output or write");
            }
        });
        clients.stopProbing();
        context.network().heal();
        context.backup().heal();
        machines.stream().filter(clients::hasRemoved).forEach(Machine::switchOff);
        machines.forEach(Machine::heal);
    }
}
