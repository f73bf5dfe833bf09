package dev.binnacle.checker.revisions;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.etcd.EtcdCounts;
import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import dev.binnacle.history.SkippedInput;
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
        EtcdCounts counts = EtcdCounts.of(history);
        EtcdFinding finding = counts.total() == 0 && result.finding().verdict() == Verdict.LINEARIZABLE
                ? EtcdFinding.undecided("nothing can be judged: the history has no response and no watch event"
                        + " that could be wrong.")
                : result.finding();
        return new Report(
                        new Report.ReportHeader(history.source().name(), "etcd", finding.verdict(), checkNs),
                        HistoryTimeline.of(history),
                        finding.sentences(),
                        Report.Core.of(finding.operations()),
                        new Report.Witness(result.positions(), List.of()))
                .withJudgedCount(counts.total())
                .withNotJudged(
                        counts.beforeStart() == 0
                                ? List.of()
                                : List.of(SkippedInput.count(counts.beforeStart(), "result")
                                        + " about the time before the initial state"));
    }
}
