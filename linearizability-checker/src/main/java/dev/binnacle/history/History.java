package dev.binnacle.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A history in columns: about 40 bytes for each operation and one {@link Shape} for equal ones. Operations are numbered
 * in the order of their calls.
 *
 * <p>{@code events} holds the real-time order, the only order that linearizability depends on: a call or a return in
 * each number. An operation of unknown outcome has no return. Where a call and a return have the same time, the call
 * comes first: the two operations then count as concurrent, which is the weaker assumption.
 */
public final class History {
    private final int[] clients;
    private final int[] shapeOf;
    private final long[] callNs;
    private final long[] returnNs;
    private final int[] events;
    private final List<Shape> shapes;
    private final HistorySource source;
    private final EventPlaces places;
    private final String[] clientNames;

    History(
            HistoryColumns columns,
            int[] events,
            List<Shape> shapes,
            HistorySource source,
            EventPlaces places,
            String[] clientNames) {
        this.clients = columns.clients();
        this.shapeOf = columns.shapeOf();
        this.callNs = columns.callNs();
        this.returnNs = columns.returnNs();
        this.events = events;
        this.shapes = List.copyOf(shapes);
        this.source = source;
        this.places = places;
        this.clientNames = clientNames;
    }

    public int size() {
        return clients.length;
    }

    public HistorySource source() {
        return source;
    }

    public List<Shape> shapes() {
        return shapes;
    }

    public int client(int operation) {
        return clients[operation];
    }

    /** The client as reports name it: {@code client 3}, or its name in the file if that is not a number. */
    public String clientName(int operation) {
        return clientName(clients[operation], clientNames);
    }

    /** The client of a failed call, as reports name it. */
    public String clientName(FailedCall call) {
        return clientName(call.client(), clientNames);
    }

    static String clientName(int client, String[] names) {
        int named = client - HistoryBuilder.FIRST_NAMED_CLIENT;
        return named >= 0 && named < names.length
                ? names[named].equals(Nil.NIL.toString()) ? "the client" : "client " + names[named]
                : "client " + client;
    }

    /** The calls with an argument that are left out because they are reported as failed. */
    public List<FailedCall> failedCalls() {
        return Collections.unmodifiableList(places.failed());
    }

    /** The reads, removals and drains that are left out because they are reported as failed. */
    public List<FailedCall> failedReads() {
        return Collections.unmodifiableList(places.failedReads());
    }

    /** The line of the file with the call or the return of an operation; 0 if it is not known. */
    public int line(int operation, boolean isReturn) {
        return places.line(eventOf(operation, isReturn));
    }

    /**
     * The {@code :index} of the call or the return in a file of Jepsen, or else its position among the events of that
     * file; -1 in other formats.
     */
    public int index(int operation, boolean isReturn) {
        return places.index(eventOf(operation, isReturn));
    }

    /** Whether the operation is marked as a final read, which the test made after the system had time to converge. */
    public boolean isFinal(int operation) {
        return places.isFinal(operation);
    }

    /** Whether the file marks any operation as final, even one that failed and was left out. */
    public boolean marksFinalReads() {
        return places.hasFinalMark();
    }

    /**
     * Returns the history that these operations alone would have been, in the same order.
     *
     * @param operations ascending numbers of operations
     */
    public History select(int[] operations) {
        int[] numberAfter = new int[size()];
        Arrays.fill(numberAfter, -1);
        int[] selectedShapeOf = new int[operations.length];
        for (int number = 0; number < operations.length; number++) {
            numberAfter[operations[number]] = number;
            selectedShapeOf[number] = shapeOf[operations[number]];
        }
        int[] kept = new int[Math.min(events.length, 2 * operations.length)];
        int count = 0;
        for (int event : events) {
            int number = numberAfter[operationOf(event)];
            if (number >= 0) {
                kept[count++] = eventOf(number, isReturn(event));
            }
        }
        return derive(operations, selectedShapeOf, shapes, Arrays.copyOf(kept, count));
    }

    /** Returns the history with other shapes, and without the operations for whose shape there is none. */
    public History retainShapes(Function<Shape, Optional<Shape>> change) {
        List<Shape> retained = new ArrayList<>();
        int[] indexAfter = new int[shapes.size()];
        for (int index = 0; index < indexAfter.length; index++) {
            Optional<Shape> changed = change.apply(shapes.get(index));
            indexAfter[index] = changed.isPresent() ? retained.size() : -1;
            changed.ifPresent(retained::add);
        }
        int[] changed = IntStream.of(shapeOf).map(index -> indexAfter[index]).toArray();
        HistoryColumns columns = new HistoryColumns(clients, changed, callNs, returnNs);
        return new History(columns, events, retained, source, places, clientNames)
                .select(IntStream.range(0, size())
                        .filter(operation -> changed[operation] >= 0)
                        .toArray());
    }

    public History withSource(HistorySource other) {
        HistoryColumns columns = new HistoryColumns(clients, shapeOf, callNs, returnNs);
        return new History(columns, events, shapes, other, places, clientNames);
    }

    /** Returns the same history with another call or result of one operation. */
    public History replace(int operation, Shape shape) {
        return replace(new int[] {operation}, new Shape[] {shape});
    }

    /** Returns the same history with other calls or results of some operations. */
    public History replace(int[] operations, Shape[] replacements) {
        List<Shape> more = new ArrayList<>(shapes);
        int[] changed = shapeOf.clone();
        for (int index = 0; index < operations.length; index++) {
            changed[operations[index]] = more.size();
            more.add(replacements[index]);
        }
        return new History(
                new HistoryColumns(clients, changed, callNs, returnNs), events, more, source, places, clientNames);
    }

    /** Returns the same history with the names of its functions in lower case, as the built-in models have them. */
    public History withLowerCaseFunctions() {
        Set<String> functions = new HashSet<>();
        for (Shape shape : shapes) {
            functions.add(shape.function());
        }
        boolean isChanged = false;
        for (String function : functions) {
            isChanged |= !function.toLowerCase(Locale.ROOT).equals(function);
        }
        return isChanged
                ? retainShapes(shape -> Optional.of(new Shape(
                        shape.function().toLowerCase(Locale.ROOT),
                        shape.key(),
                        shape.argument(),
                        shape.result(),
                        shape.outcome())))
                : this;
    }

    /** Returns a history of the same file, whose operations stand for these ones. */
    History derive(int[] origins, int[] newShapeOf, List<Shape> newShapes, int[] newEvents) {
        int count = origins.length;
        HistoryColumns columns = new HistoryColumns(new int[count], newShapeOf, new long[count], new long[count]);
        for (int number = 0; number < count; number++) {
            columns.clients()[number] = clients[origins[number]];
            columns.callNs()[number] = callNs[origins[number]];
            columns.returnNs()[number] = returnNs[origins[number]];
        }
        return new History(columns, newEvents, newShapes, source, places.inOrder(origins), clientNames);
    }

    /**
     * Returns the same history with other names for some functions and steps of transactions.
     *
     * @param newNames by the present name
     * @throws IllegalArgumentException if the history has no function with one of these names
     */
    public History withRenamedFunctions(Map<String, String> newNames) {
        if (newNames.isEmpty()) {
            return this;
        }
        FunctionRenames renames = new FunctionRenames(newNames);
        List<Shape> renamed = new ArrayList<>(shapes.size());
        for (Shape shape : shapes) {
            String function = renames.function(shape.function());
            renamed.add(new Shape(
                    function,
                    shape.key(),
                    renames.steps(function, shape.argument()),
                    renames.steps(function, shape.result()),
                    shape.outcome()));
        }
        renames.requireAllUsed();
        return new History(
                new HistoryColumns(clients, shapeOf, callNs, returnNs), events, renamed, source, places, clientNames);
    }

    /** The index into {@link #shapes()}. */
    public int shapeIndex(int operation) {
        return shapeOf[operation];
    }

    public Shape shape(int operation) {
        return shapes.get(shapeOf[operation]);
    }

    public long callNs(int operation) {
        return callNs[operation];
    }

    public long returnNs(int operation) {
        return returnNs[operation];
    }

    public int eventCount() {
        return events.length;
    }

    /** Returns an event, which {@link #operationOf} and {@link #isReturn} take apart. */
    public int event(int position) {
        return events[position];
    }

    /** Returns the event for the call or the return of an operation. */
    public static int eventOf(int operation, boolean isReturn) {
        return operation << 1 | (isReturn ? 1 : 0);
    }

    /** Returns the operation that an event belongs to. */
    public static int operationOf(int event) {
        return event >> 1;
    }

    /** Whether an event is a return and not a call. */
    public static boolean isReturn(int event) {
        return (event & 1) != 0;
    }

    /** Returns the operations of each key in the order of calls, with the keys in the order of their first calls. */
    public List<int[]> operationsByKey() {
        Map<Object, IntStream.Builder> byKey = new LinkedHashMap<>();
        for (int operation = 0; operation < size(); operation++) {
            Object key = shape(operation).key();
            byKey.computeIfAbsent(
                            key instanceof Integer number ? (Object) number.longValue() : key,
                            each -> IntStream.builder())
                    .add(operation);
        }
        return byKey.values().stream().map(each -> each.build().toArray()).toList();
    }

    /** Whether a client called an operation before its last one returned, so that real time does not order the two. */
    public boolean hasOverlappingCallsOfOneClient() {
        Set<Integer> busy = new HashSet<>();
        for (int event : events) {
            int operation = operationOf(event);
            if (isReturn(event)) {
                busy.remove(client(operation));
            } else if (returnNs(operation) == Operation.NEVER
                    ? busy.contains(client(operation))
                    : !busy.add(client(operation))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the first operation that its client called at an earlier time than its last one returned, so that the
     * client is no single session; -1 if there is none.
     */
    public int firstCallOfBusyClient() {
        Map<Integer, Long> busyUntilNs = new HashMap<>();
        int count = source.hasRealTime() && hasOverlappingCallsOfOneClient() ? size() : 0;
        for (int operation = 0; operation < count; operation++) {
            if (callNs[operation] < busyUntilNs.getOrDefault(clients[operation], Long.MIN_VALUE)) {
                return operation;
            }
            if (returnNs[operation] != Operation.NEVER) {
                busyUntilNs.put(clients[operation], returnNs[operation]);
            }
        }
        return -1;
    }

    public Operation operation(int id) {
        return new Operation(id, clients[id], callNs[id], returnNs[id], shape(id));
    }
}
