package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberPromoteRequest;
import dev.binnacle.etcd.api.MoveLeaderRequest;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that has lost files comes back by itself, and never takes part as its former self. */
@Order(1)
@Tag("full")
class HealingSystemTest {
    private static final String LOST = "this member has lost data";

    @TempDir
    Path directory = Path.of("set by JUnit");

    @ParameterizedTest
    @ValueSource(strings = {"", "member/wal", "member/kv", "member/data-dir"})
    void a_member_heals_with_its_id_after_the_loss_of(String path) throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3, "--snapshot-count=5").start()) {
            int victim = cluster.awaitLeader();
            long memberId = cluster.memberId(victim);
            IntStream.range(0, 20).forEach(i -> cluster.client(victim).put("key" + i, "value"));
            Poll.await(
                    "a compaction of the log",
                    () -> cluster.server(victim).log().contains("saved snapshot") ? true : null);
            cluster.kill(victim);

            DirectoryTree.delete(cluster.dataDir(victim).resolve(path));
            cluster.restart(victim);

            Poll.await(
                    "the loss to be noticed", () -> cluster.server(victim).log().contains(LOST) ? true : null);
            assertIsWhole(cluster, victim, memberId, 20);
        }
    }

    @Test
    void damaged_files_are_set_aside_and_the_healed_member_can_lead_and_restart() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3).start()) {
            int victim = (cluster.awaitLeader() + 1) % 3;
            long memberId = cluster.memberId(victim);
            cluster.client(victim).put("key", "value");
            cluster.server(victim).terminate();
            Path log = cluster.dataDir(victim).resolve("member/wal");
            Files.writeString(log.resolve("identity"), "damaged");

            cluster.restart(victim);
            assertIsWhole(cluster, victim, memberId, 1);
            cluster.client(cluster.awaitLeader())
                    .maintenance()
                    .moveLeader(
                            MoveLeaderRequest.newBuilder().setTargetID(memberId).build());
            assertThat(cluster.awaitLeader()).isEqualTo(victim);
            cluster.kill(victim);
            cluster.restart(victim);

            assertIsWhole(cluster, victim, memberId, 1);
            assertThat(cluster.server(victim).log()).doesNotContain(LOST);
            assertThat(log.resolve("set-aside/identity")).hasContent("damaged");
            assertThat(cluster.dataDir(victim).resolve("member/set-aside/kv")).isDirectory();
        }
    }

    @Test
    void without_a_majority_an_emptied_member_waits_and_no_write_is_lost() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3).start()) {
            long memberId = cluster.memberId(1);
            cluster.server(2).terminate();
            Poll.await("a write without member 2", () -> cluster.client(0).put("key", "value"));
            cluster.kill(0);
            cluster.kill(1);
            DirectoryTree.delete(cluster.dataDir(1));

            cluster.launch(1);
            cluster.launch(2);

            String url = "http://127.0.0.1:" + cluster.clientPort(1);
            Poll.await(
                    "the choices of the operator",
                    () -> cluster.server(1).log().contains("--force-new-cluster") ? true : null);
            assertThat(Http.get(url + "/readyz"))
                    .startsWith("503")
                    .contains("has lost its data; it waits for a majority");
            assertThat(Http.get(url + "/livez")).startsWith("200");
            assertThat(Http.get(url + "/metrics")).contains("binnacle_member_healing 1");
            cluster.restart(0);
            assertIsWhole(cluster, 1, memberId, 1);
        }
    }

    /** So kubeadm builds a cluster. */
    @Test
    void the_first_member_whose_flags_name_only_itself_does_not_stay_a_cluster_of_its_own() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, "--strict-reconfig-check=false").start()) {
            long memberId = cluster.memberId(0);
            List<String> firstFlags = cluster.flags(0);
            for (int added = 1; added <= 2; added++) {
                cluster.reserveMember();
                long id = cluster.client(0)
                        .cluster()
                        .memberAdd(MemberAddRequest.newBuilder()
                                .addPeerURLs(cluster.peerUrl(added))
                                .setIsLearner(true)
                                .build())
                        .getMember()
                        .getID();
                cluster.launch(added, "--initial-cluster-state=existing").awaitReady();
                // Not repeated: a learner that is ready is accepted.
                cluster.client(0)
                        .cluster()
                        .memberPromote(
                                MemberPromoteRequest.newBuilder().setID(id).build());
            }
            cluster.client(0).put("key", "value");
            cluster.kill(0);
            DirectoryTree.delete(cluster.dataDir(0));

            cluster.launch(0, firstFlags.toArray(String[]::new));

            Poll.await("the loss to be noticed", () -> cluster.server(0).log().contains(LOST) ? true : null);
            assertIsWhole(cluster, 0, memberId, 1);
        }
    }

    @Test
    void a_restored_member_keeps_its_data_while_the_others_still_run() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3).start()) {
            Path backup = directory.resolve("backup.db");
            cluster.client(0).put("key", "value");
            cluster.client(0).saveSnapshot(backup);
            cluster.client(0).put("key-after-the-backup", "value");

            for (int member : cluster.members()) {
                cluster.kill(member);
                DirectoryTree.delete(cluster.dataDir(member));
                cluster.restore(member, backup);
                RunningServer restored = cluster.launch(member);
                Poll.await(
                        "the remedy",
                        () -> (member == 2 || restored.log().contains("start those whose data you no longer want"))
                                ? true
                                : null);
            }

            cluster.awaitReady(cluster.members());
            assertThat(Poll.await("a read", () -> cluster.client(0).getPrefix("key"))
                            .getCount())
                    .isOne();
        }
    }

    @Test
    void members_that_start_empty_receive_the_data_of_a_restored_one_which_can_heal_later() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3).start()) {
            Path backup = directory.resolve("backup.db");
            cluster.client(0).put("key", "value");
            cluster.client(0).saveSnapshot(backup);
            for (int member : cluster.members()) {
                cluster.kill(member);
                DirectoryTree.delete(cluster.dataDir(member));
            }
            cluster.restore(0, backup);

            cluster.launch(1);
            cluster.launch(0);
            Poll.until("the wait", () -> cluster.server(1).log().contains("it needs an answer from"));
            cluster.launch(2);
            cluster.awaitReady(cluster.members());

            for (int member : cluster.members()) {
                assertIsWhole(cluster, member, Poll.await("an id", () -> cluster.memberId(member)), 1);
            }

            long restoredId = cluster.memberId(0);
            cluster.kill(0);
            DirectoryTree.delete(cluster.dataDir(0).resolve("member/wal"));
            cluster.restart(0);
            assertIsWhole(cluster, 0, restoredId, 1);
        }
    }

    @Test
    void members_that_wait_serve_again_when_their_logs_are_back() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3).start()) {
            cluster.client(0).put("key", "value");
            long memberId = cluster.memberId(0);
            for (int member : cluster.members()) {
                cluster.kill(member);
                Files.move(cluster.dataDir(member).resolve("member/wal"), directory.resolve("volume" + member));
            }
            for (int member : cluster.members()) {
                RunningServer waiting = cluster.launch(member);
                Poll.await("the loss to be noticed", () -> waiting.log().contains(LOST) ? true : null);
            }

            for (int member : cluster.members()) {
                Files.move(
                        directory.resolve("volume" + member),
                        cluster.dataDir(member).resolve("member/wal"));
            }

            assertIsWhole(cluster, 0, memberId, 1);
        }
    }

    @Test
    void a_single_member_without_its_log_refuses_to_start() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1).start()) {
            cluster.client(0).put("key", "value");
            cluster.server(0).terminate();
            DirectoryTree.delete(cluster.dataDir(0).resolve("member/wal"));

            assertThat(cluster.launch(0).awaitExit()).isOne();

            assertThat(cluster.server(0).log()).contains("the log of this member is missing", "--force-new-cluster");
            cluster.launch(0, "--force-new-cluster").awaitReady();
            assertThat(cluster.client(0).getPrefix("key").getCount()).isOne();
        }
    }

    private static void assertIsWhole(TestCluster cluster, int member, long memberId, long keyCount) {
        String url = "http://127.0.0.1:" + cluster.clientPort(member);
        Poll.await("the member to be ready", () -> Http.get(url + "/readyz").startsWith("200") ? true : null);
        assertThat(Poll.await("a read", () -> cluster.client(member).getPrefix("key"))
                        .getCount())
                .isEqualTo(keyCount);
        assertThat(cluster.memberId(member)).isEqualTo(memberId);
        assertThat(cluster.client(member)
                        .cluster()
                        .memberList(MemberListRequest.getDefaultInstance())
                        .getMembersList())
                .hasSize(3)
                .noneMatch(listed -> listed.getIsLearner() || listed.getName().isEmpty());
        assertThat(Http.get(url + "/metrics")).contains("binnacle_member_healing 0");
    }
}
