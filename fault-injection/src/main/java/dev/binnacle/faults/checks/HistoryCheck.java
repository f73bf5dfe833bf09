package dev.binnacle.faults.checks;

import dev.binnacle.checker.etcd.EtcdJsonLines;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.report.HtmlReport;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.revisions.EtcdReport;
import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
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

    /** Returns the results of the validators assumptions, linearizability and watch. */
    public List<ValidatorResult> check() throws IOException {
        List<ValidatorResult> results = new ArrayList<>();
        results.add(assumptions());
        long watches = count(this::isWatch);
        ValidatorResult combined = checkLinearizability("linearizability", history);
        if (watches == 0) {
            results.add(combined);
            results.add(ValidatorResult.of("watch", RunVerdict.NOT_APPLICABLE, "The run has no watches.", 0));
        } else if (combined.verdict() != RunVerdict.INVALID) {
            results.add(combined);
            results.add(ValidatorResult.of("watch", combined.verdict(), combined.summary(), watches));
        } else {
            results.addAll(checkRequestsAlone(combined, watches));
        }
        return results;
    }

    /** Called if the whole history is invalid. */
    private List<ValidatorResult> checkRequestsAlone(ValidatorResult combined, long watches) throws IOException {
        ValidatorResult requests = checkLinearizability("linearizability", filtered(each -> !isWatch(each)));
        if (requests.verdict() != RunVerdict.VALID) {
            String nothing = "Watches can only be checked against linearizable requests.";
            return List.of(requests, ValidatorResult.of("watch", RunVerdict.UNKNOWN, nothing, watches));
        }
        return List.of(
                requests,
                new ValidatorResult(
                        "watch",
                        RunVerdict.INVALID,
                        combined.summary(),
                        watches,
                        combined.tookMs(),
                        combined.evidence()));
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

    private History filtered(IntPredicate filter) {
        HistoryBuilder builder = new HistoryBuilder();
        for (int operation = 0; operation < history.size(); operation++) {
            if (filter.test(operation)) {
                builder.addDistinct(
                        history.client(operation),
                        history.callNs(operation),
                        history.returnNs(operation),
                        history.shape(operation));
            }
        }
        return builder.build(history.source());
    }

    private ValidatorResult checkLinearizability(String name, History checkedHistory) throws IOException {
        Report report = EtcdReport.of(checkedHistory);
        long tookMs = report.header().checkNs() / 1_000_000;
        String summary = report.sentences().isEmpty() ? "" : report.sentences().get(0);
        return switch (report.header().verdict()) {
            case LINEARIZABLE ->
                ValidatorResult.of(name, RunVerdict.VALID, summary, checkedHistory.size())
                        .withDuration(tookMs);
            case UNDECIDED ->
                ValidatorResult.of(name, RunVerdict.UNKNOWN, summary, checkedHistory.size())
                        .withDuration(tookMs);
            case VIOLATION -> {
                String file = "witness-" + name + ".html";
                HtmlReport.write(directory.resolve(file), report);
                Long atNs = report.core().failing() < 0
                        ? null
                        : (Long) checkedHistory.callNs(report.core().failing());
                List<Evidence> evidence = new ArrayList<>();
                report.sentences().forEach(each -> evidence.add(new Evidence(each, atNs, file)));
                yield new ValidatorResult(
                        name, RunVerdict.INVALID, summary, (long) checkedHistory.size(), tookMs, evidence);
            }
        };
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
