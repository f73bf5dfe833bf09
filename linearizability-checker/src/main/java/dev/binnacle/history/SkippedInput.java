package dev.binnacle.history;

import dev.binnacle.history.input.SmallMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Counts what a reader leaves out of a history, so that the result can name it. */
public final class SkippedInput {
    private static final int FIELDS_MAX = 8;

    private final Set<String> unknownFields = new TreeSet<>();
    private int failed;
    private int earlyCalls;
    private int withoutTime;
    private long latestReturnNs = Long.MIN_VALUE;

    /** Returns for example {@code 1 read} or {@code 3 reads}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Notes an operation that certainly did not happen. */
    public void addFailed() {
        failed++;
    }

    /** Notes an operation that lacks the time of its call or of its return. */
    public void addWithoutTime() {
        withoutTime++;
    }

    /** Notes the fields of a record that its format does not define. */
    public void addUnknownFields(Map<?, ?> record, Set<String> known) {
        if (record instanceof SmallMap<?> fields) {
            for (int index = 0; index < fields.size() && unknownFields.size() < FIELDS_MAX; index++) {
                if (!known.contains(fields.keyAt(index))) {
                    unknownFields.add(fields.keyAt(index).toString());
                }
            }
        }
    }

    /** Notes the time of an event, in a format in which the order of the events counts. */
    void addTime(boolean isCall, long timeNs) {
        earlyCalls += isCall && timeNs < latestReturnNs ? 1 : 0;
        latestReturnNs = isCall ? latestReturnNs : Math.max(latestReturnNs, timeNs);
    }

    /** Returns the phrases for {@link HistorySource#omissions}. */
    public List<String> describe() {
        List<String> phrases = new ArrayList<>();
        if (failed > 0) {
            phrases.add(count(failed, "failed operation") + ", taken as not having happened");
        }
        if (withoutTime > 0) {
            phrases.add("the real time of " + count(withoutTime, "operation")
                    + " without a time of the call or of the return");
        }
        if (earlyCalls > 0) {
            phrases.add("the time of " + count(earlyCalls, "call")
                    + ", which is earlier than that of a return before it in the file; the order of the file counts");
        }
        if (!unknownFields.isEmpty()) {
            phrases.add("fields that the format does not define: " + String.join(", ", unknownFields));
        }
        return phrases;
    }
}
