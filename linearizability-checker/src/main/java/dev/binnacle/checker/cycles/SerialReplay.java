package dev.binnacle.checker.cycles;

import dev.binnacle.checker.model.MicroOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Verifies an order of transactions without code of the search: it runs them one after the other. */
final class SerialReplay {
    private SerialReplay() {}

    /** Whether the order has all transactions that committed, and no read in it differs from the recorded one. */
    static boolean accepts(
            List<RecordedTransaction> transactions,
            int[] order,
            boolean isList,
            Object initial,
            boolean keepsRealTime) {
        Map<Object, Object> registers = new HashMap<>();
        Map<Object, List<Object>> lists = new HashMap<>();
        int latestCall = -1;
        long missing = transactions.stream().filter(RecordedTransaction::isOk).count();
        for (int index : order) {
            RecordedTransaction transaction = transactions.get(index);
            latestCall = Math.max(latestCall, transaction.callAt());
            if (transaction.hasFailed() || (keepsRealTime && transaction.returnAt() < latestCall)) {
                return false;
            }
            missing -= transaction.isOk() ? 1 : 0;
            for (MicroOperation step : transaction.steps()) {
                if (step.isRead()) {
                    if (!step.value()
                            .equals(
                                    isList
                                            ? lists.getOrDefault(step.key(), List.of())
                                            : registers.getOrDefault(step.key(), initial))) {
                        return false;
                    }
                } else if (isList) {
                    lists.computeIfAbsent(step.key(), each -> new ArrayList<>()).add(step.value());
                } else {
                    registers.put(step.key(), step.value());
                }
            }
        }
        return missing == 0;
    }
}
