package dev.binnacle.history;

import dev.binnacle.history.input.EdnReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Completes the calls of which Jepsen says {@code :fail}, in the same way for each file of a run. */
final class JepsenFailures {
    /** These cannot fail by a comparison or for the lack of an element. So an error that they have means neither. */
    private static final Set<String> UNCONDITIONAL = Set.of("read", "get", "r", "write", "put", "w", "enqueue", "push");

    private record Unnamed(int operation, String error, boolean isRemoval) {}

    private final HistoryBuilder builder;
    private final SkippedInput skipped;
    private final List<Unnamed> unnamed = new ArrayList<>();
    private final Set<String> errorsOfAnyCall = new HashSet<>();

    JepsenFailures(HistoryBuilder builder, SkippedInput skipped) {
        this.builder = builder;
        this.skipped = skipped;
    }

    /** Reads how the error in a line of text begins; nil if there is none. The rest of it need not be EDN. */
    static Object readError(EdnReader line) {
        try {
            boolean isList = line.enterList();
            Object first = line.next();
            return isList ? List.of(first == null ? "" : first) : first == null ? Nil.NIL : first;
        } catch (IOException e) {
            return "text that is no name";
        }
    }

    /**
     * A failed transaction is kept, because no read may return its writes. So is a {@link StateError}.
     *
     * @param value that of the completion, in which the tests of queues name the cause
     */
    void complete(OpenCalls.Call call, long timeNs, Object recordedError, Object value) {
        if (call.function().equals("txn")) {
            builder.complete(call.operation(), timeNs, Outcome.REFUSED, Nil.NIL);
            return;
        }
        Object error = recordedError == Nil.NIL && StateError.isRemoval(call.function())
                ? causeIn(value, call)
                : recordedError;
        Optional<StateError> meaning = StateError.of(call.function(), error);
        if (meaning.isEmpty()) {
            if (UNCONDITIONAL.contains(call.function())) {
                errorsOfAnyCall.add(StateError.name(error));
            }
            builder.drop(call.operation());
            skipped.addFailed();
            return;
        }
        builder.refuse(call.operation(), timeNs, meaning.get());
        if (meaning.get() == StateError.UNNAMED) {
            unnamed.add(new Unnamed(call.operation(), StateError.name(error), StateError.isRemoval(call.function())));
        }
    }

    private static Object causeIn(Object value, OpenCalls.Call call) {
        Object inner = call.argument() instanceof List && value instanceof List<?> pair && pair.size() == 2
                ? pair.get(1) // after the key
                : value;
        return inner instanceof String ? inner : Nil.NIL;
    }

    /**
     * To be called after the last event, when the shapes have their meaning. The removals with which a run ends keep
     * both readings in any case, because they may be its drain.
     */
    void finish() {
        int lastSuccess = unnamed.isEmpty() ? -1 : builder.lastSuccess();
        for (Unnamed each : unnamed) {
            if (errorsOfAnyCall.contains(each.error) && !(each.isRemoval && each.operation > lastSuccess)) {
                builder.remove(each.operation);
                skipped.addFailed();
            }
        }
    }
}
