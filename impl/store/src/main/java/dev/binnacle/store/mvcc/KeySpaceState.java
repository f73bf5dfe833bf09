package dev.binnacle.store.mvcc;

import dev.binnacle.store.storage.StorageBackend;
import org.jspecify.annotations.Nullable;

/** The mutable state of the key space: index, leases and revisions. Only the applying thread uses it. */
final class KeySpaceState {
    /** Beside its bytes, a key has the header of its array and its share of the tree. */
    private static final int KEY_OVERHEAD_BYTES = 16 + 10;

    final StorageBackend backend;
    final KeyTree<KeyHistory> tree;
    final ReplicatedLeases leases;
    long revision = 1;
    long compactRevision = KeyReader.NEVER_COMPACTED;
    long recordCount;

    /** The records that no compaction has visited yet. */
    long newRecordCount;

    private long keyHeapBytes;

    /** Rebuilds the state from the backend's records. */
    KeySpaceState(StorageBackend backend, long finishedCompactRevision) {
        this.backend = backend;
        this.leases = ReplicatedLeases.load(backend);
        IndexLoader loader = new IndexLoader();
        backend.scanKeys(0, Long.MAX_VALUE, (main, sub, head) -> {
            recordCount++;
            newRecordCount += main > finishedCompactRevision ? 1 : 0;
            return loader.visit(main, sub, head);
        });
        tree = loader.buildTree();
        revision = Math.max(revision, loader.lastMain());
        loader.attachKeys(leases);
        loader.forEach((key, history) -> keyHeapBytes += heapBytes(key, history));
    }

    /** Changes the index. Null stands for a key that it does not contain. */
    void setHistory(byte[] key, @Nullable KeyHistory before, @Nullable KeyHistory after) {
        if (after == null) {
            tree.remove(key);
        } else {
            tree.put(key, after);
        }
        keyHeapBytes += heapBytes(key, after) - heapBytes(key, before);
    }

    static long heapBytes(byte[] key, @Nullable KeyHistory history) {
        return history == null ? 0 : KEY_OVERHEAD_BYTES + ((key.length + 7) & ~7) + history.heapBytes();
    }

    /** The memory that index and leases take, approximately. */
    long heapBytes() {
        return keyHeapBytes + leases.heapBytes();
    }

    /** A reader of the current state; valid until the next write. */
    KeyReader reader() {
        return new KeyReader(tree, backend, revision, compactRevision);
    }
}
