package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.api.HashKVResponse;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damage to the log of a member. What a crash can cause is repaired; other damage stops that member with a message. */
@Tag("processes")
@Order(1)
class StorageSystemTest {
    private static final int WRITER_COUNT = 3;
    private static final int LOST_WRITE_COUNT = 20; // more than can be in flight
    private static final int TORN_BYTES = 8; // less than the header of a record

    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void a_torn_last_record_is_truncated_and_no_acknowledged_write_is_lost() throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(directory, 3).start()) {
            int follower = cluster.followerInProcess();
            WriteLoad load = new WriteLoad(cluster, WRITER_COUNT);

            load.awaitAcks(100);
            load.stop();
            // Without load the last record is a commit index, which may be lost.
            assertAllAgree(cluster, load);
            cluster.kill(follower);
            tearNewestRecord(newestSegment(cluster, follower));

            cluster.restart(follower);
            cluster.client(follower).put("after", "the cut");
            assertAllAgree(cluster, load);
        }
    }

    /** Raft relies on durable acknowledgements, so this must not be repaired silently. */
    @Test
    void a_member_that_lost_acknowledged_entries_says_so_and_gets_them_again()
            throws IOException, InterruptedException {
        // Without this flag the database could contain the lost entries.
        try (TestCluster cluster = new TestCluster(directory, 3, "--backend-batch-interval=1h").start()) {
            int damagedMember = cluster.followerInProcess();
            WriteLoad load = new WriteLoad(cluster, WRITER_COUNT);

            load.awaitAcks(300);
            cluster.kill(damagedMember);
            cutNewestWrites(newestSegment(cluster, damagedMember), LOST_WRITE_COUNT);

            assertThat(heal(cluster, damagedMember, load)).contains("has lost data");
            load.awaitAcks(50);
            load.stop();
            assertAllAgree(cluster, load);
        }
    }

    @Test
    void a_flipped_bit_in_the_middle_of_the_log_is_named_and_the_member_heals()
            throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(directory, 3).start()) {
            int damagedMember = cluster.followerInProcess();
            WriteLoad load = new WriteLoad(cluster, WRITER_COUNT);

            load.awaitAcks(300);
            cluster.kill(damagedMember);
            Path segment = newestSegment(cluster, damagedMember);
            flipBitInTheMiddle(segment);

            assertThat(heal(cluster, damagedMember, load))
                    .contains(segment.getFileName().toString())
                    .containsPattern("entry \\d+");
            load.awaitAcks(50);
            load.stop();
            assertAllAgree(cluster, load);
        }
    }

    @Test
    void members_with_a_lower_request_limit_store_what_another_member_accepts()
            throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            for (int member = 0; member < 3; member++) {
                cluster.launch(member, "--max-request-bytes=" + (member == 0 ? 10 << 20 : 1 << 20));
            }
            for (int member = 0; member < 3; member++) {
                cluster.server(member).awaitReady();
            }

            long revision = cluster.client(0).put("large", "x".repeat(3 << 20));

            assertThat(cluster.hashKvOfAll(revision))
                    .hasSize(3)
                    .extracting(HashKVResponse::getHash)
                    .containsOnly(cluster.hashKvOfAll(revision).get(0).getHash());
            assertThatThrownBy(() -> cluster.client(1).put("large", "x".repeat(3 << 20)))
                    .hasMessageContaining("RESOURCE_EXHAUSTED");
        }
    }

    /** Starts the member, and returns the line with which it reports its loss. */
    private static String heal(TestCluster cluster, int member, WriteLoad load) throws IOException {
        RunningServer server = cluster.launch(member);
        Predicate<String> isFinding = line -> line.contains("asks the other members");
        load.slowlyDuring(() -> Poll.until("the finding", () -> isFinding.test(server.log())));
        String finding = server.log().lines().filter(isFinding).findFirst().orElseThrow();
        Poll.await("a write", () -> cluster.client(member).put("after", "healing"));
        assertThat(server.log()).doesNotContain("\\tat ");
        return finding;
    }

    private static void assertAllAgree(TestCluster cluster, WriteLoad load) {
        int leader = cluster.awaitLeader();
        assertThat(load.missingWrites(cluster.client(leader))).isEmpty();
        long revision = cluster.client(leader).status().getHeader().getRevision();
        List<HashKVResponse> hashes = cluster.hashKvOfAll(revision);
        assertThat(hashes).hasSize(cluster.running().size());
        assertThat(hashes)
                .extracting(HashKVResponse::getHash)
                .containsOnly(hashes.get(0).getHash());
    }

    private static Path newestSegment(TestCluster cluster, int member) throws IOException {
        try (Stream<Path> files = Files.list(cluster.dataDir(member).resolve("member/wal"))) {
            return files.filter(file -> file.toString().endsWith("W.cq4"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    /** Truncates the file within the last record, as a power cut can do. */
    private static void tearNewestRecord(Path segment) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.truncate(end - TORN_BYTES);
        }
    }

    private static void cutNewestWrites(Path segment, int writeCount) throws IOException {
        List<Integer> writes = offsetsOfWrites(segment);
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.truncate(writes.get(writes.size() - writeCount));
        }
    }

    private static void flipBitInTheMiddle(Path segment) throws IOException {
        List<Integer> writes = offsetsOfWrites(segment);
        byte[] bytes = Files.readAllBytes(segment);
        bytes[writes.get(writes.size() / 2)] ^= 1;
        Files.write(segment, bytes);
    }

    /** The offsets of the keys that {@link WriteLoad} writes. */
    private static List<Integer> offsetsOfWrites(Path segment) throws IOException {
        String bytes = Files.readString(segment, StandardCharsets.ISO_8859_1);
        List<Integer> offsets = new ArrayList<>();
        for (int at = bytes.indexOf(WriteLoad.PREFIX); at >= 0; at = bytes.indexOf(WriteLoad.PREFIX, at + 1)) {
            offsets.add(at);
        }
        return offsets;
    }
}
