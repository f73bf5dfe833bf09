package dev.binnacle.wal.chronicle;

import dev.binnacle.wal.disk.FileSystemStorage;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.format.RecordScanner;
import dev.binnacle.wal.format.SegmentStart;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.log.IdentityFile;
import dev.binnacle.wal.log.PlainSegmentFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prints a log as text, one line for each record, and marks damaged records with {@code BAD}. It only reads the files
 * and takes no lock, so it also works on a damaged log and on the log of a running member, whose last records may be
 * incomplete.
 */
public final class WalDump {
    private static final String USAGE = "usage: WalDump <directory of a write-ahead log>";

    private final PrintStream out;
    private long lastSequence;

    private WalDump(PrintStream out) {
        this.out = out;
    }

    /** Exits with status 0, or 1 if there is no readable log. */
    public static void main(String[] arguments) {
        System.exit(run(arguments, System.out, System.err));
    }

    /** Like {@link #main}, but returns the exit status. */
    public static int run(String[] arguments, PrintStream out, PrintStream err) {
        if (arguments.length != 1) {
            err.println(USAGE);
            return 1;
        }
        Path directory = Path.of(arguments[0]);
        try {
            Optional<IdentityFile> identity = IdentityFile.read(new FileSystemStorage(), directory);
            if (identity.isEmpty()) {
                err.println(directory + " holds no write-ahead log (no identity file); " + USAGE);
                return 1;
            }
            new WalDump(out).print(directory, identity.get());
            return 0;
        } catch (IOException | WalException e) {
            err.println("cannot read " + directory + ": " + e.getMessage());
            return 1;
        }
    }

    private void print(Path directory, IdentityFile identity) throws IOException {
        out.println("log of " + identity.identity() + " (" + identity.kind() + ")");
        for (Path file : segments(directory)) {
            out.println("segment " + file.getFileName());
            print(file, identity.codecOf(numberOf(file)));
        }
    }

    /** Returns the segment files in the order of their numbers. */
    private static List<Path> segments(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new NotDirectoryException(directory.toString());
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> numberOf(file) >= 0)
                    .sorted(Comparator.comparingLong(WalDump::numberOf))
                    .toList();
        }
    }

    private static long numberOf(Path file) {
        return Math.max(ChronicleSegmentFiles.segmentNumberOf(file), PlainSegmentFiles.segmentNumberOf(file));
    }

    private void print(Path file, RecordCodec codec) throws IOException {
        try (RecordScanner scanner = new RecordScanner(new FileSystemStorage(), file, codec)) {
            boolean hasRecord = scanner.next();
            while (hasRecord) {
                printInvalid(scanner);
                printGap(scanner.header());
                out.println(describe(scanner));
                hasRecord = scanner.next();
            }
            printInvalid(scanner);
        }
    }

    private void printInvalid(RecordScanner scanner) {
        if (scanner.invalidOffset() != RecordScanner.NONE) {
            out.println("  offset=" + scanner.invalidOffset() + " BAD record with a wrong checksum");
        }
    }

    private void printGap(RecordHeader header) {
        if (header.kind != RecordKind.SYNC_MARK) {
            if (lastSequence != 0 && header.sequence != lastSequence + 1) {
                out.println("  BAD sequence " + header.sequence + " follows " + lastSequence);
            }
            lastSequence = header.sequence;
        }
    }

    private static String describe(RecordScanner scanner) {
        RecordHeader header = scanner.header();
        String summary = "  " + header.kind + " index=" + header.index + " term=" + header.term;
        String position = String.format(
                Locale.ROOT,
                " sequence=%d synced=%d offset=%d bytes=%d crc=%08x ok",
                header.sequence,
                header.syncedThrough,
                scanner.recordOffset(),
                scanner.payloadBytes(),
                header.crc);
        return summary + describePayload(scanner) + position;
    }

    private static String describePayload(RecordScanner scanner) {
        RecordHeader header = scanner.header();
        return switch (header.kind) {
            case ENTRY -> " kind=" + RecordCodec.entryKind(header.entryKind);
            case HARD_STATE -> " " + RecordCodec.decodeHardState(header, scanner.payload());
            case SEGMENT_START -> " " + SegmentStart.decode(scanner.payload());
            case SNAPSHOT_MARK ->
                " " + SegmentStart.decodeSnapshot(scanner.payload()).membership();
            case SYNC_MARK -> "";
        };
    }
}
