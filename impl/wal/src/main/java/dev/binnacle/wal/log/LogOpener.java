package dev.binnacle.wal.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.format.RecordScanner;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalException.Reason;
import dev.binnacle.wal.format.WalStorage;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Opens or creates the log in a directory: locks the directory, checks its identity and recovers its records. */
public final class LogOpener {
    private final WalConfig config;
    private final Path directory;
    private final WalStorage storage;
    private final SegmentFiles segments;
    private final IdentityFile identity;
    private final LongSupplier newSalt;

    /** @param newSalt is asked if the log has no salt yet */
    public LogOpener(WalConfig config, WalStorage storage, SegmentFiles segments, String kind, LongSupplier newSalt) {
        this.newSalt = newSalt;
        this.config = config;
        this.directory = config.directory();
        this.storage = storage;
        this.segments = segments;
        this.identity = new IdentityFile(config.identity(), kind);
    }

    /**
     * The log as recovered from its segments.
     *
     * @param lastSegment number of the last segment; 0 if the log is new
     */
    record ExistingLog(
            LogState state,
            List<Entry> entries,
            EntryPositions positions,
            List<ClosedSegment> segments,
            long lastSegment,
            ConfirmedEnd confirmed) {}

    public WriteAheadLog open() {
        try {
            createDirectory(directory);
            Closeable lock = storage.lock(directory);
            try {
                return openLocked(lock);
            } catch (IOException | RuntimeException | Error e) {
                closeAfter(e, segments::close);
                closeAfter(e, lock);
                throw e;
            }
        } catch (IOException | UncheckedIOException e) {
            throw new WalException(
                    Reason.DISK_FAILED,
                    "cannot open the log in " + directory + ": " + e
                            + "; check the disk, and that this process may read and write the directory",
                    e);
        }
    }

    private static void closeAfter(Throwable failure, Closeable resource) {
        try {
            resource.close();
        } catch (IOException | RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    /** Creates a directory and its missing parents, each durably before the next. */
    private void createDirectory(Path missing) throws IOException {
        if (!storage.exists(missing)) {
            Path parent = missing.toAbsolutePath().getParent();
            if (parent != null) {
                createDirectory(parent);
            }
            storage.createDirectory(missing);
            storage.forceDirectoryEntry(missing);
        }
    }

    private WriteAheadLog openLocked(Closeable lock) throws IOException {
        Optional<IdentityFile> found = IdentityFile.read(storage, directory);
        found.ifPresent(this::requireSameIdentity);
        deleteUnusedFiles();
        segments.sealExisting(files());
        List<Long> numbers = segmentNumbers();
        ExistingLog existing = found.isPresent() ? recover(found.get(), numbers) : create(numbers);
        // The segment that starts now has no salt yet: it must be readable if a crash prevents the new identity file.
        IdentityFile salted = found.filter(IdentityFile::isSalted)
                .orElseGet(() -> new IdentityFile(
                        config.identity(), identity.kind(), newSalt.getAsLong(), existing.lastSegment() + 2));
        SegmentedLog log = new SegmentedLog(config, storage, segments, salted, existing, lock);
        log.startNewSegment();
        if (!found.equals(Optional.of(salted))) {
            salted.write(directory, storage);
        }
        return log;
    }

    private ExistingLog create(List<Long> numbers) throws IOException {
        deleteUnfinishedCreation(numbers);
        return new ExistingLog(
                new LogState(), List.of(), new EntryPositions(), List.of(), 0, ConfirmedEnd.among(files()));
    }

    private void requireSameIdentity(IdentityFile found) {
        if (!found.identity().equals(identity.identity()) || !found.kind().equals(identity.kind())) {
            throw new WalException(
                    Reason.FOREIGN,
                    directory + " is the log of " + found.identity() + " (" + found.kind() + "), not of "
                            + identity.identity() + " (" + identity.kind()
                            + "); give this member its own data directory, or start it with its original identity",
                    null);
        }
    }

    /** Deletes spare files and those prepared for Chronicle. Fails if it discarded a segment as unreadable. */
    private void deleteUnusedFiles() throws IOException {
        for (Path file : files()) {
            String name = String.valueOf(file.getFileName());
            if (name.endsWith(".discard")) {
                throw new LogDamagedException(file, "is a segment that Chronicle Queue discarded as unreadable");
            }
            if (name.endsWith(".precreated") || SpareFiles.isSpare(name)) {
                storage.delete(file);
            }
        }
    }

    private List<Long> segmentNumbers() throws IOException {
        return files().stream()
                .map(segments::numberOf)
                .filter(number -> number >= 0)
                .sorted()
                .toList();
    }

    private List<Path> files() throws IOException {
        return storage.list(directory);
    }

    private ExistingLog recover(IdentityFile found, List<Long> numbers) throws IOException {
        if (numbers.isEmpty()) {
            throw new LogDamagedException(directory, "has an identity but no segment");
        }
        ConfirmedEnd confirmed = ConfirmedEnd.among(files());
        LogRecovery recovery = new LogRecovery(storage, found, segments, confirmed);
        LogReplay replay = recovery.recover(numbers);
        List<ClosedSegment> closedSegments = recovery.closedSegments();
        return new ExistingLog(
                replay.state(),
                replay.entries(),
                recovery.positions(),
                closedSegments,
                closedSegments.get(closedSegments.size() - 1).number(),
                confirmed);
    }

    /**
     * Deletes the segment of a creation that a crash interrupted. Such a log was never opened, so no data in it was
     * acknowledged. Fails if the segments are not those of an unfinished creation: then the identity file was lost.
     */
    private void deleteUnfinishedCreation(List<Long> numbers) throws IOException {
        for (long number : numbers) {
            if (number != 1 || !holdsNoLogData(segments.file(number))) {
                throw new LogDamagedException(directory, "has segments but no identity file");
            }
            storage.delete(segments.file(number));
        }
    }

    private boolean holdsNoLogData(Path file) throws IOException {
        try (RecordScanner scanner = new RecordScanner(storage, file, new RecordCodec(config.identity()))) {
            while (scanner.next()) {
                RecordKind kind = scanner.header().kind;
                if (kind != RecordKind.SEGMENT_START && kind != RecordKind.SYNC_MARK) {
                    return false;
                }
            }
            return scanner.invalidOffset() == RecordScanner.NONE;
        }
    }
}
