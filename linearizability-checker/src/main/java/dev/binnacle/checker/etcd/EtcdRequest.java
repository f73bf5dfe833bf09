package dev.binnacle.checker.etcd;

import java.util.List;
import java.util.Locale;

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
     * A read.
     *
     * @param end {@link #SINGLE}, or the first key after the range; {@code "\0"} for no end
     * @param at the revision to read, 0 for the latest
     * @param isSerializable answered by one member from its own state, which may be old
     */
    record Range(String key, String end, long at, long limit, boolean isSerializable, Content content)
            implements EtcdRequest {
        /** A read of keys and values. */
        public Range(String key, String end, long at, long limit, boolean isSerializable) {
            this(key, end, at, limit, isSerializable, Content.KEYS_AND_VALUES);
        }

        @Override
        public String toString() {
            return (isSerializable ? "serializable range " : "range ")
                    + KeyRanges.text(key, end)
                    + (at > 0 ? " at " + at : "")
                    + content.suffix();
        }
    }

    /** A transaction: compares, then runs one of two branches at one revision. */
    record Txn(List<Compare> compares, List<Step> success, List<Step> failure) implements EtcdRequest {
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

    record Put(String key, String value, long lease) implements Step {
        @Override
        public String toString() {
            return "put " + key + " " + value + (lease > 0 ? " lease " + lease : "");
        }
    }

    record Delete(String key, String end) implements Step {
        @Override
        public String toString() {
            return "delete " + KeyRanges.text(key, end);
        }
    }

    record Get(String key, String end, long limit, Content content) implements Step {
        /** A read of keys and values. */
        public Get(String key, String end, long limit) {
            this(key, end, limit, Content.KEYS_AND_VALUES);
        }

        @Override
        public String toString() {
            return "get " + KeyRanges.text(key, end) + content.suffix();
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
     * A condition on one key.
     *
     * @param relation {@code =}, {@code !}, {@code <} or {@code >}, between the stored and the given value
     * @param number the given value for all targets except {@link Target#VALUE}
     * @param text the given value for {@link Target#VALUE}
     */
    record Compare(String key, Target target, char relation, long number, String text) {
        @Override
        public String toString() {
            return target.name().toLowerCase(Locale.ROOT) + "(" + key + ") "
                    + (relation == '!' ? "!=" : String.valueOf(relation)) + " "
                    + (target == Target.VALUE ? text : number);
        }
    }

    /** A transaction of one step. */
    static Txn single(Step step) {
        return new Txn(List.of(), List.of(step), List.of());
    }
}
