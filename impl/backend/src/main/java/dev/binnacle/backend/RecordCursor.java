package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.file.Revision;

/** Reads records or their heads in the order of their revisions. Not thread-safe. */
final class RecordCursor implements AutoCloseable {
    private final RocksFiles files;
    private final RangeCursor pairs;
    private Revision revision = Revision.NONE;

    RecordCursor(RocksFiles files, RangeCursor pairs) {
        this.files = files;
        this.pairs = pairs;
    }

    /** Moves to the next record, at first to the first; returns false after the last. */
    boolean next() {
        if (!pairs.next()) {
            return false;
        }
        revision = Revision.decode(pairs.key());
        return true;
    }

    Revision revision() {
        return revision;
    }

    /** In {@link Family#RECORDS}: the bytes of the record, with their checksum verified. */
    byte[] stored() {
        return files.verified(revision, pairs.value());
    }

    /** In {@link Family#HEADS}: the record without its value. */
    byte[] head() {
        return pairs.value();
    }

    @Override
    public void close() {
        pairs.close();
    }
}
