package dev.binnacle.spec.script;

import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a short run in which the core of the class path is unsafe. It plays the shipped scripts, and then random
 * runs. A step that the model forbids is far more common than the harm that it does, so once a run has such a step,
 * half of the further runs continue from there. The same code always gives the same result.
 */
public final class RunSearch {
    private static final int RUN_COUNT = 6_000;
    private static final int STEPS_PER_RUN = 200;
    private static final int RUNS_PER_MODEL_CHECK = 20;
    private static final int RUNS_PER_REPORT = 1_000;

    /** Shrinking finds only a local minimum, so a few more violations are tried unless the result is this short. */
    private static final int SHORT_STEP_COUNT = 24;

    private static final int VIOLATION_COUNT_MAX = 4;

    private final Consumer<String> progress;
    private @Nullable Trial leavingModel;
    private @Nullable Trial violating;
    private int violationCount;

    private RunSearch(Consumer<String> progress) {
        this.progress = progress;
    }

    /** Returns a run that violates a property, or else one with a step that the model forbids. */
    public static Optional<ScriptRun> find(Consumer<String> progress) {
        progress.accept("looking for a short run of the core that fails, among " + extent() + " ...");
        return find(RUN_COUNT, progress);
    }

    /** What {@link #find(Consumer)} has tried when it finds nothing. */
    public static String extent() {
        return Script.SHIPPED.size() + " scripts and " + RUN_COUNT + " random runs";
    }

    static Optional<ScriptRun> find(int runCount, Consumer<String> progress) {
        var search = new RunSearch(progress);
        for (String name : Script.SHIPPED) {
            if (!search.isDone()) {
                search.judge(ScriptRun.of(Script.shipped(name)).trial());
            }
        }
        for (int run = 1; run <= runCount && !search.isDone(); run++) {
            search.judge(search.walk(run));
            if (run % RUNS_PER_REPORT == 0) {
                progress.accept("  " + run + " of " + runCount + " runs");
            }
        }
        return Optional.ofNullable(search.violating == null ? search.leavingModel : search.violating)
                .map(trial -> ScriptRun.of(trial.script()));
    }

    private boolean isDone() {
        return violating != null
                && (violating.moves().size() <= SHORT_STEP_COUNT || violationCount >= VIOLATION_COUNT_MAX);
    }

    private Trial walk(int run) {
        var random = new SplittableRandom(run);
        if (leavingModel != null && run % 2 == 1) {
            return new RandomWalk(Trial.replay(leavingModel.settings(), leavingModel.moves(), false), random)
                    .walk(STEPS_PER_RUN / 2);
        }
        boolean isRecorded = leavingModel == null && run % RUNS_PER_MODEL_CHECK == 0;
        return new RandomWalk(new Trial(RandomWalk.settings(random), isRecorded), random).walk(STEPS_PER_RUN);
    }

    private void judge(Trial trial) {
        if (trial.violation().isPresent()) {
            violationCount++;
            Trial small = ScriptShrinker.shrink(trial);
            if (violating == null || small.moves().size() < violating.moves().size()) {
                violating = small;
                report(trial, "fails with " + trial.property(), small);
            }
        } else if (leavingModel == null
                && trial.cluster().recorder().isOn()
                && trial.forbiddenStep().isPresent()) {
            leavingModel = ScriptShrinker.shrink(trial);
            report(trial, "leaves the model", leavingModel);
        }
    }

    private void report(Trial found, String failure, Trial small) {
        progress.accept("  a run of " + found.moves().size() + " steps " + failure + ", and shrinks to "
                + small.moves().size());
    }
}
