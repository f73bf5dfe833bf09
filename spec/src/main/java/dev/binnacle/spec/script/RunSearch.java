package dev.binnacle.spec.script;

import dev.binnacle.spec.observed.MemberStep;
import dev.binnacle.spec.observed.RareSituations;
import dev.binnacle.spec.observed.RunCounts;
import dev.binnacle.spec.script.Trial.Move;
import dev.binnacle.spec.trace.ForbiddenStep;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks for short runs in which a Raft is unsafe or stuck. It plays the shipped scripts, and then random runs. A step
 * that the model forbids is far more common than its harm, so further runs vary those that have such a step. A
 * deterministic Raft always gives the same result, unless a shrinking reaches its time limit.
 */
public final class RunSearch {
    public static final int STEPS_PER_RUN = 200;

    private static final int RUN_COUNT = 6_000;
    private static final int RUNS_PER_MODEL_CHECK = 5;
    private static final int RUNS_PER_REPORT = 1_000;
    private static final int FINDING_COUNT_MAX = 20;
    private static final int SEEDS_PER_PAUSED_LEADER = 5;
    private static final int SEEDS_PER_LARGE_CLUSTER = 20;
    private static final int RUNS_PER_DETOUR = 3;
    private static final int DETOUR_COUNT_MAX = 12;

    /** @param followed another thread owns the trial until this is complete */
    private record Played(long seed, Trial trial, CompletableFuture<?> followed) {}

    private final DrivenRaft raft;
    private final Consumer<String> progress;
    private final Map<String, Finding> findings = new LinkedHashMap<>();
    private final RunCounts counts = new RunCounts();
    private final RareSituations situations = new RareSituations();
    private final Repeatability repeatability = new Repeatability();
    private final ShrinkTimer timer;
    private @Nullable Played played;
    private long wastefulCount;
    private long firstWastefulSeed;
    private long walkCount;
    private long randomVariationCount;
    private long plannedVariationCount;

    /** A search without a limit on the time of shrinking. */
    public RunSearch(DrivenRaft raft, Consumer<String> progress) {
        this(raft, progress, () -> 0);
    }

    public RunSearch(DrivenRaft raft, Consumer<String> progress, LongSupplier clockMs) {
        this.timer = new ShrinkTimer(clockMs, progress);
        this.raft = raft;
        this.progress = progress;
    }

    /** Returns a run of the core that violates a property, or else one with a step that the model forbids. */
    public static Optional<ScriptRun> find(Consumer<String> progress) {
        progress.accept("looking for a short run of the core that fails, among " + extent() + " ...");
        return find(RUN_COUNT, progress);
    }

    /** What {@link #find(Consumer)} has tried when it finds nothing. */
    public static String extent() {
        return Script.SHIPPED.size() + " scripts and " + RUN_COUNT + " random runs";
    }

    static Optional<ScriptRun> find(int runCount, Consumer<String> progress) {
        var search = new RunSearch(DrivenRaft.CORE, progress);
        search.playShippedScripts();
        for (int run = 1; run <= runCount && search.findings().stream().allMatch(Finding::wantsViolation); run++) {
            boolean isFollowed = run % RUNS_PER_MODEL_CHECK == 0;
            search.judge(search.walk(run, isFollowed), isFollowed);
            search.varyFindings(run, false);
            if (run % RUNS_PER_REPORT == 0) {
                progress.accept("  " + run + " of " + runCount + " runs");
            }
        }
        return search.findings().stream().findFirst().map(Finding::shortestRun);
    }

    /** Their expectations are about Binnacle's core, and do not count here. */
    public void playShippedScripts() {
        for (String name : Script.SHIPPED) {
            Script script = Script.shipped(name);
            if (raft.allows(script.settings().voterCount())) {
                judge(ScriptRun.of(raft, script).trial(), true);
            }
        }
    }

    /**
     * Plays the random run of this seed. The model follows it on another thread while the next one plays, so it is
     * judged only in the next call, or in {@link #finish}.
     */
    public void run(long seed) {
        Trial trial = walkAndRecover(seed, true);
        judgePlayed();
        played = new Played(seed, trial, CompletableFuture.supplyAsync(trial::forbiddenStep));
    }

    /** The run is judged before any further run is played, so a failure of the adapter cannot lose its finding. */
    private void judgePlayed() {
        if (played == null) {
            return;
        }
        long seed = played.seed();
        Trial trial = played.trial();
        played.followed().join();
        played = null;
        walkCount++;
        List<MemberStep> steps = trial.cluster().observedSteps();
        counts.add(steps);
        situations.add(steps);
        if (trial.isWasteful() && wastefulCount++ == 0) {
            firstWastefulSeed = seed;
        }
        judge(trial, true).ifPresent(Finding::countRun);
        judgeProgress(trial).filter(finding -> causeOf(trial).isEmpty()).ifPresent(Finding::countRun);
        repeatability.sample(trial);
        if (walkCount % RUNS_PER_DETOUR == 0) {
            walkAroundExceptions(trial, new SplittableRandom(seed).split());
        }
        followNewLeads(seed);
        varyFindings(seed, true);
    }

    /**
     * After the last run, or after the adapter has failed. A forbidden step that came late gets as many further runs as
     * an early one. The findings are complete even if this throws.
     */
    public void finish() {
        try {
            judgePlayed();
            for (long left = Math.min(walkCount - randomVariationCount, RUN_COUNT); left > 0; left--) {
                varyFindings(-left, true);
            }
            followNewLeads(0);
        } finally {
            List.copyOf(findings.values()).forEach(finding -> finding.shrinkStalls(this::findingOfStall));
        }
    }

    /** The random run of a seed, for its page. */
    public ScriptRun runOf(long seed) {
        return ScriptRun.of(raft, walkAndRecover(seed, false).script());
    }

    /** The worst first. */
    public List<Finding> findings() {
        return findings.values().stream()
                .filter(Finding::isShown)
                .sorted(Comparator.comparing(Finding::verdict))
                .toList();
    }

    public RunCounts counts() {
        return counts;
    }

    public RareSituations situations() {
        return situations;
    }

    /** How many further runs have looked for the harm of a forbidden step. */
    public long variationCount() {
        return randomVariationCount + plannedVariationCount;
    }

    /** How many random runs were judged. */
    public long runCount() {
        return walkCount;
    }

    public Repeatability repeatability() {
        return repeatability;
    }

    /** A sentence on the runs that made progress only amid a flood of messages; empty if there were none. */
    public Optional<String> waste() {
        return wastefulCount == 0
                ? Optional.empty()
                : Optional.of("In " + wastefulCount + " of " + walkCount + " runs, the members made progress after the"
                        + " faults had stopped, but sent hundreds of messages without waiting for a timer. Retries that"
                        + " cause further retries are the usual reason. To see such a run, use --seed "
                        + firstWastefulSeed + " --page FILE.");
    }

    private Trial walk(long seed, boolean isRecorded) {
        var random = new SplittableRandom(seed);
        return new RandomWalk(new Trial(raft, RandomWalk.settings(raft, random), isRecorded), random)
                .walk(STEPS_PER_RUN);
    }

    /** Plain walks seldom get far with snapshots or with many voters, so those have their own share of the seeds. */
    private Trial walkAndRecover(long seed, boolean isRecorded) {
        var random = new SplittableRandom(~seed);
        int place = Math.floorMod(seed, SEEDS_PER_LARGE_CLUSTER);
        int largeCount = place == 4 ? 7 - Math.floorMod(seed / SEEDS_PER_LARGE_CLUSTER, 2) : 0;
        Trial trial = largeCount > 0 || (raft.offers(Step.Verb.COMPACT) && (place % 5 == 2 || place % 5 == 4))
                ? new LaggardWalk(new Trial(raft, LaggardWalk.settings(raft, largeCount, random), isRecorded), random)
                        .walk(STEPS_PER_RUN)
                : walk(seed, isRecorded);
        for (DrivenMember member : trial.cluster().members()) {
            if (member.isLeader() && random.nextInt(4) == 0) { // the messages for this read are the last to be lost
                trial.tryStep(Step.of(Step.Verb.READ, member.number()));
            }
        }
        int voterCount = trial.settings().voterCount();
        List<Integer> members = random.ints(1, voterCount + 1)
                .distinct()
                .limit(voterCount)
                .boxed()
                .toList();
        trial.expecting(knownStalls()).tryStep(Recovery.stepFor(trial.settings(), members));
        if (Math.floorMod(seed, SEEDS_PER_PAUSED_LEADER) == 3) {
            new Leadership(trial, random).pauseLeader();
        }
        return trial;
    }

    private Set<String> knownStalls() {
        return findings.values().stream()
                .flatMap(Finding::knownStalls)
                .filter(symptom -> !raft.accepts(symptom))
                .collect(Collectors.toSet());
    }

    /** An exception ends its run, so a frequent one would hide those that need more steps. */
    private void walkAroundExceptions(Trial first, SplittableRandom random) {
        Trial trial = first;
        for (int count = 0;
                count < DETOUR_COUNT_MAX
                        && trial.violation().filter(Outcomes::isException).isPresent();
                count++) {
            List<Move> moves = trial.moves();
            Step last = moves.getLast().step();
            trial = Trial.replay(raft, trial.settings(), moves.subList(0, moves.size() - 1), false);
            if (last.verb().namesMessage()) {
                trial.tryStep(new Step(Step.Verb.DROP, last.members(), last.words()));
            }
            new RandomWalk(trial, random).walk(STEPS_PER_RUN - moves.size());
            if (!findings.containsKey(trial.outcome())) {
                judge(trial, false);
            }
        }
    }

    /** Returns the finding that the stall of this run belongs to. */
    private Optional<Finding> judgeProgress(Trial trial) {
        if (trial.stall().isEmpty()) {
            return Optional.empty();
        }
        Trial recorded = trial.recorded();
        if (findingOfStall(recorded).wantsStall()) {
            Trial confirmed = recorded.confirmed();
            if (confirmed.stall().isEmpty()) {
                judge(confirmed, false);
                return Optional.empty();
            }
            recorded = confirmed;
        }
        Finding finding = findingOfStall(recorded);
        if (finding.wantsStall()) {
            finding.addStall(recorded);
        }
        return Optional.of(finding);
    }

    private Finding findingOfStall(Trial recorded) {
        Finding.Verdict verdict =
                recorded.stall().orElseThrow().isUndecided() ? Finding.Verdict.UNDECIDED : Finding.Verdict.STUCK;
        return causeOf(recorded).isPresent()
                ? findingOf(recorded)
                : findings.computeIfAbsent(recorded.outcome(), symptom -> new Finding(symptom, verdict, timer));
    }

    /** The forbidden step whose harm the stall of this run is, until shrinking shows that it has no part in it. */
    private Optional<ForbiddenStep> causeOf(Trial recorded) {
        boolean isHarm =
                recorded.stall().filter(stall -> !stall.isUndecided()).isPresent() && !raft.accepts(recorded.outcome());
        return recorded.forbiddenStep().filter(step -> isHarm && !step.isUnmodelled() && !raft.accepts(step.rule()));
    }

    /** Plays the planned variations of each new lead, until its finding has shown harm. */
    private void followNewLeads(long seed) {
        var random = new SplittableRandom(~seed).split();
        for (Finding finding : List.copyOf(findings.values())) {
            for (var lead = finding.takeNewLead(); lead.isPresent(); lead = finding.takeNewLead()) {
                var variations = new Variations(lead.get(), random, knownStalls());
                if (!finding.hasOwnStall()) {
                    seekStall(finding, variations);
                }
                for (Supplier<Trial> run : variations.plannedRuns()) {
                    if (!finding.hasViolation()) {
                        judgePlanned(run.get());
                    }
                }
            }
        }
    }

    /** A stall is the harm of a forbidden step if the same recovery is not stuck without that step. */
    private void seekStall(Finding finding, Variations variations) {
        Trial after = variations.recoveryAfterStep().confirmed();
        judgePlanned(after);
        if (hasStallAfter(finding.rule(), after)) {
            Trial before = variations.recoveryBeforeStep(after);
            if (before.stall().isEmpty() || hasStallAfter(finding.rule(), before)) {
                finding.addOwnStall(after.recorded());
            }
        }
    }

    private boolean hasStallAfter(String rule, Trial trial) {
        return trial.stall().isPresent()
                && causeOf(trial.recorded())
                        .filter(step -> step.rule().equals(rule))
                        .isPresent();
    }

    private void judgePlanned(Trial trial) {
        plannedVariationCount++;
        judge(trial, false);
        judgeProgress(trial);
    }

    /** Plays one random variation if a forbidden step has shown no harm yet, or only in a long run. */
    private void varyFindings(long seed, boolean judgesProgress) {
        List<Trial> leads = findings.values().stream()
                .filter(Finding::wantsViolation)
                .flatMap(finding -> finding.leads().stream())
                .toList();
        if (leads.isEmpty()) {
            return;
        }
        var random = new SplittableRandom(seed).split();
        randomVariationCount++;
        Trial lead = leads.get(random.nextInt(leads.size()));
        var variations = new Variations(lead, random, knownStalls());
        Trial trial = variations.randomRun();
        if (judgesProgress
                && !findingOf(lead).hasViolation()
                && !findingOf(lead).hasStall()) {
            variations.recovered(trial);
        }
        judge(trial, false);
        judgeProgress(trial);
    }

    /** @param isFollowed whether the model is to follow the run even if it violates no property */
    private Optional<Finding> judge(Trial trial, boolean isFollowed) {
        if (trial.violation().isEmpty() && (!isFollowed || trial.forbiddenStep().isEmpty())) {
            return Optional.empty();
        }
        Trial recorded = trial.recorded();
        if (findings.keySet().stream().filter(rule -> !raft.accepts(rule)).count() >= FINDING_COUNT_MAX
                && !findings.containsKey(recorded.rule())
                && (trial.violation().isEmpty() || hasFoundHarm())) {
            return Optional.empty();
        }
        Finding finding = findingOf(recorded);
        if (recorded.forbiddenStep().isPresent() && (trial.violation().isEmpty() || !finding.isShown())) {
            addLeads(finding, recorded);
        }
        if (trial.violation().isPresent() && (finding.addsOutcome(trial) || finding.wantsViolation())) {
            // Shrinking may remove a forbidden step that has no part in the harm.
            Trial small = finding.shrinkViolation(recorded);
            if (findingOf(small).addViolation(small)) {
                progress.accept("  a run of " + trial.moves().size() + " steps fails with " + trial.property()
                        + ", and shrinks to " + small.moves().size());
            }
        }
        return Optional.of(finding);
    }

    private boolean hasFoundHarm() {
        return findings.values().stream().anyMatch(finding -> finding.verdict() == Finding.Verdict.HARM);
    }

    private void addLeads(Finding finding, Trial trial) {
        if (!finding.isShown()) {
            progress.accept("  a run leaves the model: " + finding.rule());
        }
        finding.addLead(trial);
    }

    private Finding findingOf(Trial recorded) {
        boolean isUnmodelled =
                recorded.forbiddenStep().filter(ForbiddenStep::isUnmodelled).isPresent();
        return findings.computeIfAbsent(
                recorded.rule(),
                rule -> new Finding(
                        rule, isUnmodelled ? Finding.Verdict.NOT_MODELLED : Finding.Verdict.RULE_BROKEN, timer));
    }
}
