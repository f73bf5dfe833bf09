package dev.binnacle.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.wal.disk.ProcessResources;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.openhft.chronicle.core.io.BackgroundResourceReleaser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which kind of file a segment gets, and what the log holds of its files. */
class MixedSegmentFilesTest {
    @TempDir
    Path temp;

    private List<String> segmentNames() throws IOException {
        try (Stream<Path> files = Files.list(temp)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains(".cq4") || name.endsWith(".wal"))
                    .sorted()
                    .toList();
        }
    }

    private static void append(WriteAheadLog log, long index, int payloadBytes) {
        log.append(null, List.of(new Entry(index, 1, EntryKind.COMMAND, new byte[payloadBytes])));
        log.force();
    }

    @Test
    void from_a_payload_above_the_limit_until_the_next_start_segments_are_plain_files() throws IOException {
        WalConfig config = LogFixture.smallSegmentConfig(temp);
        try (WriteAheadLog log = LogImplementation.CHRONICLE.open(config)) {
            append(log, 1, config.payloadBytesMax());
            append(log, 2, config.payloadBytesMax() + 1);
            append(log, 3, 1);
            assertThat(log.read(1, 3, 1 << 20)).hasSize(3);
        }

        assertThat(LogFixture.indices(LogImplementation.CHRONICLE, config)).containsExactly(1L, 2L, 3L);
        assertThat(segmentNames())
                .containsExactly(
                        "0000000003.wal",
                        "0000000004.wal",
                        "19700101-000001W.cq4.sealed",
                        "19700101-000002W.cq4.sealed",
                        "19700101-000005W.cq4");
    }

    @Test
    void a_flush_reaches_a_plain_file() {
        WalConfig config = LogFixture.singleSegmentConfig(temp);
        try (WriteAheadLog log =
                ChronicleLog.open(config, new FaultyStorage().skipForces().copyOnWrite())) {
            log.append(null, LogFixture.entries(1, 1));
            log.flush();
        }

        assertThat(LogFixture.indices(LogImplementation.CHRONICLE, config)).containsExactly(1L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @EnabledOnOs(OS.LINUX)
    void a_closed_log_has_no_open_file(boolean endsWithPlainFile) throws IOException {
        WalConfig config = LogFixture.smallSegmentConfig(temp);
        try (WriteAheadLog log = LogImplementation.CHRONICLE.open(config)) {
            append(log, 1, 1);
            append(log, 2, endsWithPlainFile ? config.blockBytes() : 1);
        }
        BackgroundResourceReleaser.releasePendingResources();

        assertThat(ProcessResources.openFiles(temp)).isEmpty();
    }

    @Test
    void the_index_of_an_excerpt_has_its_segment_and_its_number() {
        SegmentRollCycle cycle = new SegmentRollCycle();

        long index = cycle.toIndex(7, 9);

        assertThat(cycle.toCycle(index)).isEqualTo(7);
        assertThat(cycle.toSequenceNumber(index)).isEqualTo(9);
        assertThat(cycle.maxMessagesPerCycle())
                .isGreaterThan(WalConfig.SEGMENT_BYTES_DEFAULT / RecordCodec.HEADER_BYTES);
    }
}
