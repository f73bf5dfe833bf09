package dev.binnacle.checker.cycles;

import dev.binnacle.checker.Verdict;
import java.util.List;

/**
 * The result for the transactions on one independent key.
 *
 * @param anomalies all that were found, forbidden or not
 * @param isListComplete whether the search for cycles has named every kind that the known edges have
 * @param order the transactions that committed, in an order that shows a pass
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Findings(Verdict verdict, List<Anomaly> anomalies, boolean isListComplete, int[] order) {
    static Findings withoutOrder(Verdict verdict, List<Anomaly> anomalies, boolean isListComplete) {
        return new Findings(verdict, anomalies, isListComplete, new int[0]);
    }
}
