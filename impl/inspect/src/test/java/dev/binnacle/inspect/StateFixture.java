package dev.binnacle.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.bolt.BoltWriter;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds snapshots, one revision for each write. */
public final class StateFixture {
    private static final MvccKeyValue MISSING = new MvccKeyValue(new byte[0], 0, 0, 0, new byte[0], 0);

    private final List<MvccKeyValue> records = new ArrayList<>();
    private final Map<String, MvccKeyValue> newest = new HashMap<>();
    private long compactedRevision;

    public StateFixture put(String key, String value) {
        MvccKeyValue before = newest.getOrDefault(key, MISSING);
        long revision = records.size() + 2L;
        boolean exists = before.version() > 0;
        return add(
                key,
                new MvccKeyValue(
                        key.getBytes(UTF_8),
                        exists ? before.createRevision() : revision,
                        revision,
                        exists ? before.version() + 1 : 1,
                        value.getBytes(UTF_8),
                        0));
    }

    public StateFixture delete(String key) {
        return add(key, new MvccKeyValue(key.getBytes(UTF_8), 0, records.size() + 2L, 0, new byte[0], 0));
    }

    private StateFixture add(String key, MvccKeyValue record) {
        records.add(record);
        newest.put(key, record);
        return this;
    }

    /** Removes what a compaction removes. */
    public StateFixture compact(long revision) {
        compactedRevision = revision;
        return this;
    }

    private boolean isKept(MvccKeyValue record) {
        if (record.modRevision() > compactedRevision) {
            return true;
        }
        boolean isLast = records.stream()
                .filter(later -> later.modRevision() <= compactedRevision && later.modRevision() > record.modRevision())
                .noneMatch(later -> Arrays.equals(later.key(), record.key()));
        return isLast && record.version() > 0;
    }

    /** Writes the snapshot with its hash, as {@code etcdctl snapshot save} does. */
    public Path write(Path file) throws IOException {
        writeDatabase(file, this::fill);
        return appendHash(file);
    }

    /** Writes a bbolt file without a hash. */
    public static void writeDatabase(Path file, Contents contents) throws IOException {
        BoltWriter measuring = new BoltWriter();
        contents.fill(measuring);
        try (OutputStream out = Files.newOutputStream(file)) {
            BoltWriter writer = new BoltWriter(out, measuring.finish());
            contents.fill(writer);
            writer.finish();
        }
    }

    /** Adds the same buckets to each writer. */
    @FunctionalInterface
    public interface Contents {
        void fill(BoltWriter out) throws IOException;
    }

    private void fill(BoltWriter out) throws IOException {
        for (MvccKeyValue record : records) {
            if (isKept(record)) {
                byte[] revision = EtcdRecordCodec.revisionKey(record.modRevision(), 0, record.version() == 0);
                out.put(revision, EtcdRecordCodec.encodeKeyValue(record));
            }
        }
        out.endBucket(EtcdRecordCodec.RECORDS);
        out.put(
                "consistent_index".getBytes(UTF_8),
                ByteBuffer.allocate(Long.BYTES).putLong(9).array());
        if (compactedRevision > 0) {
            out.put("finishedCompactRev".getBytes(UTF_8), EtcdRecordCodec.revisionKey(compactedRevision, 0, false));
        }
        out.endBucket(Table.META.bucket());
        out.put("root".getBytes(UTF_8), "hash of the password".getBytes(UTF_8));
        out.endBucket(Table.AUTH_USERS.bucket());
    }

    private static Path appendHash(Path file) throws IOException {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
            return Files.write(file, hash, StandardOpenOption.APPEND);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}
