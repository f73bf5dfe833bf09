package dev.binnacle.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Matches each result with the open call of its client, for formats that record events.
 *
 * <p>A client has one call at a time, except in a drain, whose steps public tests of Jepsen record in two ways: as
 * whole dequeues inside the drain, or as completions of dequeues between which the call of the drain is repeated.
 */
final class OpenCalls {
    private final HistoryBuilder builder;
    private final Map<Integer, Call> open = new HashMap<>();

    private final Map<Integer, Call> outerDrains = new HashMap<>(); // by client, once it has called a step
    private final Map<Integer, List<Object>> drained = new HashMap<>(); // by client: the steps that had no call

    /** A call that has not returned. */
    record Call(int operation, String function, Object key, Object argument) {}

    OpenCalls(HistoryBuilder builder) {
        this.builder = builder;
    }

    /** Returns the call with its number. */
    Call invoke(int client, long atNs, String function, Object key, Object argument) throws IOException {
        Call outer = open.get(client);
        if (outer != null && outer.function.equals("drain") && function.equals("dequeue")) {
            outerDrains.put(client, outer);
        } else if (outer != null) {
            throw new IOException(builder.clientName(client) + " calls '" + function
                    + "' while its last call is open; a client has one call at a time");
        }
        Call opened = new Call(builder.invoke(client, atNs, function, key, argument), function, key, argument);
        open.put(client, opened);
        return opened;
    }

    /** Returns whether the event only adds to an open drain, and must not be read as a call or a completion. */
    boolean continuesDrain(int client, String type, Object function, Object value) {
        boolean isStep = type.equals("ok") && function.equals("dequeue");
        Call call = isStep || !drained.isEmpty() ? open.get(client) : null;
        if (call == null || !call.function.equals("drain")) {
            return false;
        }
        if (isStep) {
            drained.computeIfAbsent(client, _ -> new ArrayList<>()).add(value);
        }
        return isStep || (type.equals("invoke") && function.equals("drain") && drained.containsKey(client));
    }

    /** Returns the result of a call that {@link #take} has returned: the steps of a drain, or else the value. */
    Object result(int client, Object value) {
        List<Object> steps = drained.isEmpty() ? null : drained.remove(client);
        return steps != null && !(value instanceof Collection) ? steps : value;
    }

    /**
     * Returns the call that a completion belongs to.
     *
     * @param function that of the completion, {@link Nil} if it names none; likewise the key
     */
    Call take(int client, Object function, Object key) throws IOException {
        Call outer = outerDrains.isEmpty() || !function.equals("drain") ? null : outerDrains.remove(client);
        Call call = outer != null ? outer : open.remove(client);
        if (call == null) {
            throw new IOException(builder.clientName(client) + " gets a response without an open call");
        }
        if (function != Nil.NIL && !call.function.equalsIgnoreCase(function.toString())) {
            throw new IOException(builder.clientName(client) + " called '" + call.function + "', but this completes '"
                    + function + "'; a completion repeats the function of its call");
        }
        if (key != Nil.NIL && !key.equals(call.key)) {
            throw new IOException(otherKey(call.function, call.key, key));
        }
        return call;
    }

    static String otherKey(String function, Object called, Object completed) {
        return "'" + function + "' was called on the key " + Shape.text(called) + ", but its completion has the key "
                + Shape.text(completed);
    }
}
