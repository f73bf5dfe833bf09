package dev.binnacle.datadir.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.binnacle.backend.bolt.BoltWriter;
import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.etcd.datadir.RaftSnapshot;
import dev.binnacle.etcd.datadir.SnapshotFile;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.store.storage.EtcdRecordCodec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damaged, incomplete and unknown data: what is still usable is taken over, and otherwise nothing is written. */
class EtcdMigrationRefusalTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    private EtcdDataDir etcd;

    @BeforeEach
    void unpack() throws IOException {
        etcd = EtcdDataDir.unpack("etcd-3.7", directory);
    }

    private void assertRefused(String... reasons) throws Exception {
        assertThat(forecast().obstacles()).singleElement().asString().contains(reasons);
        assertStartIsRefused(reasons);
    }

    private MoveForecast forecast() throws Exception {
        return new MoveForecast(etcd.config(), MoveForecastTest.AMPLE);
    }

    private void assertStartIsRefused(String... reasons) throws IOException {
        Map<String, Integer> before = etcd.files();

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> etcd.start().close())
                .satisfies(e -> assertThat(e.getMessage())
                        .startsWith("cannot take over the data of etcd in " + directory + ": ")
                        .contains(reasons)
                        .doesNotContain("\n"));

        assertThat(etcd.files()).isEqualTo(before);
        assertThat(directory.resolve("member").toFile().list()).containsExactlyInAnyOrder("snap", "wal");
    }

    private void assertTakenOver() throws Exception {
        try (StoppedMember member = etcd.start()) {
            assertThat(member.view().revision()).isEqualTo(etcd.expectedNumber("revision"));
            assertThat(member.view().hashKv(0).hash()).isEqualTo((int) etcd.expectedNumber("hash"));
            assertThat(member.view().members()).hasSize(1);
        }
    }

    /** Writes a database that has applied entry 1. */
    private static void writeDatabase(Path file, String clusterVersion) throws IOException {
        BoltWriter.Layout layout = writeBuckets(new BoltWriter(), clusterVersion);
        try (OutputStream out = Files.newOutputStream(file)) {
            writeBuckets(new BoltWriter(out, layout), clusterVersion);
        }
    }

    private static BoltWriter.Layout writeBuckets(BoltWriter writer, String clusterVersion) throws IOException {
        writer.put(EtcdRecordCodec.text("clusterVersion"), EtcdRecordCodec.text(clusterVersion));
        writer.endBucket("cluster");
        writer.put(
                EtcdRecordCodec.text("consistent_index"),
                ByteBuffer.allocate(Long.BYTES).putLong(1).array());
        writer.endBucket("meta");
        return writer.finish();
    }

    private int walEnd() throws IOException {
        byte[] wal = Files.readAllBytes(etcd.wal());
        int end = wal.length;
        while (wal[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private void cutWalTo(int sizeBytes) throws IOException {
        Files.write(etcd.wal(), Arrays.copyOf(Files.readAllBytes(etcd.wal()), sizeBytes));
    }

    @Test
    void a_torn_last_record_is_ignored() throws Exception {
        cutWalTo(walEnd() - 10);

        assertTakenOver();
    }

    @Test
    void a_last_record_with_a_sector_that_was_never_written_is_ignored() throws Exception {
        appendRecordWithZerosFrom(0);

        assertTakenOver();
    }

    @Test
    void as_many_zeros_across_two_sectors_are_damage() throws Exception {
        appendRecordWithZerosFrom(1);

        assertRefused(etcd.wal() + " is damaged: it has a record with a wrong checksum at byte ", "restore a snapshot");
    }

    private void appendRecordWithZerosFrom(int offsetInSector) throws IOException {
        int sectorBytes = 512;
        try (EtcdWalAppender appender = new EtcdWalAppender(etcd.wal())) {
            appender.put(appender.lastIndex() + 1, 9, 6 * sectorBytes);
        }
        byte[] wal = Files.readAllBytes(etcd.wal());
        int from = (wal.length / sectorBytes - 3) * sectorBytes + offsetInSector;
        Arrays.fill(wal, from, from + sectorBytes, (byte) 0);
        Files.write(etcd.wal(), wal);
    }

    @Test
    void a_damaged_record_is_refused() throws Exception {
        byte[] wal = Files.readAllBytes(etcd.wal());
        wal[3000] ^= 1;
        Files.write(etcd.wal(), wal);

        assertRefused(etcd.wal() + " is damaged: it has a record with a wrong checksum at byte ", "restore a snapshot");
    }

    @Test
    void a_log_that_lost_its_end_is_refused() throws Exception {
        cutWalTo(3000);

        assertRefused(
                "the write-ahead log ends at entry ", ", but the database has entry 46: the end of the log is lost");
    }

    @Test
    void an_encrypted_log_is_refused() throws Exception {
        byte[] encrypted = new byte[(int) Files.size(etcd.wal())];
        new Random(1).nextBytes(encrypted);
        Files.write(etcd.wal(), encrypted);

        assertRefused(etcd.wal() + " is not a write-ahead log of etcd: it is damaged or encrypted");
    }

    @Test
    void data_of_a_newer_etcd_is_refused() throws Exception {
        writeDatabase(etcd.database(), "3.8.0");

        assertRefused("it is data of etcd 3.8.0, but this release of Binnacle knows only etcd 3.4 to 3.7");
    }

    @Test
    void a_damaged_database_is_refused() throws Exception {
        byte[] database = Files.readAllBytes(etcd.database());
        Arrays.fill(database, 8192, database.length, (byte) 7);
        Files.write(etcd.database(), database);

        assertRefused(etcd.database() + ": it is damaged");
    }

    @Test
    void data_of_the_v2_api_only_is_refused() throws Exception {
        Files.delete(etcd.database());

        assertRefused("there is no " + etcd.database(), "v2 API only");
    }

    @Test
    void keys_of_the_v2_api_are_refused() throws Exception {
        RaftSnapshot snapshot = RaftSnapshot.parseFrom(
                SnapshotFile.parseFrom(Files.readAllBytes(etcd.snapshot())).getData());
        String tree = snapshot.getV2StoreJson()
                .toStringUtf8()
                .replaceFirst(
                        "(\"Path\":\"/1\".*?\"Children\":)\\{}",
                        "$1{\"app\":{\"Path\":\"/1/app\",\"Value\":\"x\",\"Children\":null}}");
        var changed = snapshot.toBuilder()
                .setV2StoreJson(com.google.protobuf.ByteString.copyFromUtf8(tree))
                .build()
                .toByteString();
        RollingCrc32c checksum = new RollingCrc32c();
        checksum.update(changed.toByteArray());
        Files.write(
                etcd.snapshot(),
                SnapshotFile.newBuilder()
                        .setCrc(checksum.value())
                        .setData(changed)
                        .build()
                        .toByteArray());

        assertRefused("it has keys of the v2 API, which Binnacle does not serve, such as /app");
        try (FileChannel channel = FileChannel.open(etcd.wal(), StandardOpenOption.WRITE);
                FileLock ofEtcd = channel.lock()) {
            assertThat(ofEtcd.isValid()).isTrue();
            assertThat(forecast().obstacles())
                    .singleElement()
                    .asString()
                    .contains("such as /app")
                    .doesNotContain("stop it");
        }
    }

    @Test
    void a_missing_write_ahead_log_is_refused() throws Exception {
        Files.delete(etcd.wal());

        assertRefused("there is no write-ahead log in " + directory.resolve("member/wal"), "--wal-dir");
    }

    @Test
    void a_running_etcd_is_refused() throws Exception {
        try (FileChannel channel = FileChannel.open(etcd.wal(), StandardOpenOption.WRITE);
                FileLock lock = channel.lock()) {
            assertThat(lock.isValid()).isTrue();
            assertThat(forecast().obstacles()).isEmpty();
            assertThat(forecast().facts()).anyMatch(fact -> fact.contains("etcd is still running"));
            assertStartIsRefused(etcd.wal() + " is locked: etcd is still running on this data dir; stop it first");
        }
    }

    @Test
    void a_damaged_snapshot_file_is_not_needed_while_the_log_is_complete() throws Exception {
        Files.writeString(etcd.snapshot(), "damaged");

        assertTakenOver();
    }

    /** etcd deletes the oldest files of its log. */
    @Test
    void without_a_snapshot_file_the_database_gives_the_members() throws Exception {
        Files.delete(etcd.snapshot());
        Files.move(etcd.wal(), etcd.wal().resolveSibling("0000000000000007-0000000000000002.wal"));

        assertTakenOver();
    }

    /** etcd was killed after its leader had sent a database and before it replaced its own. */
    @Test
    void a_received_database_replaces_an_older_one() throws Exception {
        Files.copy(etcd.database(), etcd.database().resolveSibling("0000000000000029.snap.db"));
        writeDatabase(etcd.database(), "3.7.0");

        assertTakenOver();
    }

    /** The log does not go back to the older database, so its entries cannot stand in for the received one. */
    @Test
    void a_received_database_is_needed_if_the_log_has_lost_its_beginning() throws Exception {
        Path received = etcd.database().resolveSibling("0000000000000029.snap.db");
        byte[] database = Files.readAllBytes(etcd.database());
        writeDatabase(etcd.database(), "3.7.0");
        Files.move(etcd.wal(), etcd.wal().resolveSibling("0000000000000007-0000000000000002.wal"));
        assertStartIsRefused("restore the whole data dir from a backup");

        Files.write(received, database);

        assertTakenOver();
    }

    @Test
    void a_later_start_uses_the_data_of_binnacle() throws Exception {
        assertTakenOver();
        Files.write(etcd.wal(), new byte[] {1});

        assertTakenOver();
    }

    @Test
    void a_start_is_refused_if_etcd_has_changed_its_data_since() throws Exception {
        assertTakenOver();
        removeGuardAsInEarlierReleases();
        writeDatabase(etcd.database(), "3.7.0");

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> etcd.start().close())
                .withMessageContaining("etcd has changed " + etcd.database() + " since its data was taken over")
                .withMessageContaining("delete " + directory.resolve("member/snap"))
                .withMessageContaining("delete " + directory.resolve("member/kv"));
    }

    @Test
    void the_files_of_etcd_can_be_deleted_afterwards() throws Exception {
        assertTakenOver();
        DirectoryTree.delete(directory.resolve("member/snap-before-move"));
        Files.delete(etcd.wal());

        assertTakenOver();
    }

    @Test
    void a_data_dir_that_an_earlier_release_took_over_gets_the_guard() throws Exception {
        assertTakenOver();
        removeGuardAsInEarlierReleases();

        assertTakenOver();

        assertThat(directory.resolve("member/snap")).content().contains("belongs to Binnacle");
        assertThat(directory.resolve("member/snap-before-move/db")).exists();
    }

    private void removeGuardAsInEarlierReleases() throws IOException {
        Files.delete(directory.resolve("member/snap"));
        Files.move(directory.resolve("member/snap-before-move"), directory.resolve("member/snap"));
    }
}
