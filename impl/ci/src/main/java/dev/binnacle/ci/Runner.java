package dev.binnacle.ci;

import dev.binnacle.ci.Result.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Runs all checks of a schedule, and goes on after a failure. */
final class Runner {
    private static final int SILENT_MINUTES_MAX = 2;

    private final Shell shell;
    private final Ledger ledger;
    private final Report report;

    /** Holds at most one result for each running check. */
    private final BlockingQueue<Result> ended = new LinkedBlockingQueue<>();

    Runner(Shell shell, Ledger ledger, Report report) {
        this.shell = shell;
        this.ledger = ledger;
        this.report = report;
    }

    /** Returns whether all checks have passed. */
    boolean run(Schedule schedule) throws IOException, InterruptedException {
        startReadyChecks(schedule);
        while (!schedule.running().isEmpty()) {
            for (Result result : schedule.end(awaitResult(schedule))) {
                report.ended(result);
                if (result.hasPassed()) {
                    ledger.remove(result.check());
                }
            }
            startReadyChecks(schedule);
        }
        return report.finish();
    }

    private void startReadyChecks(Schedule schedule) {
        for (var next = schedule.startNext(); next.isPresent(); next = schedule.startNext()) {
            Check check = next.get();
            String seed = ledger.seedOf(check);
            report.started(check);
            Thread.ofPlatform().daemon().start(() -> ended.add(resultOf(check, seed)));
        }
    }

    private Result resultOf(Check check, String seed) {
        try {
            return shell.run(check, seed);
        } catch (IOException | InterruptedException | RuntimeException e) {
            return new Result(check, Verdict.FAILED, Duration.ZERO, Duration.ZERO, e.toString());
        }
    }

    private Result awaitResult(Schedule schedule) throws IOException, InterruptedException {
        Result result;
        while ((result = ended.poll(SILENT_MINUTES_MAX, TimeUnit.MINUTES)) == null) {
            for (Check check : schedule.running()) {
                report.stillRuns(check);
            }
        }
        return result;
    }
}
