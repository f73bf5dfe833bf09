package dev.binnacle.history;

import dev.binnacle.history.input.Numbers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects operations in one of the two ways in which formats record them: as events in order ({@link #invoke}, {@link
 * #complete}), or as intervals in any order ({@link #add}).
 *
 * <p>Thread-safe. If several threads record events, or if both ways are mixed, the times must come from one clock, such
 * as {@link System#nanoTime}: they decide the order wherever the order of the recording contradicts them.
 *
 * <p>A key, argument or result of {@code null} is {@link Nil#NIL}, and arrays count by their content.
 */
public final class HistoryBuilder {
    private static final int FIRST_CAPACITY = 1 << 8;
    static final int FIRST_NAMED_CLIENT = 1 << 30;
    private static final List<String> READS = List.of("read", "get", "r", "dequeue", "pop", "drain");
    private static final String[] NO_NAMES = {};

    private final List<Shape> shapes = new ArrayList<>();
    private final ShapeTable table = new ShapeTable(shapes);
    private final Map<Integer, Shape> openCalls = new HashMap<>(); // calls without a result yet, by operation
    private final RecordedValues values = new RecordedValues();
    private int[] clients = new int[FIRST_CAPACITY];
    private int[] shapeOf = new int[FIRST_CAPACITY];
    private long[] callNs = new long[FIRST_CAPACITY];
    private long[] returnNs = new long[FIRST_CAPACITY];
    private int[] events = new int[FIRST_CAPACITY];
    private int size;
    private int eventCount;
    private @Nullable Thread lastThread; // that added an event
    private boolean hasSeveralThreads;
    private int invokedCount;

    private EventPlaces places = EventPlaces.NONE;
    private @Nullable Map<Object, Integer> namedClients; // those whose name is not a small whole number

    /** Changes a recorded shape to what it means. */
    interface ShapeChange {
        /** @throws IllegalArgumentException if it has no meaning */
        Shape change(Shape recorded);
    }

    /** Returns the number of a client. A name that is not a small whole number is kept for reports. */
    int client(Object name) {
        Long number = Numbers.whole(name);
        if (number != null && number >= 0 && number < FIRST_NAMED_CLIENT) {
            return number.intValue();
        }
        Map<Object, Integer> known = namedClients;
        if (known == null) {
            known = new HashMap<>();
            namedClients = known;
        }
        Integer client = known.putIfAbsent(name, FIRST_NAMED_CLIENT + known.size());
        return client == null ? FIRST_NAMED_CLIENT + known.size() - 1 : client;
    }

    /** Returns the name of a client as in the file. */
    String clientName(int client) {
        return History.clientName(client, clientNames());
    }

    private String[] clientNames() {
        Map<Object, Integer> known = namedClients;
        if (known == null) {
            return NO_NAMES;
        }
        String[] names = new String[known.size()];
        known.forEach((name, client) -> names[client - FIRST_NAMED_CLIENT] = name.toString());
        return names;
    }

    /**
     * Records where the file has the call or the return of an operation.
     *
     * @param index the {@code :index} of the event, -1 if it has none
     */
    public synchronized void locate(int operation, boolean isReturn, long line, long index) {
        if (places == EventPlaces.NONE) {
            places = new EventPlaces();
        }
        places.set(History.eventOf(operation, isReturn), line, index);
    }

    /** Marks a read that the test made after the system had time to converge, as Jepsen's {@code :final?} does. */
    public synchronized void markFinal(int operation) {
        if (places == EventPlaces.NONE) {
            places = new EventPlaces();
        }
        places.markFinal(operation);
    }

    public synchronized int size() {
        return size;
    }

    /** Adds a call, in event order. Returns the number to pass to {@link #complete}. */
    public synchronized int invoke(
            int client, long atNs, String function, @Nullable Object key, @Nullable Object argument) {
        Shape call = values.of(new Shape(function, orNil(key), orNil(argument), Nil.NIL, Outcome.UNKNOWN));
        int operation = addRow(client, atNs, Operation.NEVER);
        invokedCount++;
        openCalls.put(operation, call);
        addEvent(History.eventOf(operation, false));
        return operation;
    }

    /**
     * Adds the result of a call, in event order. An operation that is never completed stays {@link Outcome#UNKNOWN}.
     */
    public synchronized void complete(int operation, long atNs, Outcome outcome, @Nullable Object result) {
        Shape call = removeOpenCall(operation);
        shapeOf[operation] =
                table.intern(new Shape(call.function(), call.key(), call.argument(), values.of(result), outcome));
        if (outcome != Outcome.UNKNOWN) {
            returnNs[operation] = atNs;
            addEvent(History.eventOf(operation, true));
        }
    }

    /** Removes a call that certainly had no effect and returned no information. */
    public synchronized void drop(int operation) {
        int line = places.line(History.eventOf(operation, false));
        addFailed(new FailedCall(clients[operation], callNs[operation], line, removeOpenCall(operation)));
        remove(operation);
    }

    /** Removes an operation that is not open. */
    void remove(int operation) {
        shapeOf[operation] = -1;
    }

    /** Returns the last call that has succeeded, -1 if there is none. No call may be open. */
    int lastSuccess() {
        int operation = size - 1;
        while (operation >= 0
                && (shapeOf[operation] < 0 || shapes.get(shapeOf[operation]).outcome() != Outcome.OK)) {
            operation--;
        }
        return operation;
    }

    /** Completes a failed call that has returned information. */
    synchronized void refuse(int operation, long atNs, StateError error) {
        Shape call = openCalls.get(operation);
        if (call != null && !call.function().equals("read")) {
            int line = places.line(History.eventOf(operation, false));
            addFailed(new FailedCall(clients[operation], callNs[operation], line, call));
        }
        complete(operation, atNs, Outcome.REFUSED, error);
    }

    /** Keeps a read, which may have been final, and a call with a value that another operation could have seen. */
    void addFailed(FailedCall call) {
        places = places == EventPlaces.NONE ? new EventPlaces() : places;
        if (READS.contains(call.shape().function())) {
            places.failedReads().add(call);
        } else if (call.shape().argument() != Nil.NIL) {
            places.addFailed(call);
        }
    }

    /** Adds an operation with its interval. {@code returnAtNs} is ignored if the outcome is unknown. */
    public synchronized int add(int client, long callAtNs, long returnAtNs, Shape shape) {
        Shape recorded = values.of(shape);
        int operation = addRow(client, callAtNs, shape.outcome() == Outcome.UNKNOWN ? Operation.NEVER : returnAtNs);
        shapeOf[operation] = table.intern(recorded);
        return operation;
    }

    /** Like {@link #add}, but does not look for an equal shape; for formats in which equal shapes are rare. */
    public synchronized int addDistinct(int client, long callAtNs, long returnAtNs, Shape shape) {
        Shape recorded = values.of(shape);
        int operation = addRow(client, callAtNs, shape.outcome() == Outcome.UNKNOWN ? Operation.NEVER : returnAtNs);
        shapeOf[operation] = shapes.size();
        shapes.add(recorded);
        return operation;
    }

    /** Changes all shapes recorded so far. */
    void changeShapes(Path file, ShapeChange change) throws MalformedHistoryException {
        closeOpenCalls();
        for (int index = 0; index < shapes.size(); index++) {
            try {
                shapes.set(index, change.change(shapes.get(index)));
            } catch (IllegalArgumentException e) {
                throw new MalformedHistoryException(file, firstLineOf(index), String.valueOf(e.getMessage()));
            }
        }
        table.clear();
        List<FailedCall> failed = places.failed();
        for (int index = 0; index < failed.size(); index++) {
            failed.set(index, changed(failed.get(index), change));
        }
        List<FailedCall> reads = places.failedReads();
        for (int index = 0; index < reads.size(); index++) {
            reads.set(index, changed(reads.get(index), change));
        }
    }

    private static FailedCall changed(FailedCall call, ShapeChange change) {
        try {
            return new FailedCall(call.client(), call.callNs(), call.line(), change.change(call.shape()));
        } catch (IllegalArgumentException e) {
            return call; // a call that is not judged need not have a meaning
        }
    }

    /** Returns the line that completes the first operation with the shape, or else that of its call. */
    private int firstLineOf(int shape) {
        int operation = 0;
        while (shapeOf[operation] != shape) {
            operation++;
        }
        return Math.max(places.line(History.eventOf(operation, false)), places.line(History.eventOf(operation, true)));
    }

    private void closeOpenCalls() {
        for (Map.Entry<Integer, Shape> open : openCalls.entrySet()) {
            shapeOf[open.getKey()] = table.intern(open.getValue());
        }
        openCalls.clear();
    }

    public synchronized History build(HistorySource source) {
        closeOpenCalls();
        boolean usesTimes = invokedCount < size || (hasSeveralThreads && !areEventsInTimeOrder());
        return usesTimes ? fromIntervals(source) : fromEvents(source);
    }

    private boolean areEventsInTimeOrder() {
        long latestNs = Long.MIN_VALUE;
        for (int position = 0; position < eventCount; position++) {
            long atNs = (History.isReturn(events[position]) ? returnNs : callNs)[History.operationOf(events[position])];
            if (atNs < latestNs) {
                return false;
            }
            latestNs = atNs;
        }
        return true;
    }

    private History fromEvents(HistorySource source) {
        int[] renumbered = new int[size];
        int kept = 0;
        for (int operation = 0; operation < size; operation++) {
            renumbered[operation] = shapeOf[operation] < 0 ? -1 : kept++;
        }
        int[] order = new int[kept];
        for (int operation = 0; operation < size; operation++) {
            if (renumbered[operation] >= 0) {
                order[renumbered[operation]] = operation;
            }
        }
        int[] keptEvents = new int[eventCount];
        int keptEventCount = 0;
        for (int position = 0; position < eventCount; position++) {
            int operation = renumbered[History.operationOf(events[position])];
            if (operation >= 0) {
                keptEvents[keptEventCount++] = History.eventOf(operation, History.isReturn(events[position]));
            }
        }
        return new History(
                columns(order),
                Arrays.copyOf(keptEvents, keptEventCount),
                shapes,
                source,
                places.inOrder(order),
                clientNames());
    }

    private History fromIntervals(HistorySource source) {
        int[] sorted = TimestampSorter.sort(callNs, size);
        int[] byCall = invokedCount == 0
                ? sorted
                : Arrays.stream(sorted)
                        .filter(operation -> shapeOf[operation] >= 0)
                        .toArray();
        long[] returns = new long[byCall.length];
        for (int rank = 0; rank < byCall.length; rank++) {
            returns[rank] = returnNs[byCall[rank]];
        }
        int[] byReturn = TimestampSorter.sort(returns, byCall.length);
        int[] merged = new int[2 * byCall.length];
        int count = 0;
        int nextCall = 0;
        for (int rank : byReturn) {
            long returnAt = returns[rank];
            while (nextCall < byCall.length && (callNs[byCall[nextCall]] <= returnAt || nextCall <= rank)) {
                merged[count++] = History.eventOf(nextCall++, false);
            }
            if (returnAt != Operation.NEVER) {
                merged[count++] = History.eventOf(rank, true);
            }
        }
        return new History(
                columns(byCall), Arrays.copyOf(merged, count), shapes, source, places.inOrder(byCall), clientNames());
    }

    private HistoryColumns columns(int[] order) {
        int count = order.length;
        HistoryColumns columns = new HistoryColumns(new int[count], new int[count], new long[count], new long[count]);
        for (int rank = 0; rank < count; rank++) {
            int operation = order[rank];
            columns.clients()[rank] = clients[operation];
            columns.shapeOf()[rank] = shapeOf[operation];
            columns.callNs()[rank] = callNs[operation];
            columns.returnNs()[rank] = returnNs[operation];
        }
        return columns;
    }

    private static Object orNil(@Nullable Object value) {
        return value == null ? Nil.NIL : value;
    }

    private Shape removeOpenCall(int operation) {
        Shape call = openCalls.remove(operation);
        if (call == null) {
            throw new IllegalArgumentException("operation " + operation + " is not open");
        }
        return call;
    }

    private int addRow(int client, long call, long returned) {
        if (size == clients.length) {
            clients = Arrays.copyOf(clients, size * 2);
            shapeOf = Arrays.copyOf(shapeOf, size * 2);
            callNs = Arrays.copyOf(callNs, size * 2);
            returnNs = Arrays.copyOf(returnNs, size * 2);
        }
        clients[size] = client;
        callNs[size] = call;
        returnNs[size] = returned;
        return size++;
    }

    private void addEvent(int code) {
        hasSeveralThreads |= lastThread != null && !lastThread.equals(Thread.currentThread());
        lastThread = Thread.currentThread();
        if (eventCount == events.length) {
            events = Arrays.copyOf(events, eventCount * 2);
        }
        events[eventCount++] = code;
    }
}
