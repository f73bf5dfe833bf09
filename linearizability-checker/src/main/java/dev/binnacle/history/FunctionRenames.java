package dev.binnacle.history;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gives the functions of a history, and the steps of its transactions, the names that a model has for them. */
final class FunctionRenames {
    private final Map<String, String> newNames;
    private final Set<String> used = new HashSet<>();

    /** @param newNames by the name in the history */
    FunctionRenames(Map<String, String> newNames) {
        this.newNames = newNames;
    }

    String function(String name) {
        String renamed = newNames.get(name);
        if (renamed != null) {
            used.add(name);
        }
        return renamed == null ? name : renamed;
    }

    /** Renames the first element of each step {@code [function key value]} in the value of a transaction. */
    Object steps(String function, Object value) {
        if (newNames.isEmpty() || !function.equals("txn") || !(value instanceof List<?> items)) {
            return value;
        }
        List<Object> renamed = new ArrayList<>(items.size());
        for (Object item : items) {
            renamed.add(
                    item instanceof List<?> step && step.size() == 3 && step.get(0) instanceof String name
                            ? List.of(function(name), step.get(1), step.get(2))
                            : steps(function, item)); // the steps may be the second half of [key value]
        }
        return List.copyOf(renamed);
    }

    /** @throws IllegalArgumentException if a function to rename has not occurred */
    void requireAllUsed() {
        for (String name : newNames.keySet()) {
            if (!used.contains(name)) {
                throw new IllegalArgumentException("the history has no function '" + name + "' to rename");
            }
        }
    }
}
