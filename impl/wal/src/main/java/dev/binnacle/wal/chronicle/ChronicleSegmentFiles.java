package dev.binnacle.wal.chronicle;

import dev.binnacle.raft.Invariant;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.WalStorage;
import dev.binnacle.wal.log.PreallocatedFile;
import dev.binnacle.wal.log.RecordBuffer;
import dev.binnacle.wal.log.SegmentFiles;
import dev.binnacle.wal.log.SpareFiles.SpareFile;
import dev.binnacle.wal.log.WalConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.bytes.SyncMode;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueStore;
import net.openhft.chronicle.wire.DocumentContext;
import net.openhft.posix.PosixAPI;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Stores segments in a Chronicle queue: each segment is one cycle with a file of its own, and the records of one force
 * are one excerpt. They reach their place in the file through {@link RecordBuffer}, and Chronicle then commits the
 * excerpt around them. A sync mark waits for the next excerpt.
 *
 * <p>Chronicle has no durable acknowledgement, checksum, exclusive lock or truncation, and it treats a gap in a file as
 * its end. This log therefore forces files itself, has checksums in its records, reads files with its own scanner, and
 * lets Chronicle access only files that this process created.
 */
final class ChronicleSegmentFiles implements SegmentFiles {
    /** Upper bound for Chronicle's header and index, and for what it touches after an excerpt. */
    private static final int FRAMING_BYTES_MAX = 32 << 10;

    /** Chronicle writes the length of an excerpt before it. */
    private static final int LENGTH_BYTES = Integer.BYTES;

    /** How long Chronicle waits for its own lock. It is always free, since the directory is already locked. */
    private static final long LOCK_TIMEOUT_MS = 500;

    /** Suffix for the files of segments from before this start. */
    private static final String SEALED_SUFFIX = ".sealed";

    private final WalStorage storage;
    private final WalConfig config;
    private final SegmentRollCycle cycle = new SegmentRollCycle();
    private final RecordBuffer records;
    private final int excerptBytesMax;
    private @Nullable SingleChronicleQueue queue;
    private @Nullable ExcerptAppender appender;
    private @Nullable SingleChronicleQueueStore store; // Chronicle's view of the same file
    private @Nullable Bytes<?> mapping; // the appender's view of it
    private long headerPosition;
    private long lengthWords;
    private long firstUnsealedSegment = Long.MAX_VALUE;
    private long lastExcerptOffset;
    private long nextExcerptOffset;
    private long forcedBytes;

    static {
        // The launcher sets these, too. Without them Chronicle sends usage data, prints a banner and starts a thread.
        System.setProperty("chronicle.analytics.disable", "true");
        System.setProperty("chronicle.announcer.disable", "true");
        System.setProperty("chronicle.disk.monitor.disable", "true");
        // This log needs none of Chronicle's native calls, and linking them takes a tenth of a member's start.
        PosixAPI.useNoOpPosixApi();
    }

    ChronicleSegmentFiles(WalConfig config, WalStorage storage, RecordBuffer records) {
        this.config = config;
        this.storage = storage;
        this.records = records;
        this.excerptBytesMax = RecordCodec.recordBytes(config.payloadBytesMax());
    }

    @Override
    public Path file(long number) {
        String name = SegmentRollCycle.fileName(number);
        return config.directory().resolve(number < firstUnsealedSegment ? name + SEALED_SUFFIX : name);
    }

    @Override
    public long numberOf(Path path) {
        return segmentNumberOf(path);
    }

    static long segmentNumberOf(Path path) {
        String name = String.valueOf(path.getFileName());
        return SegmentRollCycle.numberOf(
                name.endsWith(SEALED_SUFFIX) ? name.substring(0, name.length() - SEALED_SUFFIX.length()) : name);
    }

    /**
     * Renames existing segments so that Chronicle ignores them. Otherwise it would discard a segment as unreadable if
     * its own header or index is torn, even if all records in it are valid.
     */
    @Override
    public void sealExisting(List<Path> files) throws IOException {
        for (Path file : files) {
            if (SegmentRollCycle.numberOf(String.valueOf(file.getFileName())) >= 0) {
                Path sealed = file.resolveSibling(file.getFileName() + SEALED_SUFFIX);
                Invariant.check(!files.contains(sealed), "after the recovery, each segment has one file");
                storage.rename(file, sealed);
            }
        }
    }

    @Override
    public boolean accepts(int payloadBytes) {
        return payloadBytes <= config.payloadBytesMax();
    }

    @Override
    public void startSegment(long number, int payloadBytesMax, @Nullable SpareFile spare) throws IOException {
        if (store != null) {
            commitExcerpt(); // Chronicle would end the previous cycle on top of its last sync mark
        }
        cycle.setSegment(number);
        closeFile();
        records.open(precreatedPath(number), spare);
        activeFile().clearHead(FRAMING_BYTES_MAX);
        forcedBytes = 0;
        if (queue == null) {
            firstUnsealedSegment = number;
            openQueue();
        }
        startCycle();
        records.shareAs(file(number));
    }

    /** Lets Chronicle take over the file and write its header, and finds the place of the first excerpt. */
    private void startCycle() throws IOException {
        activeFile().ensureAllocated(FRAMING_BYTES_MAX);
        try (DocumentContext document = openExcerpt()) {
            document.rollbackOnClose();
            mapping = bytesOf(document);
            nextExcerptOffset = mapping.writePosition();
        }
        long number = cycle.number();
        if (!storage.exists(file(number)) || storage.exists(precreatedPath(number))) {
            // Chronicle goes on with a file of its own if one of its calls on the prepared file fails.
            throw new IOException("Chronicle Queue could not take over " + precreatedPath(number));
        }
        if (nextExcerptOffset > FRAMING_BYTES_MAX) {
            throw changedFraming();
        }
        SingleChronicleQueue open = Objects.requireNonNull(queue, "a segment has begun");
        store = open.storeForCycle(open.cycle(), open.epoch(), false, null);
        lastExcerptOffset = nextExcerptOffset;
        records.skipTo(nextExcerptOffset);
        rememberHeader();
    }

    /** Returns the path from which Chronicle takes a prepared file for a new cycle, by renaming it. */
    private Path precreatedPath(long number) {
        return config.directory().resolve(SegmentRollCycle.fileName(number).replace(".cq4", ".precreated"));
    }

    private void openQueue() throws IOException {
        // It refers to renamed segments, and to a lock of an earlier process that may have had the same process id.
        Path metadata = config.directory().resolve("metadata.cq4t");
        if (storage.exists(metadata)) {
            storage.delete(metadata);
        }
        queue = SingleChronicleQueueBuilder.binary(new QueueDirectory(config.directory(), this::isOfThisProcess))
                .blockSize(config.blockBytes())
                .rollCycle(cycle)
                .timeProvider(cycle)
                .timeoutMS(LOCK_TIMEOUT_MS)
                .syncMode(SyncMode.NONE)
                .build();
        appender = queue.createAppender();
        appender.singleThreadedCheckDisabled(true); // opened by one thread, then handed to the WAL agent
        storage.delete(metadata); // it stays mapped, and without a name nothing can cut it off or change it
    }

    private boolean isOfThisProcess(String fileName) {
        long number = SegmentRollCycle.numberOf(fileName);
        return number >= firstUnsealedSegment && number <= cycle.number();
    }

    @Override
    public void write(RecordHeader header, DirectBuffer payload) throws IOException {
        if (uncommittedBytes() + RecordCodec.recordBytes(payload.capacity()) > excerptBytesMax) {
            commitExcerpt();
        }
        records.write(header, payload);
    }

    private long uncommittedBytes() {
        return records.writtenBytes() - nextExcerptOffset;
    }

    /**
     * The system call comes before the stores to the mapping. A thread that waits for a frozen file system in a store
     * cannot reach a safepoint, so the next garbage collection would stop the whole member.
     */
    private void commitExcerpt() throws IOException {
        records.flush();
        requireUnchangedHeader();
        activeFile().ensureAllocated(records.writtenBytes() + FRAMING_BYTES_MAX);
        try (DocumentContext document = openExcerpt()) {
            Bytes<?> bytes = bytesOf(document);
            if (bytes.writePosition() != nextExcerptOffset) {
                document.rollbackOnClose();
                throw changedFraming();
            }
            bytes.writeSkip(uncommittedBytes());
        }
        lastExcerptOffset = nextExcerptOffset;
        nextExcerptOffset = records.writtenBytes() + LENGTH_BYTES;
        records.skipTo(nextExcerptOffset);
        rememberHeader();
    }

    private DocumentContext openExcerpt() {
        return Objects.requireNonNull(appender, "a segment has begun").writingDocument();
    }

    private static Bytes<?> bytesOf(DocumentContext document) {
        return Objects.requireNonNull(document.wire(), "an open context has a wire")
                .bytes();
    }

    /**
     * Chronicle finds the place of the next excerpt from the header of the file and from the lengths around the last
     * excerpt, which have no checksum. With a flipped bit there it would overwrite records, or map terabytes.
     */
    private void requireUnchangedHeader() {
        if (readHeaderPosition() != headerPosition || readLengthWords() != lengthWords) {
            throw changedFraming();
        }
    }

    private void rememberHeader() {
        headerPosition = readHeaderPosition();
        lengthWords = readLengthWords();
    }

    private long readHeaderPosition() {
        return Objects.requireNonNull(store, "a segment has begun").writePosition();
    }

    /** Chronicle's length of the last excerpt, and the word for that of the next one. */
    private long readLengthWords() {
        Bytes<?> bytes = Objects.requireNonNull(mapping, "a segment has begun");
        long last = bytes.readVolatileInt(lastExcerptOffset - LENGTH_BYTES);
        return (last << Integer.SIZE) | Integer.toUnsignedLong(bytes.readVolatileInt(nextExcerptOffset - LENGTH_BYTES));
    }

    private LogDamagedException changedFraming() {
        return new LogDamagedException(file(cycle.number()), "has a header that was changed while the log was open");
    }

    @Override
    public void flush() throws IOException {
        records.flush();
    }

    /**
     * Chronicle also changes its header and its index. Recovery reads neither, and each would be one more write to wait
     * for.
     */
    @Override
    public void force() throws IOException {
        long endOffset = records.writtenBytes();
        commitExcerpt();
        activeFile().forceRange(forcedBytes, endOffset);
        forcedBytes = endOffset;
    }

    @Override
    public long writtenBytes() {
        return records.writtenBytes();
    }

    @Override
    public void onDeletedThrough(long number) {
        if (queue != null) {
            queue.refreshDirectoryListing();
        }
    }

    @Override
    public void close() throws IOException {
        try {
            closeFile();
        } finally {
            closeQueue();
        }
    }

    private void closeQueue() {
        if (appender != null) {
            appender.close();
            appender = null;
        }
        if (queue != null) {
            queue.close();
            queue = null;
        }
    }

    @Override
    public PreallocatedFile activeFile() {
        return records.file();
    }

    private void closeFile() throws IOException {
        if (store != null) {
            store.close();
            store = null;
        }
        records.close();
    }
}
