package dev.binnacle.harness;

import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.LinkFault;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.harness.nemesis.Nemesis;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.harness.nemesis.ScheduledFault;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/** The nemesis of a test. It collects the evidence that each fault has happened. */
final class NodeNemesis extends Nemesis<NodeCluster> {
    private static final long POLL_INTERVAL_MS = 100;

    /** Beyond one for each node, a fault gets so many attempts to cover the roles. */
    private static final int SPARE_ATTEMPTS = 2;

    private static final long OVERLAP_NS_MIN = 1_000_000_000;

    /** What is known about one entry of the schedule so far. */
    private static final class Progress {
        final Schedule.Entry entry;
        Injection injection;
        List<String> eligible = List.of();
        Reaction.Outcome reaction = Reaction.Outcome.NONE_EXPECTED;
        boolean hasHappened;
        boolean hasMissedClients;
        long startNs;
        long endNs;
        long lengthNs; // without its injection and its healing

        Progress(Schedule.Entry entry) {
            this.entry = entry;
            this.injection = entry.planned();
        }
    }

    private final Plan<?> plan;
    private final NodeCluster cluster;
    private final Clients<?> clients;
    private final Recovery recovery;
    private final RunClock clock;
    private final Evidence evidence;
    private final Random random;
    private final ClientLoad load;
    private final Targets targets;
    private final FaultTable table;
    private final IdentityHashMap<ScheduledFault, Progress> progress = new IdentityHashMap<>();
    private final List<Fault> active = new ArrayList<>();
    private final Set<Fault> awaitedInVain = new HashSet<>();
    private final Set<Fault> futile = new HashSet<>(); // a repetition could not mend what they have shown
    private String lastLabel = "";
    private long beginNs;

    NodeNemesis(Plan<?> plan, Clients<?> clients, Recovery recovery, RunClock clock, Evidence evidence) {
        super(new FaultContext<>(clients.cluster(), Optional::empty, new Random(plan.seed)), clock);
        this.plan = plan;
        this.cluster = clients.cluster();
        this.clients = clients;
        this.recovery = recovery;
        this.clock = clock;
        this.evidence = evidence;
        this.random = new Random(new SplittableRandom(plan.seed).nextLong()); // similar seeds would begin alike
        this.load = new ClientLoad(plan, clients);
        this.targets = new Targets(plan, clients, clock, load, random);
        this.table = new FaultTable(clients.activity()::counts);
    }

    /**
     * Returns when all faults are healed, and adds them to the history and the evidence. A fixed list is played as it
     * is: its next step may be what restores service.
     */
    FaultTable run(HistoryFile history) {
        beginNs = clock.nowNs();
        beginSample();
        List<Fault> round = new ArrayList<>(
                plan.faults.stream().filter(fault -> fault.start().isEmpty()).toList());
        Collections.shuffle(round, random);
        if (!plan.replayed.isEmpty()) {
            play(plan.replayed, false);
        } else if (round.size() < plan.faults.size()) {
            play(Schedule.draw(plan.faults, plan.duration, random), false);
            round.forEach(this::coverRoles);
            overlapUntilTheEnd(round);
        } else {
            round.forEach(this::coverRoles);
            overlapUntilTheEnd(round);
            repeatUntilTheEnd(round);
        }
        healingErrors().forEach(evidence::addProblem);
        FaultJudge.judge(
                faultRecords().stream()
                        .flatMap(record -> report(record, history).stream())
                        .toList(),
                evidence);
        return table;
    }

    private void play(List<Schedule.Entry> entries, boolean waits) {
        entries.forEach(entry -> progress.put(entry.scheduled(), new Progress(entry)));
        run(entries.stream().map(Schedule.Entry::scheduled).toList(), waits);
    }

    /** No other fault comes in between, because it could move an unknown leader to a node that has had its turn. */
    private void coverRoles(Fault fault) {
        int attemptsMax = cluster.members().size() + SPARE_ATTEMPTS;
        for (int attempt = 0; attempt < attemptsMax && mayRepeat(fault) && !isCovered(fault); attempt++) {
            play(List.of(Schedule.next(fault, random)), true);
        }
        if (mayRepeat(fault) && !isCovered(fault)) {
            evidence.addProblem("'" + fault + "' has not met each role in " + attemptsMax
                    + " attempts; name its targets, such as leader or n1");
        }
        if (mayRepeat(fault) && hasOutwaitedAFailover(fault)) {
            play(List.of(Schedule.next(fault.brieflyAtTheLeader(), random)), true);
        }
    }

    /** Then it has not tried a leader that is back before the others notice, as under a supervisor. */
    private boolean hasOutwaitedAFailover(Fault fault) {
        return fault.kind().endsNodes()
                && fault.length().isEmpty()
                && progress.values().stream()
                        .map(each -> each.injection)
                        .anyMatch(each ->
                                each.fault().equals(fault) && each.targets().equals(List.of(each.leader())));
    }

    private boolean isCovered(Fault fault) {
        return progress.values().stream().anyMatch(each -> each.entry.fault().equals(fault) && each.startNs > 0)
                && (!fault.leavesChoice() || targets.coverageOf(fault).isComplete());
    }

    private boolean mayRepeat(Fault fault) {
        return !futile.contains(fault) && !recovery.hasFailed() && clients.mayWaitUntil(Long.MAX_VALUE);
    }

    /** Each fault overlaps with the next one of a shuffled round. The first round is always complete. */
    private void overlapUntilTheEnd(List<Fault> faults) {
        List<Fault> round = new ArrayList<>(faults.stream()
                .filter(Fault::mayOverlap)
                .filter(this::mayRepeat)
                .toList());
        if (!plan.overlapsFaults || round.isEmpty() || !recovery.awaitNodes(lastLabel)) {
            return;
        }
        boolean hasOverlapped = false;
        for (int count = 0; count < round.size() || (hasOverlapped && hasTimeLeft()); count++) {
            if (count % round.size() == 0) {
                Collections.shuffle(round, random);
            }
            Fault first = round.get(count % round.size());
            if (!mayRepeat(first)) {
                return;
            }
            hasOverlapped |= overlap(first, round.get((count + 1) % round.size()));
        }
        if (!hasOverlapped) {
            evidence.addProblem("no two faults are shown to have overlapped; give them targets that leave a choice,"
                    + " such as one, or different nodes");
        }
    }

    /** Returns whether both have happened. A system needs as long to react to both as it has needed for either. */
    private boolean overlap(Fault first, Fault second) {
        List<Injection> pair;
        try {
            pair = targets.choosePair(first, second);
        } catch (IOException e) {
            evidence.addProblem("'" + first + "' and '" + second + "' could not overlap: " + e.getMessage());
            futile.add(first);
            return false;
        }
        if (pair.getLast().targets().isEmpty()) {
            return false;
        }
        long lengthNs = progress.values().stream()
                .filter(each ->
                        each.entry.fault().equals(first) || each.entry.fault().equals(second))
                .mapToLong(each -> each.lengthNs)
                .reduce(OVERLAP_NS_MIN, Math::max);
        List<Schedule.Entry> entries =
                Schedule.overlap(pair.getFirst(), pair.getLast(), Duration.ofNanos(lengthNs), random);
        play(entries, true);
        return entries.stream().allMatch(entry -> progressOf(entry.scheduled()).hasHappened);
    }

    private void repeatUntilTheEnd(List<Fault> round) {
        while (round.stream().anyMatch(this::mayRepeat) && hasTimeLeft()) {
            Collections.shuffle(round, random);
            for (Fault fault : round) {
                if (mayRepeat(fault) && hasTimeLeft()) {
                    play(List.of(Schedule.next(fault, random)), true);
                }
            }
        }
    }

    /** Waits for the system do not count, until they would double the length of the test. */
    private boolean hasTimeLeft() {
        long plannedNs = progress.keySet().stream()
                .mapToLong(scheduled -> scheduled.atNs() + scheduled.durationNs())
                .sum();
        return plannedNs < plan.duration.toNanos() && !isOverdue();
    }

    private boolean isOverdue() {
        return clock.nowNs() - beginNs > 2 * plan.duration.toNanos();
    }

    private void beginSample() {
        try {
            load.beginSample();
        } catch (IOException e) {
            evidence.addProblem("the requests of the clients cannot be counted: " + e.getMessage(), e);
        }
    }

    private Progress progressOf(ScheduledFault scheduled) {
        return Objects.requireNonNull(progress.get(scheduled));
    }

    /** A fault without a time waits for the nodes, also beside faults that have one. */
    @Override
    protected boolean isSuperfluous(ScheduledFault scheduled) {
        Schedule.Entry entry = progressOf(scheduled).entry;
        if (entry.fault().start().isPresent() || entry.occasion() == Schedule.Occasion.OVERLAP) {
            return false;
        }
        if (entry.occasion() == Schedule.Occasion.REPLAY) { // its time includes such a wait
            return !lastLabel.isEmpty() && active.isEmpty() && !awaitService();
        }
        boolean mayHoldNodes =
                active.stream().anyMatch(fault -> !fault.affectsClients() && fault.kind() != Fault.Kind.DELAY);
        boolean hasWaited = lastLabel.isEmpty()
                || plan.faults.stream().allMatch(fault -> fault.start().isEmpty());
        return (entry.occasion() == Schedule.Occasion.REPETITION && isOverdue())
                || !(hasWaited || mayHoldNodes || withScheduleHeld(() -> recovery.awaitNodes(lastLabel)));
    }

    @Override
    protected InjectableFault<NodeCluster> prepare(ScheduledFault scheduled) throws IOException {
        Progress due = progressOf(scheduled);
        Fault fault = due.entry.fault();
        Targets.Choice choice;
        try {
            choice = switch (due.entry.occasion()) {
                case FIRST, REPETITION -> targets.choose(fault);
                case OVERLAP -> new Targets.Choice(due.injection, List.of());
                case REPLAY -> targets.transfer(due.injection, active.isEmpty());
            };
            for (String target : choice.injection().targets()) {
                cluster.prepareFaultOfNode(fault.kind(), target);
            }
            if (fault.affectsLinks()) {
                cluster.prepareFaultOfLinks();
            }
        } catch (IOException e) {
            futile.add(fault);
            throw e;
        } finally {
            holdScheduleAt(scheduled.atNs());
        }
        if (fault.affectsLinks() || fault.affectsClients()) {
            cluster.beginWatchingTraffic(fault);
        }
        due.injection = choice.injection();
        due.eligible = choice.eligible();
        due.startNs = mark();
        clients.activity().endCalm();
        return fault.on(due.injection.targets());
    }

    private long mark() {
        long nowNs = clock.nowNs();
        table.mark(nowNs);
        return nowNs;
    }

    /** A slow start or stop must not shorten the faults that follow it. */
    @Override
    protected void afterInjection(ScheduledFault scheduled, InjectableFault<NodeCluster> fault, long injectedNs) {
        Progress begun = progressOf(scheduled);
        if (begun.injection.kind().endsNodes()) {
            cluster.refreshRelays();
        }
        begun.injection = begun.injection.begunAt(clock.nowNs());
        if (scheduled.durationNs() == 0) {
            end(begun);
        } else {
            active.add(begun.entry.fault());
            clients.countActiveFault(1);
        }
        if (!begun.entry.fault().affectsClients()) {
            targets.coverageOf(begun.entry.fault()).add(begun.injection, begun.eligible);
        }
        holdScheduleAt(scheduled.atNs());
    }

    private void end(Progress ended) {
        ended.endNs = mark();
        lastLabel = "'" + ended.injection.label() + "'";
    }

    @Override
    protected Verification beforeHealing(
            ScheduledFault scheduled, InjectableFault<NodeCluster> fault, Verification injected) {
        Progress ending = progressOf(scheduled);
        Injection injection = ending.injection;
        if (injection.fault().length().isEmpty() && injected.isVerified()) {
            ending.reaction = withScheduleHeld(() -> awaitReaction(injection, fault));
        }
        Verification effect = effectOf(fault)
                .map(met -> injected.and(explained(met, injection)))
                .orElse(injected);
        Optional<String> doubt = doubtAbout(injection, fault);
        ending.hasMissedClients = injection.fault().affectsClients() && doubt.isEmpty() && !effect.isVerified();
        Verification happened =
                doubt.map(text -> effect.and(Verification.of(false, text))).orElse(effect);
        if (injection.fault().affectsClients() && happened.isVerified()) {
            targets.coverageOf(injection.fault()).add(injection, ending.eligible);
        }
        boolean mayFindClients = ending.hasMissedClients && load.hasSeenClients();
        if ((!happened.isVerified() && !mayFindClients) || ending.reaction.finding() == Reaction.Finding.NO_FAILOVER) {
            futile.add(injection.fault());
        }
        if (injection.kind().endsNodes()) {
            clients.ledger().protectAfterRestart(clock.nowNs());
        }
        ending.hasHappened = happened.isVerified();
        ending.lengthNs = clock.nowNs() - injection.beginNs();
        return happened;
    }

    /**
     * A fault waits for a reaction that it does not need only once. A partial partition always does, because the calls
     * do not show whether the system has still to notice it.
     */
    private Reaction.Outcome awaitReaction(Injection injection, InjectableFault<NodeCluster> fault) {
        long endNs = injection.beginNs() + plan.reactionTimeout.toNanos();
        while (!effectOf(fault).map(Verification::isVerified).orElse(true)) {
            if (!clients.mayWaitUntil(endNs)) {
                return Reaction.Outcome.NONE_EXPECTED;
            }
            clock.waitMs(5 * POLL_INTERVAL_MS);
        }
        Reaction.Outcome outcome = new Reaction(plan, cluster, clients, clock, injection)
                .await(!awaitedInVain.contains(injection.fault()) || injection.kind() == Fault.Kind.PARTIAL_PARTITION);
        if (clock.nowNs() >= endNs) {
            awaitedInVain.add(injection.fault());
        }
        return outcome;
    }

    private Verification explained(Verification effect, Injection injection) {
        if (injection.fault().affectsNodes()) {
            return effect;
        }
        if (injection.fault().affectsLinks()) {
            return effect.isVerified()
                    ? effect
                    : Verification.of(false, effect.evidence() + ", so " + cluster.explainSilentLinks());
        }
        try {
            return load.hasSeenClientsAt(injection.targets()) && effect.isVerified()
                    ? effect
                    : Verification.of(
                            false,
                            effect.evidence()
                                    + ", and the calls do not go through it; choose a target that has clients,"
                                    + " connect to the address of the node that connect gets, and let a node that"
                                    + " announces its address announce that of node.forClients()");
        } catch (IOException e) {
            return Verification.of(false, "check failed: " + e.getMessage());
        }
    }

    private Optional<String> doubtAbout(Injection injection, InjectableFault<NodeCluster> fault) {
        if (fault instanceof LinkFault<NodeCluster> links) {
            return cluster.findBypass(injection.fault(), links.links());
        }
        return injection.fault().affectsClients()
                ? cluster.findBypass(injection.fault(), Set.of()).or(() -> doubtAboutAbsence(injection))
                : doubtAboutAbsence(injection);
    }

    /** Clients may turn to another node by themselves. Otherwise they must miss a node that is gone. */
    private Optional<String> doubtAboutAbsence(Injection injection) {
        boolean hitsAll = injection.targets().size() == cluster.members().size();
        List<String> undisturbed = injection.targets().stream()
                .filter(node -> clients.activity().isUndisturbed(node, injection.beginNs()))
                .toList();
        if (injection.kind().hidesNodes() && hitsAll && undisturbed.equals(injection.targets())) {
            return Optional.of("the clients were served as before, so they use a server that the fault does not reach");
        }
        return undisturbed.stream()
                .filter(node -> injection.kind().endsNodes())
                .flatMap(node -> cluster.doubtAboutEnd(cluster.node(node)).stream()
                        .map(doubt -> "the clients of " + node + " were served as before, and " + doubt))
                .findFirst();
    }

    @Override
    protected void afterHealing(ScheduledFault scheduled, FaultRecord.AffectedTargets affected, boolean isHealed) {
        end(progressOf(scheduled));
        active.remove(progressOf(scheduled).entry.fault());
        beginSample();
        clients.countActiveFault(-1);
        holdScheduleAt(scheduled.atNs() + scheduled.durationNs());
    }

    @Override
    protected String nameOf(ScheduledFault scheduled) {
        return progressOf(scheduled).entry.fault().name();
    }

    @Override
    protected boolean awaitService() {
        boolean isServing = recovery.awaitService(lastLabel);
        if (isServing) {
            clients.activity().beginCalm();
            beginSample();
        }
        return isServing;
    }

    private Optional<FaultJudge.Trial> report(FaultRecord record, HistoryFile history) {
        Progress done = progressOf(record.scheduled());
        // One fault can rightly keep another from its effect, and each has come alone before.
        boolean isExcused = done.entry.occasion() == Schedule.Occasion.OVERLAP && !done.hasHappened;
        if (!record.isInjected()) {
            if (!isExcused) {
                evidence.addProblem("'" + done.entry.fault() + "' could not be injected: " + record.skipReason());
            }
            return Optional.empty();
        }
        Verification happened = Objects.requireNonNull(record.verifications().injected());
        history.addFault(done.injection.label(), record.injectedNs(), record.healedNs());
        table.add(new FaultTable.Row(
                done.injection,
                done.startNs,
                done.endNs,
                done.reaction.text().isEmpty() ? happened : happened.and(Verification.verified(done.reaction.text()))));
        if (isExcused) {
            return Optional.empty();
        }
        evidence.addToFaultFile(FaultFile.lineOf(done.injection, done.startNs - beginNs, done.lengthNs));
        return Optional.of(new FaultJudge.Trial(
                done.injection,
                happened,
                done.hasMissedClients,
                record.verifications().healed(),
                done.reaction.finding()));
    }
}
