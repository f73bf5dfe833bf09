package dev.binnacle.history;

import java.util.ArrayList;
import java.util.List;

/** Counts what a reader leaves out of a history, so that the result can name it. */
public final class SkippedInput {
    private final UnknownFields unknownFields = new UnknownFields();
    private int failed;
    private int earlyCalls;
    private int withoutTime;
    private String firstWithoutTime = "";
    private long latestReturnNs = Long.MIN_VALUE;

    /** Returns for example {@code 1 read} or {@code 3 reads}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Notes an operation that certainly did not happen. */
    public void addFailed() {
        failed++;
    }

    /** Notes an operation that lacks the time of its call or of its return, which belongs in the field. */
    public void addWithoutTime(String field, long line) {
        if (withoutTime++ == 0) {
            firstWithoutTime = "line " + line + " has no \"" + field + "\"";
        }
    }

    public UnknownFields unknownFields() {
        return unknownFields;
    }

    /** Returns the reasons for {@link HistorySource.Notes#doubts}. */
    public List<String> doubts() {
        List<String> doubts = new ArrayList<>();
        if (withoutTime > 0) {
            doubts.add("a time is missing in " + count(withoutTime, "operation") + ", so a stale read would pass; "
                    + firstWithoutTime + ". Record the times of each call and return under these names");
        }
        doubts.addAll(unknownFields.doubts());
        return doubts;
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
        if (!unknownFields.names().isEmpty()) {
            phrases.add("fields that the format does not define: " + String.join(", ", unknownFields.names()));
        }
        return phrases;
    }
}
