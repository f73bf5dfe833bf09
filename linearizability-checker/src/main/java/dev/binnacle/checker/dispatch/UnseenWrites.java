package dev.binnacle.checker.dispatch;

import static dev.binnacle.history.SkippedInput.count;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.checker.model.OwnModels;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.model.Values;
import dev.binnacle.history.FailedCall;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A system that has lost its data gives no wrong answer as long as the final reads fail. So if a test has tried one,
 * its history passes only if the confirmed writes were seen all the same.
 *
 * <p>A read is final if it is marked so. Without marks, these are final too: a drain, a read of a set or a counter that
 * follows all writes, and several removals without success that end the run of a queue or a stack.
 */
final class UnseenWrites {
    /** Any run may end with one or two removals that time out. */
    private static final int FINAL_REMOVALS_MIN = 3;

    private static final List<String> READS = List.of("read", "get", "r", "contains", "dequeue", "pop", "drain");
    private static final String REMEDY = ". Let the system recover before these reads, and give them enough time";

    private final History history;
    private final String model;
    private final int[] operations;
    private final List<FailedCall> failedReads;

    private UnseenWrites(History history, String model, int[] operations, List<FailedCall> failedReads) {
        this.history = history;
        this.model = model;
        this.operations = operations;
        this.failedReads = failedReads;
    }

    /** Returns why a history without a violation cannot pass. */
    static Optional<String> find(History history, Specification<?> specification) {
        String model = specification.name();
        if (OwnModels.isOwn(specification)) {
            return findWithoutModel(history);
        }
        boolean hasFailure = history.marksFinalReads()
                || !history.failedReads().isEmpty()
                || history.shapes().stream()
                        .anyMatch(shape -> shape.outcome() != Outcome.OK && READS.contains(shape.function()));
        boolean removes = List.of("queue", "unordered-queue", "stack").contains(model);
        boolean hasFinalReads = history.marksFinalReads() || model.equals("set") || model.equals("counter");
        if (!hasFailure
                || !(removes || hasFinalReads)
                || List.of("etcd", "mutex", "fenced-lock", "lease").contains(model)) {
            return Optional.empty();
        }
        Map<Object, List<FailedCall>> failed = history.failedReads().stream()
                .collect(Collectors.groupingBy(
                        call -> Values.canonical(call.shape().key())));
        for (int[] operations : history.operationsByKey()) {
            Object key = Values.canonical(history.shape(operations[0]).key());
            UnseenWrites ofKey = new UnseenWrites(history, model, operations, failed.getOrDefault(key, List.of()));
            Optional<String> doubt = removes ? ofKey.findUnreceived() : ofKey.findUnread();
            if (doubt.isPresent()) {
                return doubt;
            }
        }
        return Optional.empty();
    }

    /** Where it is not known which calls write, one of the reads that are marked as final must have succeeded. */
    static Optional<String> findWithoutModel(History history) {
        boolean isSeen = !history.marksFinalReads()
                || IntStream.range(0, history.size())
                        .anyMatch(each ->
                                history.isFinal(each) && history.shape(each).outcome() == Outcome.OK);
        return isSeen
                ? Optional.empty()
                : Optional.of("no final read has succeeded, so a lost write would not show" + REMEDY);
    }

    /** A removal without a response accounts for one element, unless it is a final read. A drain accounts for none. */
    private Optional<String> findUnreceived() {
        long settledNs = Long.MIN_VALUE; // from then on, nothing is inserted or received
        long readNs = Long.MIN_VALUE; // the last call that has asked for all elements
        boolean hasFailedDrain = false;
        for (int operation : operations) {
            Shape shape = history.shape(operation);
            boolean isUnknown = shape.outcome() == Outcome.UNKNOWN;
            boolean isDrain = shape.function().equals("drain");
            if (!isUnknown || !isRead(shape)) {
                settledNs = Math.max(settledNs, isUnknown ? history.callNs(operation) : history.returnNs(operation));
            }
            if (isDrain || (isRead(shape) && !isUnknown && shape.result() == Nil.NIL)) {
                readNs = Math.max(readNs, history.callNs(operation));
            }
            hasFailedDrain |= isDrain && isUnknown;
        }
        int unanswered = 0;
        int unansweredAtEnd = 0;
        int failedAtEnd = 0;
        for (int operation : operations) {
            Shape shape = history.shape(operation);
            if (isRead(shape)
                    && shape.outcome() == Outcome.UNKNOWN
                    && !shape.function().equals("drain")) {
                unanswered++;
                unansweredAtEnd += history.callNs(operation) > settledNs ? 1 : 0;
            }
        }
        for (FailedCall call : failedReads) {
            boolean isDrain = call.shape().function().equals("drain");
            readNs = isDrain ? Math.max(readNs, call.callNs()) : readNs;
            hasFailedDrain |= isDrain;
            failedAtEnd += call.callNs() > settledNs ? 1 : 0;
        }
        if (unansweredAtEnd + failedAtEnd >= (history.marksFinalReads() ? 1 : FINAL_REMOVALS_MIN)) {
            return describeUnreceived(settledNs, unanswered - unansweredAtEnd);
        }
        return hasFailedDrain ? describeUnreceived(readNs, unanswered) : Optional.empty();
    }

    private Optional<String> describeUnreceived(long untilNs, int excusedCount) {
        Map<Object, Integer> copies = new LinkedHashMap<>();
        for (int operation : operations) {
            Shape shape = history.shape(operation);
            if (shape.outcome() == Outcome.OK && !isRead(shape) && history.returnNs(operation) <= untilNs) {
                copies.merge(Values.canonical(shape.argument()), 1, Integer::sum);
            } else if (shape.outcome() == Outcome.OK && isRead(shape)) {
                for (Object element : shape.function().equals("drain") ? elements(shape) : List.of(shape.result())) {
                    copies.merge(Values.canonical(element), -1, Integer::sum);
                }
            }
        }
        copies.values().removeIf(count -> count <= 0);
        int missing = copies.values().stream().mapToInt(Integer::intValue).sum();
        return missing <= excusedCount
                ? Optional.empty()
                : Optional.of("no final read" + ofKey() + " has shown " + count(missing, "confirmed element")
                        + ", such as " + Shape.text(copies.keySet().iterator().next())
                        + ". One that has failed or has no response may hide their loss" + REMEDY);
    }

    /** Compares the times of the last write, the last read and the last final read without success, of each item. */
    private Optional<String> findUnread() {
        Map<Object, Integer> lastWrites = new LinkedHashMap<>();
        Map<Object, Long> readsNs = new HashMap<>();
        Map<Object, Long> attemptsNs = new HashMap<>();
        for (int operation : operations) {
            Shape shape = history.shape(operation);
            boolean isOk = shape.outcome() == Outcome.OK;
            boolean isFinal = history.marksFinalReads()
                    ? history.isFinal(operation)
                    : shape.function().equals("read");
            for (MicroOperation step : isOk || isFinal ? steps(shape) : List.<MicroOperation>of()) {
                if (step.isRead()) {
                    (isOk ? readsNs : attemptsNs).merge(step.key(), history.callNs(operation), Math::max);
                } else if (isOk) {
                    lastWrites.merge(
                            step.key(),
                            operation,
                            (one, other) -> history.returnNs(one) > history.returnNs(other) ? one : other);
                }
            }
        }
        failedReads.forEach(call -> attemptsNs.merge(Nil.NIL, call.callNs(), Math::max));
        return lastWrites.entrySet().stream()
                .filter(write -> history.returnNs(write.getValue())
                                <= attemptsNs.getOrDefault(write.getKey(), Long.MIN_VALUE)
                        && history.returnNs(write.getValue()) > readsNs.getOrDefault(write.getKey(), Long.MIN_VALUE))
                .findFirst()
                .filter(_ -> !model.equals("set") || hasUnseenElement())
                .map(write -> "no final read" + ofKey() + " has succeeded after "
                        + Doubts.quote(history, write.getValue()) + ", so a lost write would not show" + REMEDY);
    }

    /** A call that is no transaction is one step on the whole object. A {@code contains} sees only a part of it. */
    private List<MicroOperation> steps(Shape shape) {
        if (model.equals("multi-register") || model.equals("list-append")) {
            return MicroOperation.of(shape, model.equals("list-append"));
        }
        return shape.function().equals("contains") && shape.outcome() == Outcome.OK
                ? List.of()
                : List.of(new MicroOperation(isRead(shape), Nil.NIL, Nil.NIL));
    }

    private boolean hasUnseenElement() {
        Set<Object> added = new HashSet<>();
        Set<Object> accountedFor = new HashSet<>();
        for (int operation : operations) {
            Shape shape = history.shape(operation);
            if (shape.function().equals("add") && shape.outcome() == Outcome.OK) {
                added.add(Values.canonical(shape.argument()));
            } else if (shape.function().equals("read")) {
                elements(shape).forEach(element -> accountedFor.add(Values.canonical(element)));
            } else if (shape.function().equals("remove") || shape.result().equals(true)) {
                accountedFor.add(Values.canonical(shape.argument()));
            }
        }
        return !accountedFor.containsAll(added);
    }

    private static boolean isRead(Shape shape) {
        return READS.contains(shape.function());
    }

    private static Collection<?> elements(Shape shape) {
        return shape.result() instanceof Collection<?> all ? all : List.of();
    }

    private String ofKey() {
        Object key = history.shape(operations[0]).key();
        return key == Nil.NIL ? "" : " of the key " + Shape.text(key);
    }
}
