package dev.binnacle.faults.violations;

import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.injection.FaultKinds;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.history.History;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Shape;
import dev.binnacle.reports.page.ViolationPage;
import dev.binnacle.reports.page.ViolationPage.StepKind;
import dev.binnacle.reports.page.ViolationPage.ViolationStep;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the violations of one run as bug reports, with the faults that preceded them and a page for each. */
public final class BugReports {
    private static final int LOST_WRITES_SHOWN_MAX = 6;
    private static final int FAULTS_SHOWN_MAX = 4;
    private static final int TEXT_LENGTH_MAX = 240;

    /** A fault that ended longer ago is not named, since it probably has nothing to do with the violation. */
    private static final long AFTERMATH_NS = TimeUnit.SECONDS.toNanos(3);

    private static final Pattern MEMBER = Pattern.compile("\"member\":\"(\\w+)\"");

    private final Path directory;
    private final List<FaultRecord> faults;
    private final boolean hasStoreFile;
    private int pageCount;

    /** @param directory of the run, with its {@code history.jsonl} */
    public BugReports(Path directory, List<FaultRecord> faultRecords, boolean hasStoreFile) {
        this.directory = directory;
        this.faults = faultRecords.stream()
                .filter(fault -> fault.isInjected()
                        && FaultKinds.affectsMembers(fault.affected().fault()))
                .toList();
        this.hasStoreFile = hasStoreFile;
    }

    /** Writes the page, and returns the sentences of the report. The first says what a user lost. */
    public List<Evidence> write(HistoryViolation violation) throws IOException {
        History history = violation.history();
        List<Integer> shown = shownOperations(violation);
        // A watch lasts for seconds, so the write of its event says better when it happened.
        List<Integer> requests = shown.stream()
                .filter(each -> !(history.shape(each).argument() instanceof Watch))
                .toList();
        List<Integer> timed = requests.isEmpty() ? shown : requests;
        long fromNs = timed.stream().mapToLong(history::callNs).min().orElse(0);
        long atNs = timed.stream().mapToLong(history::callNs).max().orElse(0);
        long untilNs = timed.stream()
                .mapToLong(history::returnNs)
                .filter(ns -> ns != Operation.NEVER)
                .reduce(atNs, Math::max);
        List<FaultRecord> near = faults.stream()
                .filter(fault -> fault.injectedNs() <= untilNs && fault.healedNs() + AFTERMATH_NS >= fromNs)
                .toList();
        near = near.subList(Math.max(0, near.size() - FAULTS_SHOWN_MAX), near.size());
        String loss = LossSentence.of(violation) + (shown.isEmpty() ? "" : " " + when(violation, near, atNs)) + ".";
        List<String> explanation = explanation(violation);
        List<ViolationStep> steps =
                new ArrayList<>(near.stream().map(BugReports::step).toList());
        for (int operation : shown) {
            steps.add(step(violation, operation));
        }
        String file = "witness-" + ++pageCount + "-" + violation.kind() + ".html";
        new ViolationPage(loss, explanation, steps).write(directory.resolve(file));
        return Stream.concat(Stream.of(loss), explanation.stream())
                .map(sentence -> new Evidence(sentence, atNs, file))
                .toList();
    }

    private List<String> explanation(HistoryViolation violation) {
        List<String> sentences = new ArrayList<>();
        violation.lostWrites().ifPresent(lost -> {
            History history = violation.history();
            long first = LostWrites.writtenRevision(history.shape(lost.writes().get(0)));
            long last = LostWrites.writtenRevision(history.shape(lost.writes().getLast()));
            sentences.add("The store had confirmed "
                    + (first == last ? "revision " + first : "the revisions " + first + " to " + last)
                    + ". A later write got revision " + LostWrites.writtenRevision(history.shape(lost.nextWrite()))
                    + ", and no response or event has shown the lost " + (first == last ? "write" : "writes")
                    + " since.");
        });
        violation.fieldSentence().ifPresent(sentences::add);
        violation
                .deviation()
                .filter(_ -> hasStoreFile)
                .ifPresent(deviation ->
                        sentences.add("If the store is meant to differ from etcd here, add the line 'accept "
                                + deviation.word() + "' to its store file."));
        violation.finding().sentences().stream()
                .filter(each -> !sentences.contains(each))
                .forEach(sentences::add);
        return sentences;
    }

    private static List<Integer> shownOperations(HistoryViolation violation) {
        History history = violation.history();
        if (violation.lostWrites().isPresent()) {
            LostWrites lost = violation.lostWrites().get();
            return Stream.concat(lost.writes().stream().limit(LOST_WRITES_SHOWN_MAX), Stream.of(lost.nextWrite()))
                    .toList();
        }
        long revision = violation.eventRevision();
        Stream<Integer> writer = IntStream.range(0, revision > 0 ? history.size() : 0)
                .filter(operation -> LostWrites.writtenRevision(history.shape(operation)) == revision)
                .boxed();
        return Stream.concat(writer.limit(1), violation.finding().operations().stream())
                .distinct()
                .toList();
    }

    /** Such as {@code after the kill of n1 at 12.4 s}. */
    private static String when(HistoryViolation violation, List<FaultRecord> near, long atNs) {
        if (near.isEmpty()) {
            return "at " + RunClock.seconds(atNs) + ", with no fault at that time";
        }
        FaultRecord fault = near.getLast();
        String name = switch (fault.affected().fault().split(" ", 2)[0]) {
            case "kill" -> "the kill";
            case "pause" -> "the pause";
            case "power-cut" -> "the power cut";
            case "partition" -> "the partition";
            default -> "the fault '" + fault.affected().fault() + "'";
        };
        boolean hasMembers = !fault.affected().targets().isEmpty()
                && !fault.affected().roles().contains("link");
        boolean isOver = fault.healedNs() < atNs || violation.lostWrites().isPresent();
        return (isOver ? "after " : "during ") + name + (hasMembers ? " of " + targets(fault) : "") + " at "
                + RunClock.seconds(fault.injectedNs());
    }

    private static String targets(FaultRecord fault) {
        return fault.affected().targets().stream().sorted().collect(Collectors.joining(", "));
    }

    private static ViolationStep step(FaultRecord fault) {
        return new ViolationStep(
                StepKind.FAULT,
                fault.injectedNs(),
                fault.healedNs(),
                "the campaign",
                fault.affected().fault() + " " + targets(fault),
                "");
    }

    private ViolationStep step(HistoryViolation violation, int operation) throws IOException {
        History history = violation.history();
        Shape shape = history.shape(operation);
        String outcome = shape.argument() instanceof Watch watch
                ? eventsAround(watch, violation.eventRevision())
                : shape.result() instanceof EtcdResponse response
                        ? response.toString().replace(" [nothing]", "")
                        : "no response";
        return new ViolationStep(
                operation == violation.failing() ? StepKind.FAILING : StepKind.OPERATION,
                history.callNs(operation),
                history.returnNs(operation) == Operation.NEVER ? null : (Long) history.returnNs(operation),
                history.clientName(operation) + onMember(history.line(operation, false)),
                readable(shape.argument().toString()),
                readable(outcome));
    }

    /** Lists the last response before the first that reaches the revision, that one, and the next. */
    private static String eventsAround(Watch watch, long revision) {
        List<String> texts = new ArrayList<>();
        int reached = -1;
        for (Watch.Response response : watch.responses()) {
            if (response.events().isEmpty()) {
                texts.add(
                        response.isProgress()
                                ? "progress " + response.revision()
                                : "compacted to " + response.compacted());
            }
            for (Watch.Event event : response.events()) {
                reached = reached < 0 && event.keyValue().mod() >= revision ? texts.size() : reached;
                texts.add((event.isPut() ? "put " : "delete ")
                        + event.keyValue().key() + " at " + event.keyValue().mod());
            }
        }
        int middle = reached < 0 ? texts.size() - 1 : reached;
        int from = Math.max(0, middle - 2);
        int to = Math.min(texts.size(), middle + 2);
        return (from > 0 ? "…; " : "") + String.join("; ", texts.subList(from, to)) + (to < texts.size() ? "; …" : "");
    }

    /** The checker's history does not keep the member, but the line of the file has it. */
    private String onMember(int line) throws IOException {
        try (Stream<String> lines = Files.lines(directory.resolve("history.jsonl"))) {
            return lines.skip(Math.max(0, line - 1))
                    .limit(1)
                    .flatMap(text -> MEMBER.matcher(text).results())
                    .findFirst()
                    .map(match -> " on " + match.group(1))
                    .orElse("");
        }
    }

    private static String readable(String text) {
        String printable = text.replace("\0", "\\0").replaceAll("\\p{Cntrl}", "?");
        return printable.codePointCount(0, printable.length()) <= TEXT_LENGTH_MAX
                ? printable
                : printable.substring(0, printable.offsetByCodePoints(0, TEXT_LENGTH_MAX)) + " …";
    }
}
