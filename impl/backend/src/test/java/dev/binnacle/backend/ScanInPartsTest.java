package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.LentRecord;
import dev.binnacle.store.storage.StorageBackend.PartVisitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The records are in files, in RocksDB's memory and in the write buffer, with a large gap between their revisions. */
class ScanInPartsTest {
    private static final long AFTER_GAP = 1L << 40;

    @TempDir
    Path directory;

    private final Random random = new Random(Seeds.of(1));
    private RocksBackend backend;

    private record Part(List<String> lines) implements PartVisitor {
        Part() {
            this(new ArrayList<>());
        }

        @Override
        public void visit(long main, int sub, LentRecord record) {
            byte[] message = new byte[EtcdRecordCodec.keyValueSizeBytes(record)];
            EtcdRecordCodec.putKeyValue(record, message, 0);
            lines.add(lineOf(EtcdRecordCodec.revisionKey(main, sub, record.isTombstone()), message));
        }
    }

    private static String lineOf(byte[] key, byte[] message) {
        return Arrays.toString(key) + Arrays.hashCode(message);
    }

    @BeforeEach
    void fill() {
        backend = RocksBackend.open(BackendFixtures.databaseDirectory(directory), commitOnFlush());
        append(1, 400);
        backend.flush();
        append(AFTER_GAP, 400);
        backend.flush();
        append(AFTER_GAP + 400, 100);
        backend.openSnapshot(bytes("commits")).join().close();
        for (long main = 1; main < 400; main += 3) {
            backend.remove(main, 0);
        }
        append(AFTER_GAP + 500, 20);
    }

    private void append(long first, int count) {
        for (long main = first; main < first + count; main++) {
            for (int sub = 0; sub < 3; sub++) {
                long version = random.nextInt(5);
                backend.append(main, sub, new MvccKeyValue(any(1000), first, main, version, any(version * 200), sub));
            }
            backend.markApplied(main, 1);
        }
    }

    private byte[] any(long sizeBytesMax) {
        byte[] bytes = new byte[(int) random.nextLong(sizeBytesMax + 1)];
        random.nextBytes(bytes);
        return bytes;
    }

    @AfterEach
    void close() {
        backend.close();
    }

    private List<String> scanned(long throughMain) {
        Part all = new Part();
        backend.scan(0, throughMain, (main, sub, record) -> {
            all.visit(main, sub, LentRecord.of(record));
            return true;
        });
        return all.lines;
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 0, 1, 300, AFTER_GAP - 1, AFTER_GAP + 450, AFTER_GAP + 510, Long.MAX_VALUE})
    void the_parts_have_the_records_of_a_scan(long throughMain) {
        List<String> lines = new ArrayList<>();

        backend.scanInParts(throughMain, Part::new, part -> lines.addAll(part.lines));

        assertThat(lines).isEqualTo(scanned(throughMain));
    }

    @Test
    void a_gap_between_the_revisions_makes_no_part_large_and_adds_no_empty_ones() {
        List<Integer> counts = new ArrayList<>();

        backend.scanInParts(Long.MAX_VALUE, Part::new, part -> counts.add(part.lines.size()));

        int limit = scanned(Long.MAX_VALUE).size() / 5;
        assertThat(counts).hasSizeLessThan(25).allMatch(count -> count < limit);
    }

    @Test
    void a_cancelled_pass_leaves_no_read_open() {
        assertThatThrownBy(() -> backend.scanInParts(Long.MAX_VALUE, Part::new, part -> {
                    throw new CancellationException();
                }))
                .isInstanceOf(CancellationException.class);

        assertThat(backend.openReadCount()).isZero();
    }

    @Test
    void a_file_for_etcd_that_was_measured_in_parts_has_all_records() throws IOException {
        Path file = BackendFixtures.export(backend, directory.resolve("copy.db"));

        List<String> lines = new ArrayList<>();
        try (BoltReader reader = new BoltReader(file, Files.size(file))) {
            reader.forEach("key", (key, value) -> lines.add(lineOf(key, value)));
        }
        assertThat(lines).isEqualTo(scanned(Long.MAX_VALUE));
    }
}
