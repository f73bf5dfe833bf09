package dev.binnacle.checker.cycles;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What the reads of transactions with unique values show: whose write each one saw, which transactions without a
 * response committed, and the anomalies that need no cycle. A transaction without a response that nobody saw can be
 * taken as aborted, since leaving it out creates no anomaly.
 */
final class Observations {
    final List<RecordedTransaction> transactions;
    final boolean isList;
    final Budget budget;
    final boolean[] isCommitted;

    private final Map<Object, Versions> byKey = new LinkedHashMap<>();
    private final List<Anomaly> anomalies = new ArrayList<>();

    private final Object initial;

    Observations(List<RecordedTransaction> transactions, boolean isList, Object initial, Budget budget) {
        this.budget = budget;
        this.initial = initial;
        this.transactions = transactions;
        this.isList = isList;
        this.isCommitted = new boolean[transactions.size()];
        for (int index = 0; index < transactions.size(); index++) {
            isCommitted[index] = transactions.get(index).isOk();
            addWrites(index);
        }
        for (int index = 0; index < transactions.size(); index++) {
            addReads(index);
        }
        for (Versions versions : byKey.values()) {
            versions.orderWriters(isCommitted);
            findLostUpdates(versions);
        }
    }

    Collection<Versions> keys() {
        return byKey.values();
    }

    Versions versions(Object key) {
        return byKey.computeIfAbsent(key, Versions::new);
    }

    List<Anomaly> anomalies() {
        return anomalies;
    }

    /** Returns the values that a read shows, the latest one last. */
    List<?> valuesShown(MicroOperation read) {
        return isList ? (List<?>) read.value() : read.value() == Nil.NIL ? List.of() : List.of(read.value());
    }

    private void addWrites(int index) {
        List<MicroOperation> steps = transactions.get(index).steps();
        Map<Object, Object> latest = new HashMap<>(4);
        for (int at = 0; at < steps.size(); at++) {
            MicroOperation step = steps.get(at);
            if (!step.isRead()) {
                Map<Object, Versions.Write> writeOf = versions(step.key()).writeOf;
                Object replaced = latest.put(step.key(), step.value());
                Versions.Write before = replaced == null
                        ? null
                        : writeOf.computeIfPresent(
                                replaced,
                                (value, write) -> new Versions.Write(index, write.step(), write.number(), false));
                writeOf.put(
                        step.value(), new Versions.Write(index, at, before == null ? 0 : before.number() + 1, true));
            }
        }
    }

    private void addReads(int index) {
        List<MicroOperation> steps = transactions.get(index).steps();
        Map<Object, MicroOperation> before = new HashMap<>(4); // by key: the latest write, or else the first read
        for (int at = 0; at < steps.size(); at++) {
            MicroOperation step = steps.get(at);
            if (!step.isRead()) {
                before.put(step.key(), step);
                continue;
            }
            List<?> shown = valuesShown(step);
            MicroOperation own = before.putIfAbsent(step.key(), step);
            boolean agrees = own == null
                    || (own.isRead()
                            ? own.value().equals(step.value())
                            : !shown.isEmpty() && shown.getLast().equals(own.value()));
            if (!agrees) {
                add(
                        "internal",
                        "a transaction reads " + text(step.value()) + " from key " + Shape.text(step.key())
                                + ", which contradicts its own earlier reads and writes",
                        index);
            }
            addRead(versions(step.key()), index, at, shown);
        }
    }

    private void addRead(Versions versions, int reader, int step, List<?> shown) {
        int common = Math.min(versions.longest.size(), shown.size());
        boolean isCompatible = !isList || versions.longest.subList(0, common).equals(shown.subList(0, common));
        if (isList && (!isCompatible || shown.size() > common) && new HashSet<>(shown).size() < shown.size()) {
            add("duplicate-elements", "key " + Shape.text(versions.key) + " is read as " + text(shown), reader);
            return;
        }
        if (!checkSources(
                versions,
                reader,
                shown.subList(
                        isList && isCompatible ? Math.max(0, Math.min(common, shown.size() - 1)) : 0, shown.size()))) {
            return;
        }
        if (!isCompatible) {
            versions.isIncompatible = true;
            add(
                    "incompatible-order",
                    "key " + Shape.text(versions.key) + " is read as " + text(versions.longest) + " and as "
                            + text(shown) + "; neither begins with the other",
                    versions.longestReader,
                    reader);
            return;
        }
        if (isList && shown.size() > common) {
            checkOrderOfEachWriter(versions, reader, shown);
            versions.longest = shown;
            versions.longestReader = reader;
        }
        Object last = shown.isEmpty() ? Nil.NIL : shown.getLast();
        Versions.Write write = shown.isEmpty() ? null : versions.writeOf.get(last);
        if (write == null) {
            versions.reads.add(new Versions.Read(reader, step, Versions.INITIAL));
        } else if (write.transaction() == reader && write.step() > step) {
            add("future-read", subject(versions, last) + " is read before the same transaction writes it", reader);
        } else if (write.transaction() != reader && !write.isFinal()) {
            add(
                    "G1b",
                    subject(versions, last) + " is not the last one that its transaction wrote",
                    write.transaction(),
                    reader);
        } else if (write.transaction() != reader) {
            versions.reads.add(new Versions.Read(reader, step, write.transaction()));
        }
    }

    /** Returns whether transactions that may have committed wrote all the values. */
    private boolean checkSources(Versions versions, int reader, List<?> values) {
        Object aborted = null;
        for (Object value : values) {
            Versions.Write write = versions.writeOf.get(value);
            if (write == null) {
                add("garbage-read", subject(versions, value) + " was never written", reader);
                return false;
            }
            if (!transactions.get(write.transaction()).hasFailed()) {
                isCommitted[write.transaction()] = true;
            } else if (aborted == null) {
                aborted = value;
                add(
                        "G1a",
                        subject(versions, value) + " comes from a transaction that failed",
                        write.transaction(),
                        reader);
            }
        }
        return aborted == null;
    }

    /** Each transaction's appends must be in the list in their order, from the first one. */
    private void checkOrderOfEachWriter(Versions versions, int reader, List<?> shown) {
        for (int position = versions.longest.size(); position < shown.size(); position++) {
            Versions.Write write = Objects.requireNonNull(versions.writeOf.get(shown.get(position)));
            if (write.number() > 0 && !hasPredecessor(versions, write, shown.subList(0, position))) {
                versions.isIncompatible = true;
                add(
                        "incompatible-order",
                        "key " + Shape.text(versions.key) + " is read as " + text(shown) + ", where "
                                + text(shown.get(position))
                                + " does not follow the value that its transaction appended before",
                        write.transaction(),
                        reader);
                return;
            }
        }
    }

    private static boolean hasPredecessor(Versions versions, Versions.Write write, List<?> earlier) {
        for (int position = earlier.size() - 1; position >= 0; position--) {
            Versions.Write other = Objects.requireNonNull(versions.writeOf.get(earlier.get(position)));
            if (other.transaction() == write.transaction()) {
                return other.number() == write.number() - 1;
            }
        }
        return false;
    }

    /** Finds transactions that read the same version of a key and both wrote the key. */
    private void findLostUpdates(Versions versions) {
        Map<Integer, Integer> updaters = new HashMap<>(); // by source
        for (Versions.Read read : versions.reads) {
            Integer other =
                    versions.isWrittenBy(read.reader()) ? updaters.putIfAbsent(read.source(), read.reader()) : null;
            if (other != null && other != read.reader()) {
                MicroOperation step = transactions.get(read.reader()).steps().get(read.step());
                add(
                        "lost-update",
                        "both read key " + Shape.text(versions.key) + " as "
                                + text(valuesShown(step).isEmpty() ? Nil.NIL : step.value())
                                + " and then wrote it, so one update is lost",
                        other,
                        read.reader());
            }
        }
    }

    /** Returns a value as the history has it: here nil stands for the initial value of a register. */
    String text(Object value) {
        return Shape.text(value == Nil.NIL ? initial : value);
    }

    private String subject(Versions versions, Object value) {
        return "value " + text(value) + " of key " + Shape.text(versions.key);
    }

    private void add(String name, String description, Integer... involved) {
        anomalies.add(Anomaly.of(name, description, involved));
    }
}
