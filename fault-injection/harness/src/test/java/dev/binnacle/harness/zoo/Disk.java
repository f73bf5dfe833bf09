package dev.binnacle.harness.zoo;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.CRC32;

/** The files of a node: its facts with their length and checksum, and a journal that only takes up space. */
final class Disk {
    private static final int HEADER_BYTES = 3 * Integer.BYTES;
    private static final int JOURNAL_ENTRY_BYTES = 512;
    private static final long STALL_MS_MIN = 50;
    private static final long HANG_MS_MIN = 3_000;

    /** How a start has found the facts. */
    enum Finding {
        INTACT,
        MISSING,
        SHORT,
        CORRUPT
    }

    record Loaded(Finding finding, BitSet facts) {}

    final Stalls stalls = new Stalls(STALL_MS_MIN);
    final AtomicBoolean hasFailed = new AtomicBoolean();
    final AtomicBoolean hasHung = new AtomicBoolean();

    private final Path file;
    private final Path journal;

    Disk(Path directory) {
        this.file = directory.resolve("facts");
        this.journal = directory.resolve("journal");
    }

    boolean deleteFacts() throws IOException {
        return Files.deleteIfExists(file);
    }

    /** The length is there twice, so that a wrong one does not look like a short file. */
    Loaded load() throws IOException {
        if (!Files.exists(file)) {
            return without(Finding.MISSING);
        }
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        if (bytes.remaining() < HEADER_BYTES) {
            return without(Finding.SHORT);
        }
        int length = bytes.getInt();
        if (bytes.getInt() != ~length) {
            return without(Finding.CORRUPT);
        }
        int checksum = bytes.getInt();
        if (bytes.remaining() < length) {
            return without(Finding.SHORT);
        }
        byte[] facts = Arrays.copyOfRange(bytes.array(), HEADER_BYTES, HEADER_BYTES + length);
        return checksumOf(facts) == checksum
                ? new Loaded(Finding.INTACT, BitSet.valueOf(facts))
                : without(Finding.CORRUPT);
    }

    private static Loaded without(Finding finding) {
        return new Loaded(finding, new BitSet());
    }

    private static int checksumOf(byte[] bytes) {
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }

    /** One small write needs no renaming to survive a kill, and a rename would make the disk work. */
    void save(BitSet facts) throws IOException {
        byte[] bytes = facts.toByteArray();
        ByteBuffer all = ByteBuffer.allocate(HEADER_BYTES + bytes.length);
        all.putInt(bytes.length).putInt(~bytes.length).putInt(checksumOf(bytes)).put(bytes);
        long startNs = System.nanoTime();
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw");
                OutputStream entries = new FileOutputStream(journal.toFile(), true)) {
            out.write(all.array());
            entries.write(new byte[JOURNAL_ENTRY_BYTES]);
        } catch (IOException e) {
            hasFailed.set(true);
            throw e;
        }
        long tookMs = (System.nanoTime() - startNs) / 1_000_000;
        stalls.note(tookMs);
        if (tookMs >= HANG_MS_MIN) {
            hasHung.set(true);
        }
    }
}
