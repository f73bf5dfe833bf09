package dev.binnacle.store.mvcc;

import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.storage.LentRecord;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Tells which of the records through a compact revision are the state of their keys at a revision.
 *
 * <p>Records come in the order of their revisions, so a look-up of each key would cost more than reading its record.
 * After a {@link #survey} of the index, only the records that are probably not kept are looked up. That is right if the
 * backend has no record that the index lacks, which {@link #wasRight} verifies.
 */
final class KeptRecords {
    private static final int FILTER_BITS_PER_KEY = 8;
    private static final int FILTER_BITS_MAX = 1 << 24;

    private final KeyTree<KeyHistory> tree;
    private final long compactRevision;
    private final long revision;
    private final int filterBits;

    /** Has a bit for each record in the index that is not kept. Several records share a bit. */
    private @Nullable BitSet doubtful;

    /** The sum for the kept records in the index. */
    private long fingerprints;

    KeptRecords(KeyTree<KeyHistory> tree, long compactRevision, long revision) {
        this.tree = tree;
        this.compactRevision = compactRevision;
        this.revision = revision;
        this.filterBits =
                (int) Math.min(FixedSizes.choose(FILTER_BITS_MAX, 4), FILTER_BITS_PER_KEY * (1L + tree.countedSize()));
    }

    /** Visits the whole index, which must not change afterwards. */
    void survey() {
        BitSet bits = new BitSet();
        tree.visitFrom(new byte[0], (key, history) -> {
            int keptIndex = keptIndexOf(history);
            for (int index = history.indexAt(compactRevision); index >= 0; index--) {
                long fingerprint = fingerprintOf(history.mainOf(index), history.subOf(index));
                if (index == keptIndex) {
                    fingerprints += fingerprint;
                } else {
                    bits.set(Math.floorMod(fingerprint, filterBits));
                }
            }
            return true;
        });
        doubtful = bits;
    }

    /** For a record through the compact revision. Several threads may ask at once. */
    boolean contains(long main, int sub, LentRecord record) {
        boolean isLikely = doubtful != null
                && record.keySizeBytes() > 0
                && !doubtful.get(Math.floorMod(fingerprintOf(main, sub), filterBits));
        return isLikely || isKeptIn(tree.get(record.key()), main, sub);
    }

    /**
     * After the last record: whether all answers were right. Without a survey they always are.
     *
     * @param acceptedFingerprints the sum for the records that {@link #contains} has accepted
     */
    boolean wasRight(long acceptedFingerprints) {
        return doubtful == null || acceptedFingerprints == fingerprints;
    }

    private boolean isKeptIn(@Nullable KeyHistory history, long main, int sub) {
        int index = history == null ? -1 : keptIndexOf(history);
        return history != null && index >= 0 && history.mainOf(index) == main && history.subOf(index) == sub;
    }

    /** -1 if the key does not exist at the revision. */
    private int keptIndexOf(KeyHistory history) {
        int index = history.indexAt(revision);
        return index < 0 || history.isDeleteAt(index) ? -1 : index;
    }

    /** Sums of fingerprints are equal only for equal sets of records, short of a chance of 2^-64. */
    static long fingerprintOf(long main, int sub) {
        return mix(mix(main) + sub);
    }

    /** One step of the generator SplitMix64. */
    private static long mix(long number) {
        long bits = number + 0x9E3779B97F4A7C15L;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }
}
