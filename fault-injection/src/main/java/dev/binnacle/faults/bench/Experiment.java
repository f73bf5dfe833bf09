package dev.binnacle.faults.bench;

import dev.binnacle.reports.run.BenchCase;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures some cases, once in each round.
 *
 * @param memberCount of the new cluster that each round gets, or {@link #WARM_CLUSTER}
 * @param delays of that cluster; null for those of the command line
 */
record Experiment(
        List<BenchCase> cases,
        int memberCount,
        boolean usesTls,
        @Nullable Delays delays,
        Procedure procedure) {
    /** The experiment shares three members with others of its round, after a warm-up. */
    static final int WARM_CLUSTER = 0;

    Experiment(List<BenchCase> cases, int memberCount, Steps steps) {
        this(cases, memberCount, false, steps);
    }

    Experiment(List<BenchCase> cases, int memberCount, boolean usesTls, Steps steps) {
        this(cases, memberCount, usesTls, null, steps);
    }

    Experiment(List<BenchCase> cases, int memberCount, boolean usesTls, @Nullable Delays delays, Steps steps) {
        this(cases, memberCount, usesTls, delays, (Procedure) steps);
    }

    /** @throws ClassCastException if the experiment has {@link JointSteps} */
    Steps steps() {
        return (Steps) procedure;
    }

    boolean sharesCluster() {
        return memberCount == WARM_CLUSTER;
    }

    sealed interface Procedure {}

    /** One round of one system, while no other cluster runs. */
    @FunctionalInterface
    non-sealed interface Steps extends Procedure {
        void run(BenchCluster cluster, CaseRecorder recorder) throws IOException, InterruptedException;
    }

    /** All rounds of all systems. */
    @FunctionalInterface
    non-sealed interface JointSteps extends Procedure {
        void run(SideBySide systems) throws IOException, InterruptedException;
    }

    /** A case that consists of one long operation. */
    static BenchCase caseWithoutLoad(String name, String operation) {
        return new BenchCase(name, operation, new BenchCase.NoLoad(), 0);
    }
}
