package dev.binnacle.checker.etcd;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A request to the key space. A single put or delete is a transaction of one step. */
public sealed interface EtcdRequest {
    /** The {@code end} of a request for a single key. */
    String SINGLE = "";

    /** What a read returns of the keys in its range, besides their number. */
    enum Content {
        KEYS_AND_VALUES,
        /** The keys with their revisions and versions, and with empty values. */
        KEYS_ONLY,
        COUNT_ONLY;

        private String suffix() {
            return this == KEYS_AND_VALUES ? "" : this == KEYS_ONLY ? " keys only" : " count only";
        }
    }

    /**
     * Which keys of its range a read returns, and in which order. The bounds are inclusive, and 0 sets none. Keys
     * with the same value of the target may come in any order.
     *
     * @param sortTarget {@code null} for the order of the keys
     */
    record Selection(
            @Nullable Target sortTarget,
            boolean isDescending,
            long modMin,
            long modMax,
            long createMin,
            long createMax) {
        /** All keys in ascending order. */
        public static final Selection ALL = new Selection(null, false, 0, 0, 0, 0);

        boolean includes(KeyValue key) {
            return key.mod() >= modMin
                    && (modMax == 0 || key.mod() <= modMax)
                    && key.create() >= createMin
                    && (createMax == 0 || key.create() <= createMax);
        }

        private String suffix() {
            return (sortTarget == null ? "" : " by " + sortTarget.name().toLowerCase(Locale.ROOT))
                    + (isDescending ? " descending" : "")
                    + bound("mod >=", modMin)
                    + bound("mod <=", modMax)
                    + bound("create >=", createMin)
                    + bound("create <=", createMax);
        }

        private static String bound(String relation, long revision) {
            return revision == 0 ? "" : " with " + relation + " " + revision;
        }
    }

    /**
     * A read.
     *
     * @param end {@link #SINGLE}, or the first key after the range; {@code "\0"} for no end
     * @param at the revision to read, 0 for the latest
     * @param isSerializable answered by one member from its own state, which may be old
     */
    record Range(
            String key, String end, long at, long limit, boolean isSerializable, Content content, Selection selection)
            implements EtcdRequest {
        /** A read of all keys of the range, in their order. */
        public Range(String key, String end, long at, long limit, boolean isSerializable, Content content) {
            this(key, end, at, limit, isSerializable, content, Selection.ALL);
        }

        /** Returns the same read as a step of a transaction. */
        public Get asStep() {
            return new Get(key, end, limit, content, selection);
        }
        /** A read of keys and values. */
        public Range(String key, String end, long at, long limit, boolean isSerializable) {
            this(key, end, at, limit, isSerializable, Content.KEYS_AND_VALUES);
        }

        @Override
        public String toString() {
            return (isSerializable ? "serializable range " : "range ")
                    + KeyRanges.text(key, end)
                    + (at > 0 ? " at " + at : "")
                    + content.suffix()
                    + selection.suffix();
        }
    }

    /**
     * A transaction: compares, then runs one of two branches at one revision.
     *
     * @param isSerializable it only reads, and is answered by one member from its own state, which may be old
     */
    record Txn(List<Compare> compares, List<Step> success, List<Step> failure, boolean isSerializable)
            implements EtcdRequest {
        /** A linearizable transaction. */
        public Txn(List<Compare> compares, List<Step> success, List<Step> failure) {
            this(compares, success, failure, false);
        }

        public Txn {
            compares = List.copyOf(compares);
            success = List.copyOf(success);
            failure = List.copyOf(failure);
        }

        @Override
        public String toString() {
            if (compares.isEmpty() && success.size() == 1) {
                return success.get(0).toString();
            }
            return "txn if " + compares + " then " + success + (failure.isEmpty() ? "" : " else " + failure);
        }
    }

    record Grant(long lease) implements EtcdRequest {
        @Override
        public String toString() {
            return "grant lease " + lease;
        }
    }

    record Revoke(long lease) implements EtcdRequest {
        @Override
        public String toString() {
            return "revoke lease " + lease;
        }
    }

    record Compact(long at) implements EtcdRequest {
        @Override
        public String toString() {
            return "compact to " + at;
        }
    }

    /** One step of a transaction. */
    sealed interface Step {}

    /**
     * @param wantsPrevious whether the response must have the key as it was before
     * @param keepsValue whether the key must exist and keeps its value; likewise {@code keepsLease}
     */
    record Put(String key, String value, long lease, boolean wantsPrevious, boolean keepsValue, boolean keepsLease)
            implements Step {
        /** A put without options. */
        public Put(String key, String value, long lease) {
            this(key, value, lease, false, false, false);
        }

        /** Whether the put is refused unless its key exists. */
        public boolean needsKey() {
            return keepsValue || keepsLease;
        }

        @Override
        public String toString() {
            return "put " + key + " " + (keepsValue ? "with its value" : value)
                    + (keepsLease ? " with its lease" : lease > 0 ? " lease " + lease : "");
        }
    }

    /** @param wantsPrevious whether the result must list the deleted keys */
    record Delete(String key, String end, boolean wantsPrevious) implements Step {
        public Delete(String key, String end) {
            this(key, end, false);
        }

        @Override
        public String toString() {
            return "delete " + KeyRanges.text(key, end);
        }
    }

    record Get(String key, String end, long limit, Content content, Selection selection) implements Step {
        /** A read of all keys of the range, in their order. */
        public Get(String key, String end, long limit, Content content) {
            this(key, end, limit, content, Selection.ALL);
        }
        /** A read of keys and values. */
        public Get(String key, String end, long limit) {
            this(key, end, limit, Content.KEYS_AND_VALUES);
        }

        @Override
        public String toString() {
            return "get " + KeyRanges.text(key, end) + content.suffix() + selection.suffix();
        }
    }

    /** The property of a key that a compare refers to. */
    enum Target {
        CREATE,
        MOD,
        VERSION,
        LEASE,
        VALUE
    }

    /**
     * A condition on one key, or on every key of a range. An empty range counts as one absent key.
     *
     * @param relation {@code =}, {@code !}, {@code <} or {@code >}, between the stored and the given value
     * @param number the given value for all targets except {@link Target#VALUE}
     * @param text the given value for {@link Target#VALUE}
     */
    record Compare(String key, Target target, char relation, long number, String text, String end) {
        /** A condition on one key. */
        public Compare(String key, Target target, char relation, long number, String text) {
            this(key, target, relation, number, text, SINGLE);
        }

        /** Whether it requires that one key has exactly the given mod revision. */
        public boolean requiresMod() {
            return target == Target.MOD && relation == '=' && end.equals(SINGLE);
        }

        @Override
        public String toString() {
            return target.name().toLowerCase(Locale.ROOT) + "(" + KeyRanges.text(key, end) + ") "
                    + (relation == '!' ? "!=" : String.valueOf(relation)) + " "
                    + (target == Target.VALUE ? text : number);
        }
    }

    /** A transaction of one step. */
    static Txn single(Step step) {
        return new Txn(List.of(), List.of(step), List.of());
    }

    /** Whether one member may answer from its own state, which may be old. */
    default boolean isSerializable() {
        return false;
    }

    /** Returns the request with all its puts and deletes asking for the previous keys. */
    static EtcdRequest askingForPrevious(EtcdRequest request) {
        return request instanceof Txn txn
                ? new Txn(
                        txn.compares,
                        askingForPrevious(txn.success),
                        askingForPrevious(txn.failure),
                        txn.isSerializable)
                : request;
    }

    private static List<Step> askingForPrevious(List<Step> steps) {
        return steps.stream()
                .map(step -> step instanceof Put put
                        ? new Put(put.key, put.value, put.lease, true, put.keepsValue, put.keepsLease)
                        : step instanceof Delete delete ? new Delete(delete.key, delete.end, true) : step)
                .toList();
    }
}
