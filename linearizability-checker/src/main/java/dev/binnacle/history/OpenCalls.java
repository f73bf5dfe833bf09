package dev.binnacle.history;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Matches each result with the open call of its client, for formats that record events. */
final class OpenCalls {
    private final HistoryBuilder builder;
    private final Map<Integer, Call> open = new HashMap<>();

    /** A call that has not returned. */
    record Call(int operation, String function, Object key, Object argument) {}

    OpenCalls(HistoryBuilder builder) {
        this.builder = builder;
    }

    /** Returns the call with its number. */
    Call invoke(int client, long atNs, String function, Object key, Object argument) throws IOException {
        if (open.containsKey(client)) {
            throw new IOException(builder.clientName(client) + " calls '" + function
                    + "' while its last call is open; a client has one call at a time");
        }
        Call opened = new Call(builder.invoke(client, atNs, function, key, argument), function, key, argument);
        open.put(client, opened);
        return opened;
    }

    /**
     * Returns the call that a completion belongs to.
     *
     * @param function that of the completion, {@link Nil} if it names none; likewise the key
     */
    Call take(int client, Object function, Object key) throws IOException {
        Call call = open.remove(client);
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
