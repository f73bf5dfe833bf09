package dev.binnacle.simulation.story;

import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.simulation.machine.OperatedMachine;
import dev.binnacle.simulation.machine.OperatedMachine.Volumes;
import dev.binnacle.simulation.story.Story.Step;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** What the operator of a story does to members, volumes and flags, and which keys must stay after that. */
final class StoryProcedures {
    private final StoryCluster cluster;
    private final StoryJudge judge;
    private final List<List<Volumes>> moments = new ArrayList<>();

    /** Gives a machine the last {@code --initial-restore}. It is in the configuration, so new machines get it too. */
    private Consumer<OperatedMachine> restoreFlag = machine -> {};

    /** The keys of the last named survivor that no client knows to be written. They stay only with that survivor. */
    private List<String> tailOfSurvivor = List.of();

    private boolean mayFoundAnew;

    StoryProcedures(StoryCluster cluster) {
        this.cluster = cluster;
        this.judge = cluster.judge;
    }

    /** How the cluster came to be makes no difference from now on. */
    void endOrigin() {
        moments.clear();
        cluster.machines.forEach(OperatedMachine::forgetRestore);
    }

    // ---- members

    /**
     * With the state auto, all members get the new list, as in the chart. Otherwise only the new one, as in kubeadm.
     */
    void grow(boolean joinsExisting) {
        boolean isAuto = cluster.machine(1).isAuto();
        OperatedMachine added = cluster.addMachine(isAuto && !joinsExisting ? "auto" : "existing");
        restoreFlag.accept(added);
        cluster.listMembersIn(isAuto ? cluster.members() : List.of(added));
        add(added, cluster.members().get(0));
    }

    void remove(OperatedMachine machine) {
        cluster.removed.add(machine);
        var removal = MemberRemoveRequest.newBuilder().setID(machine.memberId()).build();
        cluster.members().get(0).call(ClusterGrpc.getMemberRemoveMethod(), removal, response -> {});
        cluster.pass(2_000);
    }

    void unlist(OperatedMachine machine) {
        cluster.retire(machine);
        cluster.listMembersIn(cluster.members());
    }

    /** The flags that kubeadm writes at an upgrade have no state either. */
    void list(OperatedMachine machine, boolean isAlone) {
        machine.setList(isAlone ? List.of(machine) : cluster.members());
        machine.setState(machine.isAuto() ? "auto" : "new");
    }

    void replace(OperatedMachine machine) {
        remove(machine);
        wipe(machine);
        addAgain(machine, cluster.members().get(0));
    }

    /** The empty machine gets the flags that {@code etcdctl member add} prints, but the state auto stays. */
    void addAgain(OperatedMachine machine, OperatedMachine via) {
        cluster.removed.remove(machine);
        machine.setState(machine.isAuto() ? "auto" : "existing");
        add(machine, via);
        via.call(
                ClusterGrpc.getMemberListMethod(),
                MemberListRequest.getDefaultInstance(),
                response -> machine.setList(cluster.machines.stream()
                        .filter(each -> response.getMembersList().stream()
                                .anyMatch(member -> member.getPeerURLsList().contains(each.peerUrl())))
                        .toList()));
        cluster.pass(300);
    }

    private void add(OperatedMachine added, OperatedMachine via) {
        var addition =
                MemberAddRequest.newBuilder().addPeerURLs(added.peerUrl()).build();
        via.call(ClusterGrpc.getMemberAddMethod(), addition, response -> {});
        cluster.pass(300);
    }

    // ---- volumes

    void takeSnapshots() {
        moments.add(cluster.machines.stream().map(OperatedMachine::takeSnapshot).toList());
    }

    static int positionOf(char moment, int momentCount) {
        return Character.isDigit(moment) ? moment - '0' : momentCount - 1 - ('z' - moment);
    }

    private Volumes snapshotOf(OperatedMachine machine, char moment) {
        return moments.get(positionOf(moment, moments.size())).get(machine.number() - 1);
    }

    void goBack(List<String> choices) {
        for (OperatedMachine machine : cluster.machines) {
            String choice = choices.get(machine.number() - 1);
            machine.allowHealing();
            if (!choice.equals("--")) {
                cluster.stop(machine);
                machine.goBack(snapshotOf(machine, choice.charAt(0)), snapshotOf(machine, choice.charAt(1)));
            }
        }
        judge.onRestore(keysOfAtLeast(cluster.machines.size() / 2 + 1));
        if (!cluster.running().isEmpty()) {
            judge.ignoreReadsUntilNextWrite();
        }
    }

    /** The keys that had to stay so far, and that so many members still have. */
    List<String> keysOfAtLeast(int memberCount) {
        List<Set<String>> held = cluster.machines.stream()
                .filter(OperatedMachine::hasWholeData)
                .<Set<String>>map(machine -> new HashSet<>(machine.keys()))
                .toList();
        return judge.acknowledgedKeys().stream()
                .filter(key -> held.stream().filter(keys -> keys.contains(key)).count() >= memberCount)
                .toList();
    }

    /** The keys that had to stay so far, and that every member with data has. */
    List<String> commonKeys() {
        return keysOfAtLeast((int) Math.max(
                1,
                cluster.machines.stream().filter(OperatedMachine::hasWholeData).count()));
    }

    /** A member that lags behind the one without marks may have to heal too. */
    void loseMarks(OperatedMachine machine) {
        cluster.stop(machine);
        machine.loseMarks();
        cluster.machines.forEach(OperatedMachine::allowHealing);
    }

    /** A majority of empty members without the state auto may begin a new cluster. */
    void empty(List<OperatedMachine> machines) {
        machines.forEach(this::wipe);
        if (2 * machines.size() > cluster.members().size()) {
            boolean hasSurvivor = machines.size() < cluster.members().size();
            judge.onRestore(hasSurvivor && machines.get(0).isAuto() ? commonKeys() : List.of());
        }
    }

    void wipe(OperatedMachine machine) {
        cluster.stop(machine);
        machine.empty();
        machine.setFlag("force-new-cluster", false);
        judge.onWipe(machine);
    }

    // ---- restores

    void restore(Step step) {
        String choices = step.word(0);
        Volumes backup = snapshotOf(cluster.machine(1), '0');
        for (OperatedMachine machine : cluster.machines) {
            char choice = choices.charAt(machine.number() - 1);
            if (choice == '-') {
                continue;
            }
            wipe(machine);
            if (!step.has("keeping-flags")) {
                machine.setList(cluster.machines);
            }
            switch (choice) {
                case 'r' -> machine.restore(backup, cluster.machines, step.has("for-clients"));
                case 'o' -> machine.restore(backup, List.of(machine), true);
                case 'd' -> machine.restoreWithoutFlags(backup);
                case 'u' -> machine.restoreWithEtcdutl(backup, cluster.machines, step.has("for-clients"));
                default -> {}
            }
        }
        cluster.removed.clear();
        // Whichever cluster serves has the keys of the backup, unless empty members found one of their own.
        // They may have done so after the last restore, if a fault has kept one of them from healing before.
        // With the state auto, that needs an operator who has emptied the last copy of the data.
        long emptyCount = cluster.machines.stream()
                .filter(machine -> !machine.hasWholeData()
                        || (mayFoundAnew && Collections.disjoint(machine.keys(), backup.keys())))
                .count();
        mayFoundAnew = cluster.machine(1).isAuto() ? emptyCount == choices.length() : 2 * emptyCount > choices.length();
        Set<String> kept = new TreeSet<>(mayFoundAnew ? List.of() : backup.keys());
        kept.addAll(step.has("for-good") ? List.of() : keysOfAtLeast(choices.length() / 2 + 1));
        judge.onRestore(kept);
        if (step.has("for-clients") && !choices.contains("-") && !mayFoundAnew) {
            judge.requireNewNumbers();
        }
    }

    void restoreByFlag() {
        Volumes backup = snapshotOf(cluster.machine(1), '0');
        cluster.members().forEach(this::wipe);
        setRestoreFlag(machine -> machine.setInitialRestore(backup));
        judge.onRestore(backup.keys());
        judge.requireNewNumbers();
    }

    /**
     * The rescued cluster must have all keys that the survivor has when it is named. If the cluster runs, the writes
     * that it acknowledges after the order must stay too, unless the survivor has a write that the other members lack.
     * A crash of another member also ends that promise, because the member then waits for the rescue, and the majority
     * may be gone before the survivor has caught up.
     */
    void rescue(OperatedMachine survivor) {
        cluster.pass(1_500); // an order names a whole second, and comes after the event
        Instant decidedAt = survivor.now().truncatedTo(ChronoUnit.SECONDS);
        List<String> named = cluster.running().contains(survivor) ? List.of() : survivor.keys();
        boolean isServing = !cluster.running().isEmpty();
        List<String> earlier = judge.acknowledgedKeys();
        tailOfSurvivor = named.stream().filter(key -> !earlier.contains(key)).toList();
        cluster.crashed.clear();
        var order = new OperatedMachine.Rescue(survivor, cluster.members(), decidedAt, () -> {
            if (isServing) {
                onRescueOfServingCluster(survivor, named, earlier);
            }
        });
        setRestoreFlag(machine -> machine.setRescue(order));
        if (!isServing) {
            judge.onRestore(named);
            judge.requireNewNumbers();
        }
    }

    private void onRescueOfServingCluster(OperatedMachine survivor, List<String> named, List<String> earlier) {
        Set<String> onlyOfSurvivor = new TreeSet<>(survivor.keys());
        cluster.members().stream()
                .filter(other -> other != survivor)
                .forEach(other -> other.keys().forEach(onlyOfSurvivor::remove));
        Set<String> kept = new TreeSet<>(onlyOfSurvivor.isEmpty() ? judge.acknowledgedKeys() : survivor.keys());
        if (cluster.crashed.stream().anyMatch(other -> other != survivor)) {
            Set<String> received = new HashSet<>(survivor.keys());
            kept.removeIf(key -> !earlier.contains(key) && !received.contains(key));
        }
        kept.addAll(named);
        judge.onRestore(kept);
        judge.requireNewNumbers();
    }

    private void setRestoreFlag(Consumer<OperatedMachine> flag) {
        restoreFlag = flag;
        cluster.members().forEach(machine -> machine.setState("auto"));
        cluster.listMembersIn(cluster.members());
        showRestoreFlag(true);
    }

    /** Takes effect at the next start of each member. */
    void showRestoreFlag(boolean isSet) {
        cluster.members().forEach(isSet ? restoreFlag : OperatedMachine::clearInitialRestore);
    }

    void force(OperatedMachine machine) {
        cluster.stop(machine);
        machine.setFlag("force-new-cluster", true);
    }

    void isolate(OperatedMachine survivor) {
        force(survivor);
        cluster.members().stream().filter(other -> other != survivor).forEach(cluster::retire);
        judge.onRestore(survivor.keys());
    }

    /**
     * Faults can keep a write from the survivor, or its peers from an emptied member until a client has written to it.
     * The story goes on after the operator has done what the members then say.
     */
    void followRemedies() {
        List<OperatedMachine> running = cluster.running();
        if (running.stream()
                .anyMatch(machine -> Cause.of(machine.hindrance()).equals(Optional.of(Cause.OUTDATED_SURVIVOR)))) {
            rescueNamed(running);
        }
        running.stream()
                .filter(machine -> judge.isIgnored(machine) && running.size() > 1)
                .filter(StoryProcedures::asksForWipe)
                .forEach(this::wipe);
        cluster.runOnly(running);
    }

    private static boolean asksForWipe(OperatedMachine machine) {
        return !machine.acceptsCalls() && Cause.of(machine.hindrance()).equals(Optional.of(Cause.OWN_CLUSTER));
    }

    // ---- the remedies if no member serves

    /** The survivor is the member that the others name, and must have all keys that had to stay. */
    void rescueNamed(List<OperatedMachine> waiting) {
        OperatedMachine named = waiting.stream()
                .filter(machine -> waiting.stream()
                        .anyMatch(other -> other.hindrance().contains("Name m" + machine.number() + " as")))
                .findFirst()
                .orElseThrow();
        cluster.runOnly(List.of());
        List<String> acknowledged = new ArrayList<>(judge.acknowledgedKeys());
        acknowledged.removeAll(tailOfSurvivor);
        rescue(named);
        judge.keepAlso(acknowledged);
    }

    void restoreAll() {
        cluster.runOnly(List.of());
        restore(new Step(Story.Verb.RESTORE, List.of("r".repeat(cluster.machines.size()), "for-clients")));
    }

    /** The survivor is a member with the newest write, and must have all keys that had to stay. */
    void rescueNewest() {
        cluster.runOnly(List.of());
        cluster.removed.clear();
        List<String> acknowledged = judge.acknowledgedKeys();
        List<OperatedMachine> intact =
                cluster.members().stream().filter(OperatedMachine::hasWholeData).toList();
        if (intact.isEmpty()) {
            restoreAll();
            return;
        }
        cluster.members().stream().filter(machine -> !intact.contains(machine)).forEach(this::wipe);
        OperatedMachine survivor = Collections.max(
                intact,
                Comparator.comparing((OperatedMachine machine) -> machine.keys().containsAll(acknowledged))
                        .thenComparingInt(machine -> machine.keys().size()));
        rescue(survivor);
        judge.keepAlso(acknowledged);
    }
}
