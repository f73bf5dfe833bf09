package dev.binnacle.checker.cycles;

import dev.binnacle.checker.cycles.RecordedTransaction.MicroOperation;
import dev.binnacle.checker.cycles.RecordedTransaction.MicroOperationKind;
import dev.binnacle.checker.cycles.WriteIndex.KeyVersion;
import dev.binnacle.history.Nil;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The order of the values of each key, and the dependencies that follow from it. For lists the longest read gives the order. For
 * registers a transaction that reads a value and then writes another orders these two, and the initial value is the first.
 */
final class VersionOrders {
    /** Readers of the initial value precede all first writers; with more pairs these edges are left out. */
    private static final int FIRST_WRITES_MAX = 1 << 14;

    private final List<RecordedTransaction> transactions;
    private final WriteIndex writes;
    private final Map<Object, List<?>> longestRead;
    private final Map<KeyVersion, List<Integer>> readers = new HashMap<>(); // of registers
    private final Map<Object, List<Integer>> firstWriters =
            new HashMap<>(); // of registers: those that read no other value
    private final Map<Object, List<Integer>> unreadAppends = new HashMap<>(); // they follow all appends that were read

    VersionOrders(List<RecordedTransaction> transactions, WriteIndex writes, Map<Object, List<?>> longestRead) {
        this.transactions = transactions;
        this.writes = writes;
        this.longestRead = longestRead;
        indexRegisters();
        findUnreadAppends();
    }

    private void indexRegisters() {
        for (int index = 0; index < transactions.size(); index++) {
            Set<Object> seen = new HashSet<>();
            for (MicroOperation operation : transactions.get(index).microOperations()) {
                boolean isFirst = seen.add(operation.key());
                if (operation.kind() == MicroOperationKind.WRITE
                        && isFirst
                        && transactions.get(index).isOk()) {
                    firstWriters
                            .computeIfAbsent(operation.key(), each -> new ArrayList<>(2))
                            .add(index);
                }
                boolean isRegisterRead = operation.kind() == MicroOperationKind.READ
                        && transactions.get(index).isOk()
                        && !(operation.value() instanceof List);
                if (isRegisterRead) {
                    readers.computeIfAbsent(
                                    new KeyVersion(operation.key(), operation.value()), each -> new ArrayList<>(2))
                            .add(index);
                }
            }
        }
    }

    private void findUnreadAppends() {
        Map<Object, Set<Object>> read = new HashMap<>();
        longestRead.forEach((key, list) -> read.put(key, new HashSet<>(list)));
        for (int index = 0; index < transactions.size(); index++) {
            for (MicroOperation operation : transactions.get(index).microOperations()) {
                boolean isUnread = operation.kind() == MicroOperationKind.APPEND
                        && transactions.get(index).isOk()
                        && !read.getOrDefault(operation.key(), Set.of()).contains(operation.value());
                if (isUnread) {
                    unreadAppends
                            .computeIfAbsent(operation.key(), each -> new ArrayList<>())
                            .add(index);
                }
            }
        }
    }

    /** Adds the edges that follow from the version orders. */
    void addEdges(DependencyGraph graph) {
        longestRead.forEach((key, list) -> {
            int before = WriteIndex.NONE;
            for (Object value : list) {
                int writer = writes.committedWriter(key, value);
                graph.add(before, writer, DependencyGraph.WW);
                before = writer == WriteIndex.NONE ? before : writer;
            }
            for (int later : unreadAppends.getOrDefault(key, List.of())) {
                graph.add(before, later, DependencyGraph.WW);
            }
        });
        for (int index = 0; index < transactions.size(); index++) {
            if (transactions.get(index).isOk()) {
                addEdges(graph, index);
            }
        }
        addInitialReads(graph);
    }

    private void addEdges(DependencyGraph graph, int index) {
        Map<Object, Object> lastRead = new HashMap<>();
        for (MicroOperation operation : transactions.get(index).microOperations()) {
            boolean isRead = operation.kind() == MicroOperationKind.READ;
            if (isRead && (operation.value() instanceof List || operation.value() == Nil.NIL)) {
                addListEdges(graph, index, operation);
            }
            if (isRead && !(operation.value() instanceof List)) {
                graph.add(writes.committedWriter(operation.key(), operation.value()), index, DependencyGraph.WR);
                lastRead.put(operation.key(), operation.value());
            } else if (operation.kind() == MicroOperationKind.WRITE && lastRead.containsKey(operation.key())) {
                KeyVersion before = new KeyVersion(operation.key(), lastRead.getOrDefault(operation.key(), Nil.NIL));
                graph.add(writes.committedWriter(before.key(), before.value()), index, DependencyGraph.WW);
                // This transaction wrote the next value, so all other readers of the last one precede it.
                readers.getOrDefault(before, List.of()).forEach(reader -> graph.add(reader, index, DependencyGraph.RW));
                lastRead.remove(operation.key());
            }
        }
    }

    private void addListEdges(DependencyGraph graph, int index, MicroOperation operation) {
        List<?> list = operation.list();
        List<?> known = longestRead.getOrDefault(operation.key(), List.of());
        boolean isCompatible = list.isEmpty()
                || (list.size() <= known.size() && known.get(list.size() - 1).equals(list.get(list.size() - 1)));
        if (!isCompatible) {
            return;
        }
        int others = list.size();
        while (others > 0 && writes.writer(operation.key(), list.get(others - 1)) == index) {
            others--;
        }
        if (others > 0) {
            graph.add(writes.committedWriter(operation.key(), list.get(others - 1)), index, DependencyGraph.WR);
        }
        int next = nextWriter(operation.key(), known, list.size());
        if (next != WriteIndex.NONE) {
            graph.add(index, next, DependencyGraph.RW);
        } else {
            unreadAppends
                    .getOrDefault(operation.key(), List.of())
                    .forEach(later -> graph.add(index, later, DependencyGraph.RW));
        }
    }

    private int nextWriter(Object key, List<?> known, int position) {
        for (int at = position; at < known.size(); at++) {
            int writer = writes.committedWriter(key, known.get(at));
            if (writer != WriteIndex.NONE) {
                return writer;
            }
        }
        return WriteIndex.NONE;
    }

    /** A transaction that read the initial value of a register precedes all its writers. */
    private void addInitialReads(DependencyGraph graph) {
        firstWriters.forEach((key, first) -> {
            List<Integer> initialReaders = readers.getOrDefault(new KeyVersion(key, Nil.NIL), List.of());
            if ((long) initialReaders.size() * first.size() <= FIRST_WRITES_MAX) {
                for (int reader : initialReaders) {
                    first.forEach(writer -> graph.add(reader, writer, DependencyGraph.RW));
                }
            }
        });
    }

    /** Describes an edge with its key and values: {@code wr x 1}. */
    String describe(int from, int target, int reason) {
        String values = switch (reason) {
            case DependencyGraph.WR -> observedValue(from, target);
            case DependencyGraph.WW -> overwrittenValue(from, target);
            case DependencyGraph.RW -> missedValue(from, target);
            default -> "";
        };
        return DependencyGraph.name(reason) + (values.isEmpty() ? "" : " " + values);
    }

    private String observedValue(int writer, int reader) {
        for (MicroOperation operation : transactions.get(reader).microOperations()) {
            if (operation.kind() == MicroOperationKind.READ) {
                List<?> values = operation.value() instanceof List<?> list ? list : List.of(operation.value());
                for (int at = values.size() - 1; at >= 0; at--) {
                    if (writes.writer(operation.key(), values.get(at)) == writer) {
                        return operation.key() + " " + values.get(at);
                    }
                }
            }
        }
        return "";
    }

    private String overwrittenValue(int first, int second) {
        for (MicroOperation before : transactions.get(first).microOperations()) {
            for (MicroOperation after : transactions.get(second).microOperations()) {
                boolean areWrites = before.kind() != MicroOperationKind.READ && after.kind() != MicroOperationKind.READ;
                if (areWrites && before.key().equals(after.key())) {
                    return before.key() + " " + before.value() + ", then " + after.value();
                }
            }
        }
        return "";
    }

    private String missedValue(int reader, int writer) {
        for (MicroOperation read : transactions.get(reader).microOperations()) {
            for (MicroOperation write : transactions.get(writer).microOperations()) {
                boolean isMissed = read.kind() == MicroOperationKind.READ
                        && write.kind() != MicroOperationKind.READ
                        && read.key().equals(write.key())
                        && !read.value().equals(write.value())
                        && !read.list().contains(write.value());
                if (isMissed) {
                    List<?> list = read.list();
                    Object last = list.isEmpty()
                            ? read.value() instanceof List ? Nil.NIL : read.value()
                            : list.get(list.size() - 1);
                    return read.key() + " " + last + ", then " + write.value();
                }
            }
        }
        return "";
    }
}
