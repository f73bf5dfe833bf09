package dev.binnacle.wal.format;

import dev.binnacle.raft.Invariant;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Finds the valid records of one file, in order. It searches for the magic number at every multiple of four bytes and
 * accepts a record only if its checksum matches. It does not depend on the file's own framing: headers, index pages and
 * lengths that Chronicle wrote between the records may be stale, torn or zero.
 *
 * <p>The accessors describe the record that the last {@link #next()} found.
 */
public final class RecordScanner implements Closeable {
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int PAYLOAD_BYTES_MAX = 1 << 30;

    private final WalStorage.StorageFile file;
    private final RecordCodec codec;
    private final RecordHeader header = new RecordHeader();
    private byte[] buffer = new byte[BufferSizes.choose(CHUNK_BYTES, 64)];
    private long bufferOffset; // file offset of the buffer's first byte; a multiple of four
    private int position; // in the buffer: next byte to examine
    private int limit; // in the buffer: end of the bytes read
    private long recordOffset;
    private int payloadPosition;
    private int payloadBytes;
    private long invalidOffset;

    /** Stands for no offset. */
    public static final long NONE = -1;

    public RecordScanner(WalStorage storage, Path path, RecordCodec codec) throws IOException {
        this(storage, path, codec, 0);
    }

    /** Starts at {@code offset}, which is not inside a record. */
    public RecordScanner(WalStorage storage, Path path, RecordCodec codec, long offset) throws IOException {
        this(storage.openReadOnly(path), codec, offset);
    }

    /** Takes over {@code file}, and closes it when it is closed itself. */
    public RecordScanner(WalStorage.StorageFile file, RecordCodec codec, long offset) {
        this.file = file;
        this.codec = codec;
        this.bufferOffset = offset & -RecordCodec.ALIGNMENT_BYTES;
    }

    /** Moves to the next valid record. Returns false at the end of the file. */
    public boolean next() throws IOException {
        invalidOffset = NONE;
        while (ensureBuffered(Integer.BYTES)) {
            if (!codec.startsWithMagic(buffer, position)) {
                position += RecordCodec.ALIGNMENT_BYTES;
            } else if (isValidRecordHere()) {
                acceptRecord();
                return true;
            } else {
                invalidOffset = invalidOffset == NONE ? bufferOffset + position : invalidOffset;
                position += RecordCodec.ALIGNMENT_BYTES;
            }
        }
        return false;
    }

    public RecordHeader header() {
        return header;
    }

    public int payloadBytes() {
        return payloadBytes;
    }

    public byte[] payload() {
        return Arrays.copyOfRange(buffer, payloadPosition, payloadPosition + payloadBytes);
    }

    /** Returns the file offset of the record's first byte. */
    public long recordOffset() {
        return recordOffset;
    }

    /** Returns the file offset after the record's last byte, not counting padding. */
    public long endOffset() {
        return recordOffset + RecordCodec.HEADER_BYTES + payloadBytes;
    }

    /**
     * Returns the file offset of the first invalid record that the last {@link #next()} skipped: a magic number without
     * a matching checksum. {@link #NONE} if it skipped none.
     */
    public long invalidOffset() {
        return invalidOffset;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private boolean isValidRecordHere() throws IOException {
        if (!ensureBuffered(RecordCodec.HEADER_BYTES)) {
            return false;
        }
        int declaredBytes = RecordCodec.payloadBytes(buffer, position);
        return declaredBytes >= 0
                && declaredBytes <= PAYLOAD_BYTES_MAX
                && ensureBuffered(RecordCodec.HEADER_BYTES + declaredBytes)
                && isValidOrRefuse();
    }

    /** A record of a later release must pass neither as damage nor as a torn tail, which recovery would cut off. */
    private boolean isValidOrRefuse() {
        if (codec.isOfLaterRelease(buffer, position)) {
            throw new WalException(
                    WalException.Reason.NEWER_FORMAT,
                    "the log has a record that a later release has written; start that release or a newer one",
                    null);
        }
        return codec.isValid(buffer, position);
    }

    private void acceptRecord() {
        RecordCodec.decodeHeader(buffer, position, header);
        recordOffset = bufferOffset + position;
        payloadPosition = position + RecordCodec.HEADER_BYTES;
        payloadBytes = RecordCodec.payloadBytes(buffer, position);
        position += RecordCodec.recordBytes(payloadBytes);
    }

    /** Reads until the buffer holds {@code bytes} bytes from the position on. Returns false if the file ends before. */
    private boolean ensureBuffered(int bytes) throws IOException {
        if (limit - position >= bytes) {
            return true;
        }
        compactBuffer();
        while (limit < bytes) {
            int read = file.read(ByteBuffer.wrap(buffer, limit, buffer.length - limit), bufferOffset + limit);
            if (read < 0) {
                return false;
            }
            limit += read;
            if (limit == buffer.length && limit < bytes) {
                growBuffer(bytes);
            }
        }
        return true;
    }

    private void compactBuffer() {
        int remainingBytes = Math.max(0, limit - position);
        Invariant.check(
                position % RecordCodec.ALIGNMENT_BYTES == 0, "records start at multiples of four, not at %d", position);
        if (remainingBytes > 0) {
            System.arraycopy(buffer, position, buffer, 0, remainingBytes);
        }
        bufferOffset += position;
        position = 0;
        limit = remainingBytes;
    }

    /** At most doubles the buffer: a damaged length may be a gigabyte, and the file usually ends long before that. */
    private void growBuffer(int bytes) {
        buffer = Arrays.copyOf(buffer, (int) Math.min(bytes, 2L * buffer.length));
    }
}
