package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest.Compare;
import dev.binnacle.checker.etcd.EtcdRequest.Put;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes of one key without a response, in the order of calls, by kind. Unconditional puts whose values were never read
 * are interchangeable, and so are unconditional deletes.
 */
final class IndeterminateWrites {
    private final List<Integer> puts = new ArrayList<>();
    private final List<Integer> deletes = new ArrayList<>();
    private final Map<Long, List<Integer>> putsByMod = new HashMap<>(); // by the revision of the key that they compare
    private final List<Integer> conditional = new ArrayList<>(); // those that are not interchangeable

    /** @param valueMatters whether a response or a compare may tell this put from others */
    void add(int operation, Txn txn, String key, boolean valueMatters) {
        boolean isPut = txn.success().get(0) instanceof Put;
        if (txn.compares().isEmpty() && !valueMatters) {
            (isPut ? puts : deletes).add(operation);
        } else if (isPut
                && txn.compares().size() == 1
                && comparesMod(txn.compares().get(0), key)) {
            putsByMod
                    .computeIfAbsent(txn.compares().get(0).number(), each -> new ArrayList<>(1))
                    .add(operation);
        } else {
            conditional.add(operation);
        }
    }

    private static boolean comparesMod(Compare compare, String key) {
        return compare.requiresMod() && compare.key().equals(key);
    }

    List<Integer> puts() {
        return puts;
    }

    List<Integer> deletes() {
        return deletes;
    }

    /** Returns the puts that succeed only while the key has this revision, 0 for absent. */
    List<Integer> putsComparing(long mod) {
        return putsByMod.getOrDefault(mod, List.of());
    }

    List<Integer> conditional() {
        return conditional;
    }

    /** Whether a put, or a delete, was called by then. */
    boolean hasCalledBy(boolean put, EtcdOperations operations, long instantNs) {
        if (!put) {
            return isCalled(deletes, operations, instantNs) || isCalled(conditional, operations, instantNs);
        }
        return isCalled(puts, operations, instantNs)
                || isCalled(conditional, operations, instantNs)
                || putsByMod.values().stream().anyMatch(each -> isCalled(each, operations, instantNs));
    }

    private static boolean isCalled(List<Integer> writes, EtcdOperations operations, long instantNs) {
        return !writes.isEmpty() && operations.callNs(writes.get(0)) <= instantNs;
    }
}
