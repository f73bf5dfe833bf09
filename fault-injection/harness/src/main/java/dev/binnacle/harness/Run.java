package dev.binnacle.harness;

import dev.binnacle.harness.nemesis.RunClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** One run of a test, from the start of its nodes to its verdict. */
final class Run<C> {
    private static final long EXIT_WAIT_SECONDS_MAX = 60;

    /** The clients go on this long once the system serves again, so that they see what the last fault has done. */
    private static final Duration AFTER_FAULTS = Duration.ofSeconds(1);

    private final Plan<C> plan;
    private final Evidence evidence;

    Run(Plan<C> plan) {
        this.plan = plan;
        this.evidence = new Evidence(plan);
    }

    Result execute() {
        plan.obstacles().forEach(evidence::addProblem);
        if (!evidence.hasProblems()) {
            recordUntilExit();
        }
        return evidence.judge();
    }

    /** If the JVM is asked to end, the run is interrupted, and gets the time to end its nodes. */
    private void recordUntilExit() {
        Thread runner = Thread.currentThread();
        CountDownLatch cleaned = new CountDownLatch(1);
        Thread hook = new Thread(() -> {
            runner.interrupt();
            try {
                cleaned.await(EXIT_WAIT_SECONDS_MAX, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            record();
        } catch (IOException e) {
            evidence.addProblem(String.valueOf(e.getMessage()), e);
        } finally {
            cleaned.countDown();
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException exiting) {
                runner.interrupt();
            }
        }
    }

    private void record() throws IOException {
        Path folder = evidence.createFolder();
        NodeCluster cluster = plan.nodes.newCluster(plan.seed);
        Workspace workspace = new Workspace(plan);
        try (HistoryFile history = evidence.createHistory()) {
            cluster.start(plan, workspace, folder);
            RunClock clock = new RunClock();
            evidence.setStart(clock.start());
            try (Clients<C> clients = new Clients<>(plan, cluster, clock, history)) {
                clients.setUp();
                clients.start();
                runPhases(cluster, clients, clock, history);
                clients.abortion().ifPresent(error -> evidence.addProblem("an operation has thrown " + error, error));
            }
            if (!Thread.currentThread().isInterrupted()) {
                cluster.members().stream()
                        .filter(node -> !history.hasAnswered(node))
                        .forEach(node -> evidence.addNotJudged(node + ", at which no call has succeeded"));
                cluster.requireRunning();
            }
        } catch (RuntimeException e) {
            evidence.addProblem("the run has failed: " + e, e); // as when the engine of the containers is gone
        } finally {
            cleanUp(cluster, workspace);
        }
    }

    private void runPhases(NodeCluster cluster, Clients<C> clients, RunClock clock, HistoryFile history) {
        Recovery recovery = new Recovery(plan, clients, evidence);
        if (!recovery.awaitService("the start")) {
            return;
        }
        long beginNs = clock.nowNs();
        if (!plan.faults.isEmpty()) {
            clients.awaitFirstAnswers();
        }
        FaultTable table = new NodeNemesis(plan, clients, recovery, clock, evidence).run(history);
        clients.activity().endCalm();
        long faultsEndNs = clock.nowNs();
        clients.await(() -> false, plan.duration.minusNanos(faultsEndNs - beginNs));
        if (recovery.awaitService("the end of the faults")) {
            clients.await(() -> false, Collections.min(List.of(plan.duration, AFTER_FAULTS)));
            clients.await(history::hasEnoughAnswers, plan.recoveryTimeout);
            if (recovery.awaitService("the system had served again")) {
                cluster.members().stream()
                        .filter(node -> clients.activity().hasFallenSilent(node, faultsEndNs))
                        .forEach(node -> evidence.addNotJudged(node + ", in whose place another node serves"));
            }
        }
        clients.stop();
        table.mark(clock.nowNs());
        evidence.setFaults(table);
        cluster.intactFiles().notes().forEach(evidence::addNote);
        if (clients.abortion().isEmpty() && !Thread.currentThread().isInterrupted()) {
            new FinalReads<>(plan, clients, evidence).run(history, faultsEndNs);
        }
    }

    /** No interrupt can cut this short, and it stays set. */
    private void cleanUp(NodeCluster cluster, Workspace workspace) {
        Task<List<String>> cleaning = Task.call("the cleaning", () -> {
            List<String> failures = cluster.close();
            try {
                workspace.close();
            } catch (IOException | UncheckedIOException e) {
                // A container may have written files as another user, which says nothing about the system.
                System.err.println("binnacle: cannot remove " + workspace.directory() + ": " + e);
            }
            return failures;
        });
        cleaning.join()
                .orElseGet(() ->
                        List.of("the cleaning has failed: " + cleaning.failure().orElse(null)))
                .forEach(evidence::addProblem);
    }
}
