package dev.binnacle.store.storage;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The contract of a backend, on the one in memory. */
class StorageBackendTest {
    private final MemoryBackend backend = new MemoryBackend();

    private void append(long main, int sub) {
        backend.append(main, sub, new MvccKeyValue(bytes("key"), main, main, 1, new byte[10], 0));
    }

    private List<String> scanKeys(long fromMain, int fromSub, long throughMain, int countMax) {
        List<String> positions = new ArrayList<>();
        backend.scanKeys(fromMain, fromSub, throughMain, (main, sub, head) -> {
            positions.add(main + "." + sub);
            return positions.size() < countMax;
        });
        return positions;
    }

    @Test
    void a_scan_includes_both_of_its_ends_and_stops_on_request() {
        for (long main : new long[] {2, 4, 6}) {
            append(main, 0);
            append(main, 1);
        }

        assertThat(scanKeys(2, 1, 4, 9)).containsExactly("2.1", "4.0", "4.1");
        assertThat(scanKeys(3, 0, 9, 3)).containsExactly("4.0", "4.1", "6.0");
        assertThat(scanKeys(7, 0, 9, 9)).isEmpty();
    }

    @Test
    void reading_many_records_skips_missing_ones() {
        append(2, 0);
        append(4, 0);
        append(5, 0);
        long[] mains = {2, 3, 4, 5};

        assertThat(Arrays.stream(backend.readMany(mains, new int[4])).map(Objects::nonNull))
                .containsExactly(true, false, true, true);
    }

    @Test
    void clearing_a_table_leaves_the_others() {
        backend.put(Table.LEASE, bytes("a"), bytes("v"));
        backend.put(Table.ALARM, bytes("a"), bytes("v"));

        backend.clear(Table.LEASE);

        assertThat(backend.get(Table.LEASE, bytes("a"))).isNull();
        assertThat(backend.get(Table.ALARM, bytes("a"))).isEqualTo(bytes("v"));
    }

    @Test
    void the_size_counts_each_record_once() {
        append(2, 0);
        append(3, 0);

        backend.remove(2, 0);
        backend.remove(2, 0);
        backend.remove(9, 0);

        assertThat(backend.size()).isEqualTo(new StorageBackend.Size(2 * 77, 77));
        assertThat(backend.size().totalBytes()).isEqualTo(2 * 77);
        assertThat(new StorageBackend.Size(1, 2).totalBytes()).isEqualTo(2);
    }

    @Test
    void an_undone_removal_takes_its_space_again() {
        append(2, 0);
        backend.markApplied(1, 1);
        backend.remove(2, 0);

        backend.crash(1);

        assertThat(backend.size().usedBytes()).isEqualTo(77);
    }

    /** The records and the value in a table after a log entry. */
    private record Contents(long index, List<String> records, String value) {}

    private Contents contents() {
        assertThat(backend.appliedTerm()).isEqualTo(2 * backend.appliedIndex());
        return new Contents(
                backend.appliedIndex(),
                scanKeys(0, 0, Long.MAX_VALUE, Integer.MAX_VALUE),
                EtcdRecordCodec.text(backend.get(Table.META, bytes("k"))));
    }

    private void changeAtRandom(long index, Random random) {
        List<String> expected = new ArrayList<>(contents().records);
        for (int sub = 0; sub < 3; sub++) {
            append(index, sub);
            expected.add(index + "." + sub);
        }
        for (int count = random.nextInt(6); count > 0 && !expected.isEmpty(); count--) {
            String removed = expected.remove(random.nextInt(expected.size()));
            int dot = removed.indexOf('.');
            backend.remove(Long.parseLong(removed.substring(0, dot)), Integer.parseInt(removed.substring(dot + 1)));
        }
        if (random.nextBoolean()) {
            backend.put(Table.META, bytes("k"), bytes("v" + index));
        } else {
            backend.delete(Table.META, bytes("k"));
        }
        assertThat(contents().records).isEqualTo(expected);
    }

    @Test
    void a_crash_returns_to_the_state_after_any_entry_since_the_last_flush() {
        Random random = new Random(Seeds.of(1));
        List<Contents> history = new ArrayList<>(List.of(contents()));
        for (int step = 0; step < 400; step++) {
            int index = history.size();
            changeAtRandom(index, random);
            int action = random.nextInt(8);
            if (action > 1) {
                backend.markApplied(index, 2L * index);
                history.add(contents());
            }
            if (action % 3 == 0) {
                backend.flush();
                assertThat(backend.flushedIndex()).isEqualTo(history.size() - 1);
            }
            if (action <= 2) {
                int kept = random.nextInt((int) backend.flushedIndex(), history.size());
                backend.crash(kept);
                history.subList(kept + 1, history.size()).clear();
            }
            assertThat(contents()).isEqualTo(history.getLast());
        }
    }
}
