package dev.binnacle.checker.etcd;

import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A response.
 *
 * @param revision the revision in the header
 * @param succeeded whether the success branch of a transaction was taken
 * @param results one result for each step of the branch; one for a range
 * @param error empty, or why the request was refused: one of the constants of this class. Any other text says only
 *     that the request had no effect
 */
public record EtcdResponse(long revision, boolean succeeded, List<Result> results, String error) {
    /** The revision to read or to compact was compacted. */
    public static final String COMPACTED = "compacted";

    /** The revision to read or to compact does not exist yet. */
    public static final String FUTURE = "future";

    /** The lease of a put or of a revocation does not exist. */
    public static final String LEASE_NOT_FOUND = "lease not found";

    /** The lease to grant exists. */
    public static final String LEASE_EXISTS = "lease already exists";

    /** A put that keeps the value or the lease of its key found no such key. */
    public static final String KEY_NOT_FOUND = "key to update not found";

    /** Begins the error that a recorder gives a response which is wrong in every state. The rest says why. */
    public static final String MALFORMED = "malformed response: ";

    private static final List<String> REFUSALS = List.of(COMPACTED, FUTURE, LEASE_NOT_FOUND, LEASE_EXISTS);

    public EtcdResponse {
        results = List.copyOf(results);
    }

    /**
     * The result of one step.
     *
     * @param keyValues the keys that a read returned, or the deleted keys if they were requested
     * @param count the number of keys in the range; {@link KeyValue#UNSEEN} if not recorded
     * @param deleted the number of deleted keys
     * @param previous the key before a put, {@code null} if not requested or absent
     * @param more whether the limit of a read has left out keys, {@code null} if not recorded
     */
    public record Result(
            List<KeyValue> keyValues,
            long count,
            long deleted,
            @Nullable KeyValue previous,
            @Nullable Boolean more) {
        public static final Result NOTHING = new Result(List.of(), KeyValue.UNSEEN, 0, null);

        public Result {
            keyValues = List.copyOf(keyValues);
        }

        public Result(List<KeyValue> keyValues, long count, long deleted, @Nullable KeyValue previous) {
            this(keyValues, count, deleted, previous, null);
        }

        boolean matchesObserved(Result observed) {
            if ((observed.more != null && !observed.more.equals(more))
                    || deleted != observed.deleted
                    || keyValues.size() != observed.keyValues.size()
                    || (observed.count != KeyValue.UNSEEN && count != KeyValue.UNSEEN && count != observed.count)) {
                return false;
            }
            for (int index = 0; index < keyValues.size(); index++) {
                if (!keyValues.get(index).matchesObserved(observed.keyValues.get(index))) {
                    return false;
                }
            }
            return observed.previous == null || (previous != null && previous.matchesObserved(observed.previous));
        }

        @Override
        public String toString() {
            StringJoiner parts = new StringJoiner(", ").setEmptyValue("nothing");
            if (!keyValues.isEmpty()) {
                parts.add(keyValues + (count == KeyValue.UNSEEN || count == keyValues.size() ? "" : " of " + count));
            } else if (count > 0) {
                parts.add("count " + count);
            }
            if (Boolean.TRUE.equals(more)) {
                parts.add("more keys follow");
            }
            if (deleted > 0) {
                parts.add("deleted " + deleted);
            }
            if (previous != null) {
                parts.add("before: " + previous);
            }
            return parts.toString();
        }
    }

    /** Returns a refusal. A message of etcd becomes the constant that it contains. */
    static EtcdResponse error(long revision, String message) {
        String error = message;
        for (String known : REFUSALS) {
            error = message.contains(known) ? known : error;
        }
        return new EtcdResponse(revision, false, List.of(), error);
    }

    /** Whether it can be wrong. An error that says nothing about the state, such as an overload, cannot. */
    public boolean isJudged() {
        return error.isEmpty()
                || REFUSALS.contains(error)
                || error.equals(KEY_NOT_FOUND)
                || error.startsWith(MALFORMED);
    }

    /** Like {@link #matchesObserved}, but the recorded response must also have every previous key that this one has. */
    public boolean matchesWithPrevious(EtcdResponse observed) {
        boolean matches = matchesObserved(observed);
        for (int index = 0; matches && index < results.size(); index++) {
            matches = results.get(index).previous == null || observed.results.get(index).previous != null;
        }
        return matches;
    }

    /** Whether this correct response matches the recorded one. A revision that was not recorded matches any. */
    public boolean matchesObserved(EtcdResponse observed) {
        if (!error.equals(observed.error)) {
            return false;
        }
        if (!error.isEmpty()) {
            return true; // the header of an error has no comparable revision
        }
        if ((observed.revision != KeyValue.UNSEEN && revision != observed.revision)
                || succeeded != observed.succeeded
                || results.size() != observed.results.size()) {
            return false;
        }
        for (int index = 0; index < results.size(); index++) {
            if (!results.get(index).matchesObserved(observed.results.get(index))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        String branch = succeeded ? "" : ", the compares failed";
        String at = revision == KeyValue.UNSEEN ? "no revision" : "revision " + revision;
        return error.isEmpty() ? at + branch + (results.isEmpty() ? "" : " " + results) : error;
    }
}
