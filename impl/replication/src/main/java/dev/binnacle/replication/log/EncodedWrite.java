package dev.binnacle.replication.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Output;
import dev.binnacle.wal.log.EntryBatch;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A write as a message in the ring buffer. The log reads its entries in place, through this reusable view.
 *
 * <pre>
 * persistId:8 | term:8 | votedFor:8 | commitIndex:8 | hasHardState:4 | entryCount:4
 * for each entry: index:8 | term:8 | kind:4 | payloadOffset:4 | payloadBytes:4 | unused:4
 * the payloads
 * </pre>
 */
final class EncodedWrite implements LogWrite, EntryBatch {
    private static final int TERM_OFFSET = 8;
    private static final int VOTE_OFFSET = 16;
    private static final int COMMIT_INDEX_OFFSET = 24;
    private static final int HAS_HARD_STATE_OFFSET = 32;
    private static final int ENTRY_COUNT_OFFSET = 36;
    private static final int HEADER_BYTES = 40;

    // Within the row of an entry.
    private static final int KIND_OFFSET = 16;
    private static final int PAYLOAD_OFFSET = 20;
    private static final int PAYLOAD_BYTES_OFFSET = 24;
    private static final int ROW_BYTES = 32;

    private static final EntryKind[] KINDS = EntryKind.values();

    private final UnsafeBuffer message = new UnsafeBuffer();
    private final UnsafeBuffer payload = new UnsafeBuffer();

    static long sizeBytes(Output.Persist persist) {
        List<Entry> entries = persist.entries();
        long sizeBytes = HEADER_BYTES;
        for (int i = 0; i < entries.size(); i++) {
            sizeBytes += ROW_BYTES + (long) entries.get(i).payload().length;
        }
        return sizeBytes;
    }

    /** Writes {@link #sizeBytes} bytes from {@code start} on. */
    static void encode(Output.Persist persist, MutableDirectBuffer buffer, int start) {
        HardState hardState = persist.hardState();
        List<Entry> entries = persist.entries();
        buffer.putLong(start, persist.persistId());
        if (hardState != null) {
            buffer.putLong(start + TERM_OFFSET, hardState.term());
            buffer.putLong(start + VOTE_OFFSET, hardState.votedFor());
            buffer.putLong(start + COMMIT_INDEX_OFFSET, hardState.commitIndex());
        }
        buffer.putInt(start + HAS_HARD_STATE_OFFSET, hardState == null ? 0 : 1);
        buffer.putInt(start + ENTRY_COUNT_OFFSET, entries.size());
        int payloadOffset = rowOf(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            int row = start + rowOf(i);
            buffer.putLong(row, entry.index());
            buffer.putLong(row + TERM_OFFSET, entry.term());
            buffer.putInt(row + KIND_OFFSET, entry.kind().ordinal());
            buffer.putInt(row + PAYLOAD_OFFSET, payloadOffset);
            buffer.putInt(row + PAYLOAD_BYTES_OFFSET, entry.payload().length);
            buffer.putBytes(start + payloadOffset, entry.payload());
            payloadOffset += entry.payload().length;
        }
    }

    private static int rowOf(int i) {
        return HEADER_BYTES + i * ROW_BYTES;
    }

    void wrap(DirectBuffer buffer, int start, int length) {
        message.wrap(buffer, start, length);
    }

    @Override
    public long persistId() {
        return message.getLong(0);
    }

    @Override
    public @Nullable HardState hardState() {
        if (message.getInt(HAS_HARD_STATE_OFFSET) == 0) {
            return null;
        }
        return new HardState(
                message.getLong(TERM_OFFSET), message.getLong(VOTE_OFFSET), message.getLong(COMMIT_INDEX_OFFSET));
    }

    @Override
    public EntryBatch entries() {
        return this;
    }

    @Override
    public int size() {
        return message.getInt(ENTRY_COUNT_OFFSET);
    }

    @Override
    public long index(int i) {
        return message.getLong(rowOf(i));
    }

    @Override
    public long term(int i) {
        return message.getLong(rowOf(i) + TERM_OFFSET);
    }

    @Override
    public EntryKind kind(int i) {
        return KINDS[message.getInt(rowOf(i) + KIND_OFFSET)];
    }

    @Override
    public DirectBuffer payload(int i) {
        int row = rowOf(i);
        payload.wrap(message, message.getInt(row + PAYLOAD_OFFSET), message.getInt(row + PAYLOAD_BYTES_OFFSET));
        return payload;
    }
}
