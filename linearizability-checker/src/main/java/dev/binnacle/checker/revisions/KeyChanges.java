package dev.binnacle.checker.revisions;

import java.util.Arrays;

/**
 * The known changes of one key with the information of responses about each; in one array, because they are read in
 * order.
 */
final class KeyChanges {
    /** For a key without known changes. */
    static final KeyChanges EMPTY = new KeyChanges();

    private static final int WIDTH = 4;

    private final SortedRevisions revisions = new SortedRevisions();
    private long[] rows = new long[8 * WIDTH];

    /**
     * Adds the next change.
     *
     * @param version the version after the change, 0 if unknown
     * @param create the create revision; valid only with a version
     * @param unchangedUntil the key did not change again up to this revision; 0 if unknown
     */
    void add(long revision, boolean isDelete, long version, long create, long unchangedUntil) {
        int offset = revisions.size() * WIDTH;
        if (offset == rows.length) {
            rows = Arrays.copyOf(rows, 2 * offset);
        }
        revisions.add(revision);
        rows[offset] = isDelete ? 1 : 0;
        rows[offset + 1] = version;
        rows[offset + 2] = create;
        rows[offset + 3] = unchangedUntil;
    }

    int size() {
        return revisions.size();
    }

    /** Returns the index of the first change after the revision, {@link #size} if there is none. */
    int firstAfter(long revision) {
        return revisions.firstAfter(revision);
    }

    /** Returns {@code Long.MAX_VALUE} for the index after the last change. */
    long revision(int index) {
        return index == size() ? Long.MAX_VALUE : revisions.get(index);
    }

    boolean isDelete(int index) {
        return rows[index * WIDTH] == 1;
    }

    long version(int index) {
        return rows[index * WIDTH + 1];
    }

    long create(int index) {
        return rows[index * WIDTH + 2];
    }

    long unchangedUntil(int index) {
        return rows[index * WIDTH + 3];
    }

    /** Whether the key did not change after this change and up to the revision; false for index -1. */
    boolean isUnchanged(int index, long until) {
        return index >= 0 && unchangedUntil(index) >= until;
    }
}
