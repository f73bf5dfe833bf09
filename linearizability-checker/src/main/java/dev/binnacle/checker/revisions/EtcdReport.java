package dev.binnacle.checker.revisions;

import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import java.time.Duration;
import java.util.List;

/** Checks an etcd history by its revisions and builds the report. */
public final class EtcdReport {
    private EtcdReport() {}

    public static Report of(History history) {
        return of(history, Budget.unlimited());
    }

    /** The verdict is undecided if the check takes longer than the limit. */
    public static Report of(History history, Duration timeLimit) {
        return of(history, Budget.of(timeLimit.toNanos(), 0));
    }

    private static Report of(History history, Budget budget) {
        long start = System.nanoTime();
        RevisionChecker.RevisionCheckResult result = RevisionChecker.check(history, budget);
        long checkNs = System.nanoTime() - start;
        EtcdFinding finding = result.finding();
        return new Report(
                new Report.ReportHeader(history.source().name(), "etcd", finding.verdict(), checkNs),
                HistoryTimeline.of(history),
                finding.sentences(),
                Report.Core.of(finding.operations()),
                new Report.Witness(result.positions(), List.of()));
    }
}
