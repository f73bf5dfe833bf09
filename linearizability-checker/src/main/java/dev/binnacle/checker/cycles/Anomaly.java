package dev.binnacle.checker.cycles;

import java.util.List;

/**
 * Something that a consistency model forbids.
 *
 * @param name as in Elle, for example {@code G-single}
 * @param transactions those that show it
 * @param reasons for a cycle: why each transaction precedes the next one, and the last one the first; otherwise empty
 */
record Anomaly(String name, String description, List<Integer> transactions, List<String> reasons) {
    /** The name for a cycle that depends on the order of versions, and that every such order has in some form. */
    static final String NO_ORDER = "no-version-order";

    Anomaly {
        transactions = List.copyOf(transactions);
        reasons = List.copyOf(reasons);
    }

    static Anomaly of(String name, String description, Integer... transactions) {
        return new Anomaly(name, description, List.of(transactions), List.of());
    }

    /** Whether the anomaly rules out the model. One without a version order is found for the required model only. */
    boolean violates(ConsistencyModel model) {
        return name.equals(NO_ORDER) || model.forbidsAny(List.of(name));
    }
}
