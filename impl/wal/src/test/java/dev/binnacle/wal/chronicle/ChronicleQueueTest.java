package dev.binnacle.wal.chronicle;

import static dev.binnacle.wal.chronicle.LogFixture.entries;
import static dev.binnacle.wal.chronicle.LogFixture.singleSegmentConfig;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.log.EntryBatch;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.wire.DocumentContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the properties of Chronicle Queue that the log relies on. */
class ChronicleQueueTest {
    @TempDir
    Path temp;

    /** Returns the payload sizes of all excerpts that Chronicle itself finds in the segments of the last start. */
    private List<Long> excerptBytes(WalConfig config) {
        List<Long> bytes = new ArrayList<>();
        SegmentRollCycle cycle = new SegmentRollCycle();
        try (SingleChronicleQueue queue = SingleChronicleQueueBuilder.binary(config.directory())
                        .blockSize(config.blockBytes())
                        .rollCycle(cycle)
                        .timeProvider(cycle)
                        .readOnly(true)
                        .build();
                ExcerptTailer tailer = queue.createTailer()) {
            for (boolean isPresent = true; isPresent; ) {
                try (DocumentContext document = tailer.readingDocument()) {
                    isPresent = document.isPresent();
                    if (isPresent) {
                        bytes.add(document.wire().bytes().readRemaining());
                    }
                }
            }
        }
        return bytes;
    }

    @Test
    void a_segment_is_a_cycle_in_which_chronicle_itself_finds_one_excerpt_for_each_force() throws IOException {
        WalConfig config = singleSegmentConfig(temp);
        LogFixture.write(LogImplementation.CHRONICLE, config, 20);

        List<Long> batches = new ArrayList<>();
        long bytes = 0;
        for (var record : LogFixture.recordPositions(LogImplementation.CHRONICLE.file(config, 1))) {
            if (record.kind() == RecordKind.SYNC_MARK) {
                batches.add(bytes);
                bytes = 0;
            }
            bytes += RecordCodec.recordBytes(record.bytes() - RecordCodec.HEADER_BYTES);
        }

        assertThat(excerptBytes(config)).hasSize(21).isEqualTo(batches);
    }

    @Test
    void chronicle_reads_every_forced_record_of_batches_that_exceed_its_blocks_and_of_several_segments()
            throws IOException {
        WalConfig config = singleSegmentConfig(temp);
        try (WriteAheadLog log = ChronicleLog.open(config)) {
            for (long first = 1; first < 40_000; first += 10_000) {
                log.append(null, entries(first, first + 9_999));
                log.force();
            }
        }

        long bytes = -RecordCodec.HEADER_BYTES; // the last sync mark is in no excerpt
        for (long segment = 1; segment <= 2; segment++) {
            var records = LogFixture.recordPositions(LogImplementation.CHRONICLE.file(config, segment));
            assertThat(records.getLast().kind()).isEqualTo(RecordKind.SYNC_MARK);
            for (var record : records) {
                bytes += RecordCodec.recordBytes(record.bytes() - RecordCodec.HEADER_BYTES);
            }
        }
        assertThat(excerptBytes(config).stream().mapToLong(Long::longValue).sum())
                .isEqualTo(bytes);
        assertThat(LogFixture.indices(LogImplementation.CHRONICLE, config)).hasSize(40_000);
    }

    @Test
    void an_entry_of_the_largest_size_fits_at_any_offset() {
        WalConfig config = singleSegmentConfig(temp);
        byte[] payload = new byte[config.payloadBytesMax()];
        try (WriteAheadLog log = ChronicleLog.open(config)) {
            for (long index = 1; index <= 200; index++) {
                byte[] odd = new byte[(int) (index * 97 % 5000)];
                log.append(
                        null,
                        List.of(
                                new Entry(2 * index - 1, 1, EntryKind.COMMAND, odd),
                                new Entry(2 * index, 1, EntryKind.COMMAND, payload)));
                log.force();
            }
        }

        assertThat(LogFixture.indices(LogImplementation.CHRONICLE, config)).hasSize(400);
    }

    @Test
    void chronicle_creates_no_files_in_the_home_directory_and_no_idle_threads() throws IOException {
        try (WriteAheadLog log = ChronicleLog.open(singleSegmentConfig(temp))) {
            log.append(null, entries(1, 10));
            log.force();

            // Null if the user has no home directory.
            assertThat(new File(System.getProperty("user.home")).list((home, name) -> name.startsWith(".chronicle")))
                    .isNullOrEmpty();
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> thread.getName().contains("disk-space")
                            || thread.getName().contains("chronicle"))
                    .isEmpty();
        }
    }

    @Test
    void an_append_allocates_no_memory() {
        WalConfig config = WalConfig.of(temp, LogFixture.IDENTITY);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int warmUp = 20_000;
        int measured = 50_000;
        try (WriteAheadLog log = ChronicleLog.open(config)) {
            List<EntryBatch> batches = new ArrayList<>();
            for (long index = 1; index <= warmUp + measured; index++) {
                batches.add(EntryBatch.of(List.of(new Entry(index, 1, EntryKind.COMMAND, new byte[256]))));
            }
            for (int i = 0; i < warmUp; i++) {
                log.append(null, batches.get(i));
            }

            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = warmUp; i < warmUp + measured; i++) {
                log.append(null, batches.get(i));
            }
            long bytes = threads.getCurrentThreadAllocatedBytes() - before;

            assertThat((double) bytes / measured)
                    .as("bytes allocated per append")
                    .isLessThan(1);
        }
    }
}
