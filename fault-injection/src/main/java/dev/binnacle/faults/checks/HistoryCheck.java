package dev.binnacle.faults.checks;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.etcd.EtcdJsonLines;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.revisions.EtcdReport;
import dev.binnacle.checker.revisions.RevisionChecker;
import dev.binnacle.faults.violations.BugReports;
import dev.binnacle.faults.violations.HistoryViolation;
import dev.binnacle.faults.violations.ViolationSearch;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.history.History;
import dev.binnacle.history.MalformedHistoryException;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks the recorded history with the linearizability checker. Requests and watches are checked together first, since
 * watch events show which writes with unknown outcome took effect. If that fails, the requests are checked alone to
 * find out whether the violation concerns requests or watches.
 */
public final class HistoryCheck {
    private final Path directory;
    private final History history;

    private HistoryCheck(Path directory, History history) {
        this.directory = directory;
        this.history = history;
    }

    /** Reads {@code history.jsonl} of a run directory. */
    public static HistoryCheck read(Path directory) throws IOException, MalformedHistoryException {
        return new HistoryCheck(directory, EtcdJsonLines.read(directory.resolve("history.jsonl")));
    }

    /** Whether the history has a violation. Writes no file. */
    public boolean hasViolation() {
        return RevisionChecker.check(history).finding().verdict() == Verdict.VIOLATION;
    }

    /** As {@link #check(List, boolean)}, for a run without faults and without a store file. */
    public List<ValidatorResult> check() throws IOException {
        return check(List.of(), false);
    }

    /**
     * Returns the results of the validators assumptions, linearizability and watch, and writes a page for each kind of
     * violation.
     */
    public List<ValidatorResult> check(List<FaultRecord> faultRecords, boolean hasStoreFile) throws IOException {
        long watches = count(this::isWatch);
        ValidatorResult whole = verdictOf(history);
        ValidatorResult ofRequests = whole;
        ValidatorResult ofWatches = ValidatorResult.of("watch", whole.verdict(), whole.summary(), watches);
        if (whole.verdict() == RunVerdict.INVALID) {
            History requests = history.select(IntStream.range(0, history.size())
                    .filter(each -> !isWatch(each))
                    .toArray());
            ValidatorResult alone = verdictOf(requests);
            Map<Boolean, List<HistoryViolation>> byWatch = ViolationSearch.find(history).stream()
                    .collect(Collectors.partitioningBy(
                            each -> each.concernsWatch() || alone.verdict() == RunVerdict.VALID));
            List<HistoryViolation> inRequests = byWatch.getOrDefault(false, List.of());
            if (inRequests.isEmpty() && alone.verdict() == RunVerdict.INVALID) {
                inRequests = ViolationSearch.find(requests);
            }
            BugReports reports = new BugReports(directory, faultRecords, hasStoreFile);
            ofRequests = withViolations(alone, inRequests, reports);
            ofWatches = withViolations(
                    ValidatorResult.of(
                            "watch",
                            RunVerdict.UNKNOWN,
                            "Watches can be judged only as far as the requests are linearizable.",
                            watches),
                    byWatch.getOrDefault(true, List.of()),
                    reports);
        }
        return List.of(
                assumptions(),
                ofRequests,
                watches == 0
                        ? ValidatorResult.of("watch", RunVerdict.NOT_APPLICABLE, "The run has no watches.", 0)
                        : ofWatches);
    }

    private static ValidatorResult withViolations(
            ValidatorResult otherwise, List<HistoryViolation> violations, BugReports reports) throws IOException {
        List<Evidence> evidence = new ArrayList<>();
        for (HistoryViolation violation : violations) {
            evidence.addAll(reports.write(violation));
        }
        return evidence.isEmpty()
                ? otherwise
                : new ValidatorResult(
                        otherwise.name(),
                        RunVerdict.INVALID,
                        evidence.get(0).text(),
                        otherwise.checked(),
                        otherwise.tookMs(),
                        evidence);
    }

    public History history() {
        return history;
    }

    private boolean isWatch(int operation) {
        return history.shape(operation).argument() instanceof Watch;
    }

    private long count(IntPredicate filter) {
        long count = 0;
        for (int operation = 0; operation < history.size(); operation++) {
            count += filter.test(operation) ? 1 : 0;
        }
        return count;
    }

    private static ValidatorResult verdictOf(History checked) {
        Report report = EtcdReport.of(checked);
        RunVerdict verdict = switch (report.verdict()) {
            case LINEARIZABLE -> RunVerdict.VALID;
            case UNDECIDED -> RunVerdict.UNKNOWN;
            case VIOLATION -> RunVerdict.INVALID;
        };
        String summary = report.sentences().isEmpty() ? "" : report.sentences().get(0);
        return ValidatorResult.of("linearizability", verdict, summary, checked.size())
                .withDuration(report.header().checkNs() / 1_000_000);
    }

    /** Checks what the other validators assume about the history. */
    private ValidatorResult assumptions() {
        Optional<String> overlap = overlappingRequests();
        return overlap.isPresent()
                ? ValidatorResult.of("assumptions", RunVerdict.UNKNOWN, overlap.get(), history.size())
                        .withEvidence(List.of(Evidence.of(overlap.get())))
                : ValidatorResult.of(
                        "assumptions",
                        RunVerdict.VALID,
                        "Every client had at most one pending request.",
                        history.size());
    }

    private Optional<String> overlappingRequests() {
        Map<Integer, List<Integer>> byClient = new HashMap<>();
        for (int operation = 0; operation < history.size(); operation++) {
            byClient.computeIfAbsent(history.client(operation), each -> new ArrayList<>())
                    .add(operation);
        }
        for (List<Integer> operations : byClient.values()) {
            operations.sort((first, second) -> Long.compare(history.callNs(first), history.callNs(second)));
            for (int i = 1; i < operations.size(); i++) {
                if (history.returnNs(operations.get(i - 1)) > history.callNs(operations.get(i))) {
                    return Optional.of("Client " + history.client(operations.get(i)) + " had two pending requests at "
                            + history.callNs(operations.get(i)) + " ns.");
                }
            }
        }
        return Optional.empty();
    }
}
