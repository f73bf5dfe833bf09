package dev.binnacle.store.mvcc;

import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.Invariant;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one key that are not compacted, oldest first. The newest change, {@code size() - 1}, is stored in
 * fields, because most reads need it and most keys have no other.
 *
 * <p>Immutable for readers. Successive histories of a key share the pages of older changes; they grow at the end,
 * beyond the part that earlier histories read. A history can therefore have only one successor.
 */
abstract sealed class KeyHistory implements KeyTree.Counted {
    private final long main;
    private final int sub;

    /**
     * The part of a change that the index stores. A delete has create revision, version and size 0.
     *
     * @param sizeBytes of the record as etcd encodes it. With it, the size of a response is known before it is read
     */
    record Change(long main, int sub, long createRevision, long version, int sizeBytes) {
        boolean isDelete() {
            return version == 0;
        }
    }

    private KeyHistory(long main, int sub) {
        this.main = main;
        this.sub = sub;
    }

    /** A history that starts with a key's first put, or with the oldest record that the backend still contains. */
    static KeyHistory startingWith(Change first, long lease) {
        return Listed.of(first, lease, Listed.FullPages.NONE, null, 0);
    }

    /** Adds a put at (main, sub). */
    final KeyHistory put(long main, int sub, long lease, int sizeBytes) {
        return listed().append(
                        new Change(main, sub, isDeleted() ? main : createRevision(), version() + 1, sizeBytes), lease);
    }

    /** Adds a delete at (main, sub). */
    final KeyHistory delete(long main, int sub) {
        return new Deleted(main, sub, listed());
    }

    abstract int size();

    /** For a change other than the newest, searches back within one page. */
    abstract Change changeAt(int index);

    abstract boolean isDeleteAt(int index);

    abstract long mainOf(int index);

    abstract int subOf(int index);

    abstract long createRevision();

    abstract long version();

    /** Lease at the newest change, 0 for none. */
    abstract long lease();

    /**
     * The memory that this history takes, with references of four bytes. The 32 bytes of a newest change that is a
     * delete are left out: whoever limits the sum keeps room for them, so that a delete never fills the store.
     */
    abstract long heapBytes();

    /** The same changes in the form that can be extended. */
    abstract Listed listed();

    /** The changes from {@code first} on, which is above 0. */
    abstract KeyHistory from(int first);

    final long main() {
        return main;
    }

    @Override
    public final long putAt() {
        if (!isDeleted()) {
            return main;
        }
        return size() > 1 ? mainOf(size() - 2) : 0;
    }

    @Override
    public final long deletedAt() {
        if (isDeleted()) {
            return main;
        }
        return version() < size() ? createRevision() : 0;
    }

    final int sub() {
        return sub;
    }

    final boolean isDeleted() {
        return version() == 0;
    }

    @Override
    public final boolean isCounted() {
        return !isDeleted();
    }

    @Override
    public final long unchangedSince() {
        return isDeleted() ? main : Math.max(createRevision(), mainOf(0));
    }

    @Override
    public final boolean wasCountedAt(long revision) {
        int index = indexAt(revision);
        return index >= 0 && !isDeleteAt(index);
    }

    /** Index of the newest change at or before {@code revision}, -1 if there is none. */
    final int indexAt(long revision) {
        if (main <= revision) {
            return size() - 1;
        }
        int low = 0;
        int high = size() - 2;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (mainOf(middle) <= revision) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    final boolean contains(long wantedMain, int wantedSub) {
        for (int index = indexAt(wantedMain); index >= 0 && mainOf(index) == wantedMain; index--) {
            if (subOf(index) == wantedSub) {
                return true;
            }
        }
        return false;
    }

    /**
     * The history after a compaction at {@code revision}: the newest change at or before {@code revision} and all later
     * ones. A delete before {@code revision} is dropped. All changes at {@code revision} are kept, because a watch may
     * start there. etcd keeps only the last of them.
     *
     * @return this if nothing is removed, null if nothing remains
     */
    final @Nullable KeyHistory compacted(long revision) {
        int first = indexAt(revision);
        if (first < 0) {
            return this;
        }
        if (isDeleteAt(first) && mainOf(first) < revision) {
            first++;
        }
        while (first > 0 && mainOf(first - 1) == revision) {
            first--;
        }
        if (first == 0) {
            return this;
        }
        return first == size() ? null : from(first);
    }

    /** The usual form: the older changes are in small pages, so that no put and no compaction copies many of them. */
    static sealed class Listed extends KeyHistory {
        /** A page starts with the create revision and version of its first change; later ones are derived. */
        private static final int BASE_WORDS = 2;

        /** The main revision; then the size in the upper half, and the sub revision and a bit for a delete below. */
        private static final int ENTRY_WORDS = 2;

        private static final int PAGE_WORDS = 64;
        private static final int GROWTH_WORDS = 8;

        /** The header of a page, and two places in the array of pages. */
        private static final int PAGE_OVERHEAD_BYTES = 24;

        private static final int FULL_PAGES_BYTES = 48;
        private static final int OBJECT_BYTES = 56;
        private static final int ARRAY_HEADER_BYTES = 16;
        private static final int LEASE_BYTES = 24;

        private final int olderCount;
        private final long createRevision;
        private final long version;
        private final int sizeBytes;
        private final long @Nullable [] lastPage;
        private final FullPages full;

        /** @param skippedCount the first entries, which a compaction has removed */
        private record FullPages(long[][] pages, int count, int skippedCount) {
            static final FullPages NONE = new FullPages(new long[0][], 0, 0);

            FullPages with(long[] page) {
                long[][] all = count < pages.length ? pages : Arrays.copyOf(pages, 2 * count + 1);
                all[count] = page;
                return new FullPages(all, count + 1, skippedCount);
            }
        }

        private Listed(Change newest, FullPages full, long @Nullable [] lastPage, int olderCount) {
            super(newest.main, newest.sub);
            this.createRevision = newest.createRevision;
            this.version = newest.version;
            this.sizeBytes = newest.sizeBytes;
            this.full = full;
            this.lastPage = lastPage;
            this.olderCount = olderCount;
        }

        private static Listed of(
                Change newest, long lease, FullPages full, long @Nullable [] lastPage, int olderCount) {
            return lease == 0
                    ? new Listed(newest, full, lastPage, olderCount)
                    : new Leased(newest, lease, full, lastPage, olderCount);
        }

        private Listed append(Change next, long nextLease) {
            int start = offsetOf(olderCount);
            long[] words = lastPage;
            FullPages nextFull = full;
            if (words == null || start == BASE_WORDS) {
                nextFull = words == null ? full : full.with(words);
                words = new long[] {createRevision, version, 0, 0};
            } else if (start == words.length) {
                words = Arrays.copyOf(words, wordsFor(start + ENTRY_WORDS));
            }
            Invariant.check(words[start] == 0, "a history has at most one successor", words[start], main());
            words[start] = main();
            words[start + 1] = ((long) sizeBytes << Integer.SIZE) | ((long) sub() << 1) | (isDeleted() ? 1 : 0);
            return of(next, nextLease, nextFull, words, olderCount + 1);
        }

        private static int pageWords() {
            return FixedSizes.choose(PAGE_WORDS, 8);
        }

        private static int pageEntries() {
            return (pageWords() - BASE_WORDS) / ENTRY_WORDS;
        }

        private static int wordsFor(int usedCount) {
            return usedCount == BASE_WORDS + ENTRY_WORDS ? usedCount : (usedCount + GROWTH_WORDS - 1) & -GROWTH_WORDS;
        }

        @Override
        int size() {
            return olderCount + 1;
        }

        @Override
        Change changeAt(int index) {
            if (index == olderCount) {
                return new Change(main(), sub(), createRevision, version, sizeBytes);
            }
            if (isDeleteAt(index)) {
                return new Change(mainOf(index), subOf(index), 0, 0, 0);
            }
            long[] page = pageOf(index);
            int offset = offsetOf(index);
            int first = offset;
            while (first > BASE_WORDS && (page[first - 1] & 1) == 0) {
                first -= ENTRY_WORDS;
            }
            long created = first == BASE_WORDS ? page[0] : page[first];
            long olderVersion = (first == BASE_WORDS ? page[1] : 1) + (offset - first) / ENTRY_WORDS;
            return new Change(
                    page[offset], subOf(index), created, olderVersion, (int) (page[offset + 1] >>> Integer.SIZE));
        }

        @Override
        boolean isDeleteAt(int index) {
            return index == olderCount ? isDeleted() : (pageOf(index)[offsetOf(index) + 1] & 1) == 1;
        }

        @Override
        long mainOf(int index) {
            return index == olderCount ? main() : pageOf(index)[offsetOf(index)];
        }

        @Override
        int subOf(int index) {
            return index == olderCount ? sub() : ((int) pageOf(index)[offsetOf(index) + 1]) >>> 1;
        }

        private long[] pageOf(int index) {
            int page = (full.skippedCount + index) / pageEntries();
            return page < full.count ? full.pages[page] : Objects.requireNonNull(lastPage);
        }

        private int offsetOf(int index) {
            return BASE_WORDS + ENTRY_WORDS * ((full.skippedCount + index) % pageEntries());
        }

        @Override
        long createRevision() {
            return createRevision;
        }

        @Override
        long version() {
            return version;
        }

        @Override
        long lease() {
            return 0;
        }

        @Override
        long heapBytes() {
            long lastBytes = lastPage == null ? 0 : ARRAY_HEADER_BYTES + (long) Long.BYTES * lastPage.length;
            long pageBytes = PAGE_OVERHEAD_BYTES + (long) Long.BYTES * pageWords();
            long fullBytes = full.count == 0 ? 0 : FULL_PAGES_BYTES + pageBytes * full.count;
            return OBJECT_BYTES + lastBytes + fullBytes + (lease() == 0 ? 0 : LEASE_BYTES);
        }

        @Override
        Listed listed() {
            return this;
        }

        @Override
        Listed from(int first) {
            Change newest = changeAt(olderCount);
            if (first == olderCount) {
                return of(newest, lease(), FullPages.NONE, null, 0);
            }
            int keptCount = olderCount - first;
            int firstPage = (full.skippedCount + first) / pageEntries();
            if (firstPage < full.count) {
                long[][] pages = Arrays.copyOfRange(full.pages, firstPage, full.count);
                FullPages rest = new FullPages(pages, pages.length, (full.skippedCount + first) % pageEntries());
                return of(newest, lease(), rest, lastPage, keptCount);
            }
            Change base = changeAt(first);
            long[] kept = new long[wordsFor(BASE_WORDS + ENTRY_WORDS * keptCount)];
            kept[0] = base.createRevision;
            kept[1] = base.version;
            System.arraycopy(pageOf(first), offsetOf(first), kept, BASE_WORDS, ENTRY_WORDS * keptCount);
            return of(newest, lease(), FullPages.NONE, kept, keptCount);
        }
    }

    /** Most keys have no lease, and save its field. */
    private static final class Leased extends Listed {
        private final long lease;

        Leased(Change newest, long lease, Listed.FullPages full, long @Nullable [] lastPage, int olderCount) {
            super(newest, full, lastPage, olderCount);
            this.lease = lease;
        }

        @Override
        long lease() {
            return lease;
        }
    }

    /**
     * A delete after the history that earlier views still read. It shares that object, so that deleting all keys at
     * once needs only a quarter more memory than the keys take.
     */
    private static final class Deleted extends KeyHistory {
        private final Listed before;

        Deleted(long main, int sub, Listed before) {
            super(main, sub);
            this.before = before;
        }

        @Override
        int size() {
            return before.size() + 1;
        }

        @Override
        Change changeAt(int index) {
            return index == before.size() ? new Change(main(), sub(), 0, 0, 0) : before.changeAt(index);
        }

        @Override
        boolean isDeleteAt(int index) {
            return index == before.size() || before.isDeleteAt(index);
        }

        @Override
        long mainOf(int index) {
            return index == before.size() ? main() : before.mainOf(index);
        }

        @Override
        int subOf(int index) {
            return index == before.size() ? sub() : before.subOf(index);
        }

        @Override
        long createRevision() {
            return 0;
        }

        @Override
        long version() {
            return 0;
        }

        @Override
        long lease() {
            return 0;
        }

        @Override
        long heapBytes() {
            return before.heapBytes();
        }

        @Override
        Listed listed() {
            return before.append(changeAt(before.size()), 0);
        }

        @Override
        KeyHistory from(int first) {
            return first == before.size()
                    ? startingWith(changeAt(first), 0)
                    : new Deleted(main(), sub(), before.from(first));
        }
    }
}
