package dev.binnacle.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link WalDump} prints all records of a log. */
class WalDumpTest {
    @TempDir
    Path temp;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int dump(String... arguments) {
        return WalDump.run(
                arguments,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @EnumSource
    void every_record_is_a_line(LogImplementation implementation) {
        try (WriteAheadLog log = implementation.open(LogFixture.singleSegmentConfig(temp))) {
            log.append(new HardState(3, 7, 0), LogFixture.entries(1, 2));
            log.force();
            log.recordSnapshot(new SnapshotMeta(1, 3, new Membership(List.of(1L, 2L), List.of(5L))), 0);
        }

        assertThat(dump(temp.toString())).isZero();

        assertThat(out.toString(StandardCharsets.UTF_8)
                        .replaceAll("offset=\\d+", "offset=N")
                        .replaceAll("crc=[0-9a-f]{8}", "crc=C"))
                .startsWith("log of member a1 of cluster c1 ("
                        + implementation.name().toLowerCase(Locale.ROOT) + ")\nsegment ")
                .contains(
                        "  HARD_STATE index=0 term=3 HardState[term=3, votedFor=7, commitIndex=0]"
                                + " sequence=2 synced=1 offset=N bytes=8 crc=C ok\n",
                        "  ENTRY index=2 term=3 kind=COMMAND sequence=4 synced=1 offset=N bytes=18 crc=C ok\n",
                        "  SYNC_MARK index=2 term=3 sequence=4 synced=4 offset=N bytes=0 crc=C ok\n",
                        "  SNAPSHOT_MARK index=1 term=3 Membership[voters=[1, 2], learners=[5]]"
                                + " sequence=5 synced=4 offset=N bytes=48 crc=C ok\n")
                .doesNotContain("BAD");
    }

    @ParameterizedTest
    @EnumSource
    void damaged_records_are_marked_as_bad(LogImplementation implementation) throws IOException {
        WalConfig config = LogFixture.singleSegmentConfig(temp);
        LogFixture.write(implementation, config, 3);
        Path file = implementation.file(config, 1);
        long offset = LogFixture.recordPosition(file, RecordKind.ENTRY, 2).offset();
        LogFixture.flipBit(file, offset + 50, 0);

        assertThat(dump(temp.toString())).isZero();

        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains(
                        "  offset=" + offset + " BAD record with a wrong checksum\n",
                        "  BAD sequence 5 follows 3\n",
                        " index=3 ");
    }

    @Test
    void only_segments_are_printed_in_the_order_of_their_numbers() throws IOException {
        LogFixture.write(LogImplementation.PLAIN, LogFixture.smallSegmentConfig(temp), 3);
        Files.delete(temp.resolve("0000000001.wal"));

        assertThat(dump(temp.toString())).isZero();

        assertThat(out.toString(StandardCharsets.UTF_8).lines().filter(line -> !line.endsWith(" ok")))
                .containsExactly(
                        "log of member a1 of cluster c1 (plain)",
                        "segment 0000000002.wal",
                        "segment 0000000003.wal",
                        "segment 0000000004.wal");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("SEGMENT_START index=0 term=0 SegmentStart[");
    }

    @Test
    void a_damaged_last_record_is_marked_too() throws IOException {
        WalConfig config = LogFixture.singleSegmentConfig(temp);
        LogFixture.write(LogImplementation.PLAIN, config, 1);
        Path file = LogImplementation.PLAIN.file(config, 1);
        long offset = LogFixture.recordPosition(file, RecordKind.SYNC_MARK, 1).offset();
        LogFixture.flipBit(file, offset + 20, 0);

        assertThat(dump(temp.toString())).isZero();

        assertThat(out.toString(StandardCharsets.UTF_8)).endsWith(offset + " BAD record with a wrong checksum\n");
    }

    @Test
    void a_damaged_identity_is_an_error() throws IOException {
        Files.writeString(temp.resolve("identity"), "?");

        assertThat(dump(temp.toString())).isEqualTo(1);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("cannot read " + temp)
                .contains("is damaged");
    }

    @Test
    void the_usage_is_the_answer_to_other_arguments() {
        assertThat(dump("a", "b")).isEqualTo(1);

        assertThat(err.toString(StandardCharsets.UTF_8)).startsWith("usage: WalDump");
    }

    @Test
    void a_directory_without_a_log_is_an_error() {
        assertThat(dump(temp.toString())).isEqualTo(1);
        assertThat(dump()).isEqualTo(1);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains(temp + " holds no write-ahead log", "usage: WalDump <directory of a write-ahead log>");
    }
}
