package dev.binnacle.checker.workload;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.model.Values;
import dev.binnacle.checker.report.Report.Symptom;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import dev.binnacle.history.SkippedInput;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Elements are added and all are read, again and again. An element is lost if the last read misses it although it was
 * known before: its {@code add} or a read that shows it had returned. A read may be late unless it is marked as final;
 * the model {@code set} forbids every late read. No read may show an element twice.
 */
final class SetFullCheck {

    private static final int SHOWN_MAX = 10;

    private SetFullCheck() {}

    static Optional<WorkloadResult> check(
            History history, int[] positions, int[] operations, List<Integer> finalReads) {
        Map<Object, Integer> adds = new HashMap<>(); // by element: the first that may have happened
        Map<Object, Integer> knownAt = new LinkedHashMap<>(); // since when an element is known
        int lastRead = -1;
        List<Integer> reads = new ArrayList<>(); // those that have succeeded
        for (int operation : operations) {
            Shape shape = history.shape(operation);
            boolean isAdd = !shape.function().equals("read");
            if (isAdd && shape.outcome() != Outcome.REFUSED) {
                adds.putIfAbsent(Values.canonical(shape.argument()), operation);
            }
            if (!isAdd
                    && shape.result() instanceof List<?> list
                    && list.size() > elements(shape).size()) {
                return Optional.of(duplicates(history, operation, list, adds));
            }
            if (shape.outcome() == Outcome.OK) {
                lastRead = isAdd ? lastRead : operation;
                if (!isAdd) {
                    reads.add(operation);
                }
                for (Object element : isAdd ? Set.of(Values.canonical(shape.argument())) : elements(shape)) {
                    knownAt.merge(element, positions[History.eventOf(operation, true)], Math::min);
                }
            }
        }
        if (lastRead < 0 || (adds.isEmpty() && knownAt.isEmpty())) {
            return Optional.empty();
        }
        WorkloadResult result = judge(history, positions, adds, knownAt, lastRead, reads);
        boolean hasMarks = history.marksFinalReads();
        for (int read : hasMarks || !history.source().keepsFinalMarks() ? finalReads : List.<Integer>of()) {
            if (result.verdict() == Verdict.LINEARIZABLE) {
                WorkloadResult ofFinal = judge(history, positions, adds, knownAt, read, reads);
                if (ofFinal.verdict() != Verdict.LINEARIZABLE) {
                    result = hasMarks ? ofFinal : lateOrFinal(history, read);
                }
            }
        }
        return Optional.of(result);
    }

    private static WorkloadResult lateOrFinal(History history, int read) {
        return WorkloadResult.undecided("the last read of " + Workload.subject(history, read)
                + " misses elements, which is a violation if that read is final. This file does not say which reads"
                + " are; check history.edn or test.jepsen of the same run");
    }

    private static WorkloadResult duplicates(History history, int read, List<?> elements, Map<Object, Integer> adds) {
        Set<Object> seen = new HashSet<>();
        List<Object> repeated = elements.stream()
                .map(Values::canonical)
                .filter(each -> !seen.add(each))
                .distinct()
                .toList();
        return WorkloadResult.violation(
                        List.of("A read by " + Workload.subject(history, read) + " shows elements more than once, "
                                + repeated.size() + " in all: " + some(repeated) + "."),
                        List.of(read))
                .withSymptoms(repeated.stream()
                        .map(element -> new Symptom("duplicated", adds.getOrDefault(element, read), read))
                        .toList());
    }

    private static Set<Object> elements(Shape read) {
        if (read.result() != Nil.NIL && !(read.result() instanceof Collection)) {
            throw new IllegalArgumentException("a read of a set returns a collection, not " + read.result());
        }
        return Values.canonical(read.result()) instanceof Collection<?> elements ? new HashSet<>(elements) : Set.of();
    }

    private static WorkloadResult judge(
            History history,
            int[] positions,
            Map<Object, Integer> adds,
            Map<Object, Integer> knownAt,
            int lastRead,
            List<Integer> reads) {
        Set<Object> last = elements(history.shape(lastRead));
        List<Object> lost = new ArrayList<>();
        List<Object> unexpected = new ArrayList<>();
        List<Integer> operations = new ArrayList<>();
        knownAt.forEach((element, known) -> {
            Integer add = adds.get(element);
            if (add == null || positions[History.eventOf(add, false)] > known) {
                unexpected.add(element);
            } else if (!last.contains(element) && known < positions[History.eventOf(lastRead, false)]) {
                lost.add(element);
                operations.add(add);
            }
        });
        if (lost.isEmpty() && unexpected.isEmpty()) {
            return WorkloadResult.valid(describeComplete(last, adds.keySet()), reads.size());
        }
        List<String> sentences = new ArrayList<>();
        if (!lost.isEmpty()) {
            sentences.add((history.isFinal(lastRead) ? "A final read, by " : "The last read, by ")
                    + Workload.subject(history, lastRead)
                    + ", misses elements that were known before its call, " + lost.size() + " in all: " + some(lost)
                    + ".");
        }
        operations.sort(null); // the newest are closest to the cause
        List<Integer> shown =
                new ArrayList<>(operations.subList(Math.max(0, operations.size() - SHOWN_MAX), operations.size()));
        shown.forEach(add -> sentences.add("  lost: " + CausalOrder.describe(history, add)));
        if (!lost.isEmpty()) {
            shown.add(lastRead);
        }
        if (!unexpected.isEmpty()) {
            int firstRead = History.operationOf(history.event(
                    unexpected.stream().mapToInt(knownAt::get).min().orElseThrow()));
            sentences.add("Reads show elements that nobody had added by then, " + unexpected.size() + " in all: "
                    + some(unexpected) + ". The first such read is by " + Workload.subject(history, firstRead) + ".");
            if (!shown.contains(firstRead)) {
                shown.add(firstRead);
            }
        }
        List<Symptom> symptoms = losses(history, positions, operations, reads, lastRead);
        for (Object element : unexpected) {
            int read = History.operationOf(history.event(Objects.requireNonNull(knownAt.get(element))));
            symptoms.add(new Symptom("invented", read, read));
        }
        return WorkloadResult.violation(sentences, shown).withSymptoms(symptoms);
    }

    private static String describeComplete(Set<Object> last, Set<Object> added) {
        long later = added.stream().filter(element -> !last.contains(element)).count();
        return "The last read has " + SkippedInput.count(last.size(), "element")
                + ", and misses none that was known before its call."
                + (later == 0
                        ? ""
                        : " It lacks " + SkippedInput.count(later, "element")
                                + " whose addition was not known by then.");
    }

    /** A loss lies between the last call that has known the element, and the next read. */
    private static List<Symptom> losses(
            History history, int[] positions, List<Integer> lostAdds, List<Integer> reads, int missingRead) {
        Map<Object, Integer> lastKnowing = new LinkedHashMap<>();
        lostAdds.forEach(
                add -> lastKnowing.put(Values.canonical(history.shape(add).argument()), add));
        NavigableMap<Integer, Integer> readsByPosition = new TreeMap<>();
        for (int read : reads) {
            if (read < missingRead) {
                readsByPosition.put(positions[History.eventOf(read, false)], read);
                elements(history.shape(read)).forEach(element -> lastKnowing.replace(element, read));
            }
        }
        List<Symptom> symptoms = new ArrayList<>();
        for (int knowing : lastKnowing.values()) {
            Map.Entry<Integer, Integer> next = readsByPosition.higherEntry(positions[History.eventOf(knowing, true)]);
            symptoms.add(new Symptom(Symptom.LOST, knowing, next == null ? missingRead : next.getValue()));
        }
        return symptoms;
    }

    private static String some(List<Object> elements) {
        List<String> texts =
                new ArrayList<>(elements.stream().map(Shape::text).sorted().toList());
        boolean isCut = texts.size() > SHOWN_MAX;
        return String.join(", ", texts.subList(0, Math.min(SHOWN_MAX, texts.size()))) + (isCut ? ", ..." : "");
    }
}
