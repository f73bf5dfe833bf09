package dev.binnacle.wal.chronicle;

import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.WalStorage;
import dev.binnacle.wal.log.PlainSegmentFiles;
import dev.binnacle.wal.log.PreallocatedFile;
import dev.binnacle.wal.log.RecordBuffer;
import dev.binnacle.wal.log.SegmentFiles;
import dev.binnacle.wal.log.SpareFiles.SpareFile;
import dev.binnacle.wal.log.WalConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Stores segments in Chronicle Queue, or in plain files where its memory mappings do not fit: for entries that are
 * larger than its blocks, and on file systems where a store through a mapping could find a full disk. Once a log has
 * had a large entry, all its segments until the next start are plain files.
 */
final class MixedSegmentFiles implements SegmentFiles {
    private final ChronicleSegmentFiles chronicle;
    private final PlainSegmentFiles plain;
    private final WalStorage storage;
    private final Path directory;
    private final Set<Long> plainSegments = ConcurrentHashMap.newKeySet();
    private SegmentFiles active;

    MixedSegmentFiles(WalConfig config, WalStorage storage) {
        RecordBuffer records = new RecordBuffer(config, storage);
        this.chronicle = new ChronicleSegmentFiles(config, storage, records);
        this.plain = new PlainSegmentFiles(config, records);
        this.storage = storage;
        this.directory = config.directory();
        this.active = chronicle;
    }

    @Override
    public Path file(long number) {
        return plainSegments.contains(number) ? plain.file(number) : chronicle.file(number);
    }

    @Override
    public long numberOf(Path file) {
        long number = chronicle.numberOf(file);
        return number >= 0 ? number : plain.numberOf(file);
    }

    @Override
    public void sealExisting(List<Path> files) throws IOException {
        files.stream().filter(file -> numberOf(file) >= 0).forEach(storage::makePrivate);
        chronicle.sealExisting(files);
        files.stream().map(plain::numberOf).filter(number -> number >= 0).forEach(plainSegments::add);
    }

    @Override
    public boolean accepts(int payloadBytes) {
        return active.accepts(payloadBytes);
    }

    @Override
    public void startSegment(long number, int payloadBytesMax, @Nullable SpareFile spare) throws IOException {
        if (active == chronicle && !(chronicle.accepts(payloadBytesMax) && storage.reservesSpace(directory))) {
            chronicle.close();
            active = plain;
        }
        if (active == plain) {
            plainSegments.add(number);
        }
        active.startSegment(number, payloadBytesMax, spare);
    }

    @Override
    public void write(RecordHeader header, DirectBuffer payload) throws IOException {
        active.write(header, payload);
    }

    @Override
    public void flush() throws IOException {
        active.flush();
    }

    @Override
    public void force() throws IOException {
        active.force();
    }

    @Override
    public PreallocatedFile activeFile() {
        return active.activeFile();
    }

    @Override
    public long writtenBytes() {
        return active.writtenBytes();
    }

    @Override
    public void onDeletedThrough(long number) {
        plainSegments.removeIf(segment -> segment <= number);
        chronicle.onDeletedThrough(number);
    }

    @Override
    public void close() throws IOException {
        chronicle.close();
        plain.close();
    }
}
