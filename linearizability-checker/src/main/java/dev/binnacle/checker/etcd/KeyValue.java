package dev.binnacle.checker.etcd;

import java.util.StringJoiner;

/**
 * A key with its value and metadata.
 *
 * @param create the revision that created the key, as the other numbers {@link #UNSEEN} if not recorded
 * @param mod the revision of its latest change
 * @param version the number of puts since its creation
 */
public record KeyValue(String key, String value, long create, long mod, long version, long lease) {
    public static final long UNSEEN = -1;

    /** Whether this correct key matches the recorded one. */
    public boolean matchesObserved(KeyValue observed) {
        return key.equals(observed.key)
                && value.equals(observed.value)
                && agrees(create, observed.create)
                && agrees(mod, observed.mod)
                && agrees(version, observed.version)
                && agrees(lease, observed.lease);
    }

    private static boolean agrees(long actual, long observed) {
        return observed == UNSEEN || actual == observed;
    }

    @Override
    public String toString() {
        StringJoiner known = new StringJoiner(", ", " (", ")").setEmptyValue("");
        if (create != UNSEEN) {
            known.add("create " + create);
        }
        if (mod != UNSEEN) {
            known.add("mod " + mod);
        }
        if (version != UNSEEN) {
            known.add("version " + version);
        }
        if (lease > 0) {
            known.add("lease " + lease);
        }
        return key + "=" + value + known;
    }
}
