package dev.binnacle.datadir.migration;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.binnacle.datadir.migration.EtcdWalFiles.WalFile;
import dev.binnacle.etcd.datadir.WalRecord;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of etcd's write-ahead log and verifies their checksums.
 *
 * <pre>
 * record    length:7, padding:1 (little-endian; the highest bit is set if there is padding) | WalRecord | padding
 * </pre>
 *
 * A length of zero ends a file, because etcd fills new files with zeros. The last record of the last file may be torn:
 * etcd stopped while it wrote the record, so nothing in it was acknowledged, and the log ends before it. Every other
 * invalid record is damage.
 */
final class EtcdWalReader {
    static final int METADATA = 1;
    static final int ENTRY = 2;
    static final int HARD_STATE = 3;
    static final int SNAPSHOT = 5;

    private static final int CHECKSUM = 4;
    private static final int BUFFER_BYTES = 1 << 20;
    private static final long LENGTH_MASK = (1L << 56) - 1;
    /** The smallest unit that a disk writes completely or not at all. */
    private static final int SECTOR_BYTES = 512;

    private final Iterator<WalFile> files;
    private final RollingCrc32c checksum = new RollingCrc32c();
    private WalFile file;
    private DataInputStream in;
    private long offset;
    private long fileBytes;

    /** @param files in order, at least one */
    EtcdWalReader(List<WalFile> files) throws IOException {
        this.files = files.iterator();
        this.file = this.files.next();
        this.in = start();
    }

    private DataInputStream start() throws IOException {
        offset = 0;
        fileBytes = file.channel().size();
        file.channel().position(0);
        return new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.channel()), BUFFER_BYTES));
    }

    /** The next record that is not a checksum of the file before, or null at the end of the log. */
    @Nullable
    WalRecord next() throws IOException {
        while (true) {
            WalRecord record = readRecord();
            if (record != null && record.getType() != CHECKSUM) {
                return record;
            }
            if (record == null) {
                if (!files.hasNext()) {
                    return null;
                }
                file = files.next();
                in = start();
            }
        }
    }

    /** Returns null at the end of the file. */
    private @Nullable WalRecord readRecord() throws IOException {
        if (fileBytes - offset < Long.BYTES) {
            return fileBytes == offset ? null : tornOrDamaged(true, "ends within a record");
        }
        long frame = Long.reverseBytes(in.readLong());
        if (frame == 0) {
            return null;
        }
        long recordBytes = frame & LENGTH_MASK;
        int paddingBytes = frame < 0 ? (int) (frame >>> 56) & 7 : 0;
        long remainingBytes = fileBytes - offset - Long.BYTES;
        if (recordBytes + paddingBytes > remainingBytes) {
            return tornOrDamaged(true, "has a record that is longer than the file");
        }
        byte[] bytes = in.readNBytes(Math.toIntExact(recordBytes + paddingBytes));
        WalRecord record = parse(bytes, Math.toIntExact(recordBytes));
        if (record == null) {
            return tornOrDamaged(hasEmptySector(bytes), "has a record with a wrong checksum");
        }
        offset += Long.BYTES + bytes.length;
        return record;
    }

    /** Returns null if the record is invalid. */
    private @Nullable WalRecord parse(byte[] bytes, int recordBytes) {
        WalRecord record;
        try {
            record = WalRecord.parser().parseFrom(bytes, 0, recordBytes);
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
        if (record.getType() == CHECKSUM) {
            boolean isFirst = checksum.value() == 0;
            if (!isFirst && checksum.value() != record.getCrc()) {
                return null;
            }
            checksum.continueFrom(record.getCrc());
            return record;
        }
        checksum.update(record.getData().toByteArray());
        return checksum.value() == record.getCrc() ? record : null;
    }

    /** A sector that was never written still has the zeros of the new file. */
    private boolean hasEmptySector(byte[] record) {
        int start = 0;
        long position = offset + Long.BYTES;
        while (start < record.length) {
            int end = (int) Math.min(record.length, start + SECTOR_BYTES - position % SECTOR_BYTES);
            int index = start;
            while (index < end && record[index] == 0) {
                index++;
            }
            if (index == end) {
                return true;
            }
            position += end - start;
            start = end;
        }
        return false;
    }

    private @Nullable WalRecord tornOrDamaged(boolean looksTorn, String damage) throws IOException {
        if (offset == 0) {
            throw new IOException(file.path() + " is not a write-ahead log of etcd: it is damaged or encrypted");
        }
        if (looksTorn && !files.hasNext()) {
            return null;
        }
        throw damaged(damage);
    }

    /** The exception for damage at the current position. */
    IOException damaged(String damage) {
        return new IOException(file.path() + " is damaged: it " + damage + " at byte " + offset
                + "; remove this member from the cluster and add it again, or restore a snapshot");
    }
}
