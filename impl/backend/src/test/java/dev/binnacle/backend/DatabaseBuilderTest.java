package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A database of any size is built with less than a mebibyte of uncommitted data. */
class DatabaseBuilderTest {
    private static final int VALUE_BYTES = 100_000;
    private static final long MEBIBYTE = 1 << 20;

    @TempDir(factory = InMemoryTempDir.class)
    Path directory = Path.of("set by JUnit");

    private long mostUncommittedBytes(ObjIntConsumer<DatabaseBuilder> add) {
        LongSummaryStatistics uncommitted = new LongSummaryStatistics();
        try (DatabaseBuilder builder = new DatabaseBuilder(directory.resolve("new"), commitOnFlush())) {
            for (int number = 1; number <= 30; number++) {
                add.accept(builder, number);
                uncommitted.accept(builder.uncommittedBytes());
            }
        }
        return uncommitted.getMax();
    }

    @Test
    void records_are_committed_in_parts() {
        long mostBytes = mostUncommittedBytes((builder, main) -> {
            Revision at = new Revision(main, 0);
            builder.addRecord(at, KeyValueCodec.encode(at, record(main, 0, VALUE_BYTES)));
        });

        assertThat(mostBytes).isStrictlyBetween(MEBIBYTE - VALUE_BYTES, MEBIBYTE);
    }

    @Test
    void entries_of_tables_are_committed_in_parts() {
        long mostBytes = mostUncommittedBytes((builder, number) ->
                builder.addEntry(Table.values()[0], new TableEntry(bytes("key" + number), new byte[VALUE_BYTES])));

        assertThat(mostBytes).isStrictlyBetween(MEBIBYTE - VALUE_BYTES, MEBIBYTE);
    }
}
