package dev.binnacle.wal.log;

import dev.binnacle.raft.Invariant;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.WalStorage;
import dev.binnacle.wal.log.SpareFiles.SpareFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Stores segments in plain files: the records from the first byte on, then unused space. Writes are buffered. */
public final class PlainSegmentFiles implements SegmentFiles {
    private static final Pattern NAME = Pattern.compile("([0-9]{10})\\.wal");
    private static final int BUFFER_BYTES_MAX = 256 << 10;

    private final WalStorage storage;
    private final WalConfig config;
    private final ByteBuffer writeBuffer;
    private final ByteBuffer zeros;
    private @Nullable PreallocatedFile file;
    private long flushedBytes;

    public PlainSegmentFiles(WalConfig config, WalStorage storage) {
        this.config = config;
        this.storage = storage;
        this.writeBuffer = ByteBuffer.allocateDirect(Math.min(BUFFER_BYTES_MAX, config.blockBytes()));
        this.zeros = ByteBuffer.allocateDirect(config.preallocationBytes());
    }

    @Override
    public Path file(long number) {
        return config.directory().resolve(String.format(Locale.ROOT, "%010d.wal", number));
    }

    @Override
    public long numberOf(Path path) {
        return segmentNumberOf(path);
    }

    public static long segmentNumberOf(Path path) {
        Matcher matcher = NAME.matcher(String.valueOf(path.getFileName()));
        return matcher.matches() ? Long.parseLong(matcher.group(1)) : -1;
    }

    @Override
    public void sealExisting(List<Path> files) {
        // Nothing ever writes to older files.
    }

    @Override
    public boolean accepts(int payloadBytes) {
        return true;
    }

    @Override
    public void startSegment(long number, int payloadBytesMax, @Nullable SpareFile spare) throws IOException {
        close();
        file = new PreallocatedFile(storage, file(number), spare, zeros);
        flushedBytes = 0;
    }

    @Override
    public void write(RecordHeader header, DirectBuffer payload) throws IOException {
        int recordBytes = RecordCodec.recordBytes(payload.capacity());
        if (writeBuffer.remaining() < recordBytes) {
            flush();
        }
        if (recordBytes <= writeBuffer.capacity()) {
            copyRecord(header, payload, writeBuffer);
        } else { // rare enough to allocate memory
            ByteBuffer record = ByteBuffer.allocate(recordBytes);
            copyRecord(header, payload, record);
            flush(record.flip());
        }
    }

    private static void copyRecord(RecordHeader header, DirectBuffer payload, ByteBuffer target) {
        int end = target.position() + RecordCodec.recordBytes(payload.capacity());
        payload.getBytes(0, target.put(header.bytes), payload.capacity());
        while (target.position() < end) {
            target.put((byte) 0);
        }
    }

    @Override
    public void force() throws IOException {
        flush();
        activeFile().force();
    }

    @Override
    public long writtenBytes() {
        return flushedBytes + writeBuffer.position();
    }

    @Override
    public void onDeletedThrough(long number) {
        // This class keeps no state about older files.
    }

    @Override
    public void close() throws IOException {
        writeBuffer.clear();
        if (file != null) {
            file.close();
            file = null;
        }
    }

    @Override
    public PreallocatedFile activeFile() {
        Invariant.check(file != null, "a segment has begun");
        return Objects.requireNonNull(file);
    }

    @Override
    public void flush() throws IOException {
        writeBuffer.flip();
        flush(writeBuffer);
        writeBuffer.clear();
    }

    private void flush(ByteBuffer source) throws IOException {
        int bytes = source.remaining();
        activeFile().ensureAllocated(flushedBytes + bytes);
        activeFile().write(source, flushedBytes);
        flushedBytes += bytes;
    }
}
