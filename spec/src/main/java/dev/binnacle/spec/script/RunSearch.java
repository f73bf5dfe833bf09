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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks for short runs in which a Raft is unsafe or stuck. It plays the shipped scripts, and then random runs. A step
 * that the model forbids is far more common than its harm, so further runs vary those that have such a step. The
 * same code always gives the same result.
 */
public final class RunSearch {
    public static final int STEPS_PER_RUN = 200;

    private static final int RUN_COUNT = 6_000;
    private static final int RUNS_PER_MODEL_CHECK = 5;
    private static final int RUNS_PER_REPORT = 1_000;
    private static final int RUNS_PER_REPETITION = 50;
    private static final int FINDING_COUNT_MAX = 20;
    private static final int POSTPONED_COUNT_MAX = 4;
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
    private @Nullable Played played;
    private long walkCount;
    private long variationCount;

    public RunSearch(DrivenRaft raft, Consumer<String> progress) {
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
            search.judge(search.walk(run, run % RUNS_PER_MODEL_CHECK == 0));
            search.varyFindings(run);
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
                judge(ScriptRun.of(raft, script).trial());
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

    /** Plays one more run if a forbidden step has shown no harm yet. */
    private void judgePlayed() {
        if (played == null) {
            return;
        }
        long seed = played.seed();
        Trial trial = played.trial();
        played.followed().join();
        played = null;
        if (walkCount++ % RUNS_PER_REPETITION == 0) {
            trial.repeated();
        }
        List<MemberStep> steps = trial.cluster().observedSteps();
        counts.add(steps);
        situations.add(steps);
        judge(trial).ifPresent(Finding::countRun);
        judgeProgress(trial);
        if (walkCount % RUNS_PER_DETOUR == 0) {
            walkAroundExceptions(trial, new SplittableRandom(seed).split());
        }
        varyFindings(seed);
    }

    /** After the last run. A forbidden step that came late gets as many further runs as an early one. */
    public void finish() {
        judgePlayed();
        for (long left = Math.min(walkCount - variationCount, RUN_COUNT); left > 0; left--) {
            varyFindings(-left);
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
        return variationCount;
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
        Set<String> knownStalls = findings.values().stream()
                .filter(finding -> !finding.wantsStall() && !raft.accepts(finding.rule()))
                .map(Finding::rule)
                .collect(Collectors.toSet());
        trial.expecting(knownStalls).tryStep(Recovery.stepFor(trial.settings(), members));
        return trial;
    }

    /** An exception ends its run, so a frequent one would hide those that need more steps. */
    private void walkAroundExceptions(Trial first, SplittableRandom random) {
        Trial trial = first;
        for (int count = 0;
                count < DETOUR_COUNT_MAX
                        && trial.violation().filter(Outcomes::isException).isPresent();
                count++) {
            List<Move> moves = trial.moves();
            Step last = moves.get(moves.size() - 1).step();
            trial = Trial.replay(raft, trial.settings(), moves.subList(0, moves.size() - 1), false);
            if (last.verb().namesMessage()) {
                trial.tryStep(new Step(Step.Verb.DROP, last.members(), last.words()));
            }
            new RandomWalk(trial, random).walk(STEPS_PER_RUN - moves.size());
            if (!findings.containsKey(trial.outcome())) {
                judge(trial);
            }
        }
    }

    /** After a forbidden step, a stall is most likely its result, and not a further finding. */
    private void judgeProgress(Trial trial) {
        Stall stall = trial.stall().orElse(null);
        if (stall != null
                && trial.forbiddenStep()
                        .filter(step -> !step.isUnmodelled() && !raft.accepts(step.rule()))
                        .isEmpty()) {
            Finding finding = findings.computeIfAbsent(
                    trial.outcome(),
                    symptom -> new Finding(
                            symptom, stall.isUndecided() ? Finding.Verdict.UNDECIDED : Finding.Verdict.STUCK));
            finding.countRun();
            finding.addStall(trial);
        }
    }

    private void varyFindings(long seed) {
        List<Trial> leads = findings.values().stream()
                .filter(Finding::wantsViolation)
                .flatMap(finding -> finding.leads().stream())
                .toList();
        if (!leads.isEmpty()) {
            var random = new SplittableRandom(seed).split();
            variationCount++;
            judge(vary(leads.get(random.nextInt(leads.size())), random));
        }
    }

    /** Harm may follow the forbidden step, or may need something to happen among the other members before it. */
    private Trial vary(Trial lead, SplittableRandom random) {
        List<Move> moves = lead.moves();
        int cut = Math.max(0, moves.size() - (random.nextBoolean() ? 0 : 1 + random.nextInt(POSTPONED_COUNT_MAX)));
        Trial trial = Trial.replay(raft, lead.settings(), moves.subList(0, cut), false);
        List<Move> postponed = moves.subList(cut, moves.size());
        if (!postponed.isEmpty()) {
            new RandomWalk(trial, random).walkWithout(postponed, STEPS_PER_RUN / 5);
            postponed.forEach(trial::tryAgain);
        }
        return new RandomWalk(trial, random).walk(STEPS_PER_RUN / 2);
    }

    private Optional<Finding> judge(Trial trial) {
        boolean isRecorded = trial.cluster().recorder().isOn();
        if (trial.violation().isEmpty() && (!isRecorded || trial.forbiddenStep().isEmpty())) {
            return Optional.empty();
        }
        Trial recorded = isRecorded ? trial : trial.repeated();
        if (findings.size() >= FINDING_COUNT_MAX
                && !findings.containsKey(recorded.rule())
                && (trial.violation().isEmpty() || hasFoundHarm())) {
            return Optional.empty();
        }
        Finding finding = findingOf(recorded);
        if (recorded.forbiddenStep().isPresent() && (trial.violation().isEmpty() || !finding.isShown())) {
            addLeads(finding, recorded);
        }
        if (trial.violation().isPresent() && (finding.addsException(trial) || finding.wantsViolation())) {
            finding.countViolation();
            // Shrinking may remove a forbidden step that has no part in the harm.
            Trial small = ScriptShrinker.shrink(recorded.repeated()).repeated();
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
                rule -> new Finding(rule, isUnmodelled ? Finding.Verdict.NOT_MODELLED : Finding.Verdict.RULE_BROKEN));
    }
}
