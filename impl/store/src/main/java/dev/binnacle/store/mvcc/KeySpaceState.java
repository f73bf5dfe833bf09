package dev.binnacle.store.mvcc;

import dev.binnacle.store.storage.StorageBackend;

/** The mutable state of the key space: index, leases and revisions. Only the applying thread uses it. */
final class KeySpaceState {
    final StorageBackend backend;
    final KeyTree<KeyHistory> tree;
    final ReplicatedLeases leases;
    long revision = 1;
    long compactRevision = KeyReader.NEVER_COMPACTED;

    /** Rebuilds the state from the backend's records. */
    KeySpaceState(StorageBackend backend) {
        this.backend = backend;
        this.leases = ReplicatedLeases.load(backend);
        IndexLoader loader = new IndexLoader();
        backend.scanKeys(0, Long.MAX_VALUE, loader);
        tree = loader.buildTree();
        revision = Math.max(revision, loader.lastMain());
        loader.attachKeys(leases);
    }

    /** A reader of the current state; valid until the next write. */
    KeyReader reader() {
        return new KeyReader(tree, backend, revision, compactRevision);
    }
}
