package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.LentRecord;
import dev.binnacle.store.storage.RecordHead;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads records or their heads in the order of their revisions. All reads of many neighbouring records use it. It
 * verifies the checksum of each record that it returns. Not thread-safe.
 */
final class RecordCursor implements AutoCloseable {
    private static final int INITIAL_BYTES = 1 << 10;
    private static final byte[] NO_BYTES = {};

    private final RocksFiles files;
    private final RangeCursor pairs;
    private final byte[] key = new byte[Revision.SIZE_BYTES];
    private Revision revision = Revision.NONE;

    /** Receives each record. An array that native code creates costs more than the whole step to the record. */
    private byte[] current = new byte[INITIAL_BYTES];

    private ByteBuffer currentView = ByteBuffer.wrap(current);

    RecordCursor(RocksFiles files, RangeCursor pairs) {
        this.files = files;
        this.pairs = pairs;
    }

    /** Moves to the next record, at first to the first; returns false after the last. */
    boolean next() {
        if (!pairs.next()) {
            return false;
        }
        pairs.readKey(key);
        revision = Revision.decode(key);
        return true;
    }

    Revision revision() {
        return revision;
    }

    int sizeBytes() {
        return pairs.readValue(NO_BYTES);
    }

    /** In {@link Family#RECORDS}: the bytes of the record. */
    byte[] stored() {
        int sizeBytes = readVerified().limit();
        return Arrays.copyOf(current, sizeBytes);
    }

    /** In {@link Family#RECORDS}. */
    MvccKeyValue record() {
        readVerified();
        return KeyValueCodec.decode(revision, current);
    }

    /** In {@link Family#RECORDS}: the record, which is valid until the next call of this cursor. */
    LentRecord lentRecord() {
        readVerified();
        return KeyValueCodec.lend(revision, current);
    }

    /** As above, in {@link Family#HEADS}. Of the value it has only the size. */
    LentRecord lentHead() {
        read();
        return KeyValueCodec.lend(revision, current);
    }

    /** In {@link Family#RECORDS}: copies as much of the record as fits, unverified, and returns its whole size. */
    int copyTo(ByteBuffer target) {
        return pairs.readValue(target);
    }

    /** In {@link Family#HEADS}. */
    RecordHead head() {
        read();
        return KeyValueCodec.decodeHead(revision, current);
    }

    private ByteBuffer readVerified() {
        int sizeBytes = read();
        return files.verified(revision, currentView.limit(sizeBytes));
    }

    private int read() {
        int sizeBytes = pairs.readValue(current);
        if (sizeBytes > current.length) {
            current = new byte[sizeBytes + sizeBytes / 8];
            currentView = ByteBuffer.wrap(current);
            pairs.readValue(current);
        }
        return sizeBytes;
    }

    @Override
    public void close() {
        pairs.close();
    }
}
