package dev.binnacle.checker.monitor;

import dev.binnacle.checker.model.DrainedQueue;
import dev.binnacle.checker.model.Values;
import dev.binnacle.checker.monitor.Decision.Flaw;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a queue or stack, each named by the call that inserts it. Values that are inserted more than once
 * are left out, until {@link #with} says which call has received which copy. An insertion without a response
 * counts only if its element was received: otherwise it need not have happened, and it could explain nothing.
 */
final class Elements {
    static final int NONE = -1;
    private static final int REPEATED = -2;

    final Calls calls;

    /** In the order of their calls, like the next two. */
    final int[] all;

    /** The removals that found no element. */
    final int[] empties;

    /** The removals without a response. */
    final int[] unanswered;

    private final History history;
    private final int[] receiver; // by element: the call that returned it
    private final int[] received; // by call: the element that it returned
    private final int[] remover; // by element: its receiver, or the removal without a response that is given to it
    private final Map<Object, Copies> repeated = new LinkedHashMap<>();
    private Decision.@Nullable Refutation misuse;

    Elements(History history, Calls calls) {
        this.history = history;
        this.calls = calls;
        int size = calls.operations.length;
        this.receiver = new int[size];
        this.received = new int[size];
        Arrays.fill(receiver, NONE);
        Arrays.fill(received, NONE);
        Map<Object, Integer> byValue = findInsertions();
        IntStream.Builder withoutElement = IntStream.builder();
        IntStream.Builder withoutResponse = IntStream.builder();
        for (int call = 0; call < size; call++) {
            Shape shape = shape(call);
            if (inserts(shape)) {
                continue;
            }
            if (shape.outcome() == Outcome.UNKNOWN) {
                withoutResponse.add(call);
            } else if (foundEmpty(call)) {
                withoutElement.add(call);
            } else {
                receive(call, byValue.getOrDefault(Values.canonical(shape.result()), NONE));
            }
        }
        this.empties = withoutElement.build().toArray();
        this.unanswered = withoutResponse.build().toArray();
        this.remover = receiver.clone();
        this.all = IntStream.range(0, size)
                .filter(call -> receiver[call] != NONE || isUniqueAndAcknowledged(call))
                .toArray();
    }

    private Elements(Elements unique, List<Copies.Matching> matchings) {
        this.history = unique.history;
        this.calls = unique.calls;
        this.empties = unique.empties;
        this.unanswered = unique.unanswered;
        this.receiver = unique.receiver.clone();
        this.received = unique.received.clone();
        BitSet present = new BitSet(receiver.length);
        IntStream.of(unique.all).forEach(present::set);
        for (Copies.Matching matching : matchings) {
            for (int index = 0; index < matching.sources().size(); index++) {
                int element = matching.sources().get(index);
                receiver[element] = matching.copies().removals.get(index);
                received[receiver[element]] = element;
            }
            matching.copies().insertions.stream()
                    .filter(element -> isReceived(element) || calls.last[element] < calls.never)
                    .forEach(present::set);
        }
        this.remover = receiver.clone();
        this.all = present.stream().toArray();
    }

    /** Returns these elements, and the copies of some repeated values as elements of their own. */
    Elements with(List<Copies.Matching> matchings) {
        return new Elements(this, matchings);
    }

    private Map<Object, Integer> findInsertions() {
        Map<Object, Integer> byValue = HashMap.newHashMap(calls.operations.length / 2);
        for (int call = 0; call < calls.operations.length; call++) {
            Shape shape = shape(call);
            Integer earlier = inserts(shape) ? byValue.put(Values.canonical(shape.argument()), call) : null;
            if (earlier != null) {
                byValue.put(Values.canonical(shape.argument()), REPEATED);
                copiesOf(shape.argument())
                        .insertions
                        .addAll(earlier == REPEATED ? List.of(call) : List.of(earlier, call));
            }
        }
        return byValue;
    }

    private Copies copiesOf(Object value) {
        return repeated.computeIfAbsent(Values.canonical(value), _ -> new Copies(calls));
    }

    private boolean isUniqueAndAcknowledged(int call) {
        return inserts(shape(call))
                && calls.last[call] < calls.never
                && !repeated.containsKey(Values.canonical(shape(call).argument()));
    }

    private void receive(int call, int element) {
        if (element == NONE) {
            noteMisuse(Flaw.NEVER_INSERTED, call, List.of());
        } else if (element == REPEATED) {
            copiesOf(shape(call).result()).removals.add(call);
        } else if (receiver[element] != NONE) {
            noteMisuse(Flaw.REMOVED_TWICE, call, List.of(element));
        } else {
            receiver[element] = call;
            received[call] = element;
            if (calls.last[call] < calls.first[element]) {
                noteMisuse(Flaw.REMOVED_BEFORE_INSERTED, call, List.of(element));
            }
        }
    }

    private void noteMisuse(Flaw flaw, int call, List<Integer> involved) {
        if (misuse == null) {
            misuse = new Decision.Refutation(flaw, calls.operations[call], callsOf(call, involved), List.of(), 0);
        }
    }

    private Shape shape(int call) {
        return history.shape(calls.operations[call]);
    }

    private static boolean inserts(Shape shape) {
        return shape.function().equals("enqueue") || shape.function().equals("push");
    }

    /** Returns the first removal that is wrong in whatever order the elements leave. */
    Optional<Decision> findMisuse() {
        return Optional.ofNullable(misuse);
    }

    /** The values that are inserted more than once. */
    List<Copies> repeated() {
        return List.copyOf(repeated.values());
    }

    boolean foundEmpty(int call) {
        Shape shape = shape(call);
        return !inserts(shape)
                && (shape.outcome() == Outcome.REFUSED || (shape.outcome() == Outcome.OK && shape.result() == Nil.NIL));
    }

    boolean isReceived(int element) {
        return receiver[element] != NONE;
    }

    /** The elements that nobody has received, in the order in which their insertions returned. */
    int[] unreceived() {
        return calls.sort(IntStream.of(all).filter(each -> !isReceived(each)).toArray(), each -> calls.last[each]);
    }

    /** Gives the first removal without a response to the first of these elements, and so on. */
    void matchUnanswered(int[] unreceived) {
        for (int index = 0; index < unreceived.length; index++) {
            remover[unreceived[index]] = index < unanswered.length ? unanswered[index] : NONE;
        }
    }

    /** Gives the first removal without a response to each of these elements, which allows more than any matching. */
    void shareFirstUnanswered(int[] unreceived) {
        for (int element : unreceived) {
            remover[element] = unanswered.length > 0 ? unanswered[0] : NONE;
        }
    }

    /** The call that removes the element; {@link #NONE} if it stays. */
    int remover(int element) {
        return remover[element];
    }

    int removalFirst(int element) {
        return remover[element] == NONE ? calls.never : calls.first[remover[element]];
    }

    int removalLast(int element) {
        return remover[element] == NONE ? calls.never : calls.last[remover[element]];
    }

    /** The element that the same drain has received before this step, if real time does not order the two. */
    int drainedBefore(int removal) {
        int step = removal;
        while (step != NONE && DrainedQueue.followsStep(shape(step))) {
            if (received[--step] != NONE) {
                return received[step];
            }
        }
        return NONE;
    }

    /** The element that the call has received; {@link #NONE} if there is none. */
    int receivedBy(int call) {
        return received[call];
    }

    /** Blames the receiver of one of the elements: the one that returns first. */
    Decision refuteOrder(Collection<Integer> involved) {
        int failing = NONE;
        for (int element : involved) {
            if (isReceived(element) && (failing == NONE || calls.last[receiver[element]] < calls.last[failing])) {
                failing = receiver[element];
            }
        }
        return refute(Flaw.OUT_OF_ORDER, failing, involved);
    }

    Decision refute(Flaw flaw, int failing, Collection<Integer> involved) {
        List<Integer> lost = involved.stream()
                .filter(element -> !isReceived(element))
                .map(element -> calls.operations[element])
                .distinct()
                .sorted()
                .toList();
        int endSlot = involved.stream()
                .filter(this::isReceived)
                .mapToInt(this::removalLast)
                .reduce(calls.last[failing], Math::max);
        long unansweredCount = IntStream.of(unanswered)
                .filter(call -> !lost.isEmpty() && calls.first[call] <= endSlot)
                .count();
        return new Decision.Refutation(
                flaw, calls.operations[failing], callsOf(failing, involved), lost, (int) unansweredCount);
    }

    private List<Integer> callsOf(int failing, Collection<Integer> involved) {
        TreeSet<Integer> operations = new TreeSet<>(List.of(calls.operations[failing]));
        for (int element : involved) {
            operations.add(calls.operations[element]);
            if (isReceived(element)) {
                operations.add(calls.operations[receiver[element]]);
            }
        }
        return List.copyOf(operations);
    }
}
