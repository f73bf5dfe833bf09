package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.api.HashKVResponse;
import dev.binnacle.etcd.api.Member;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberPromoteRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.etcd.api.MoveLeaderRequest;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members are removed, replaced and promoted under load, while the log is compacted. */
@Order(1)
@Tag("full")
class RejoinSystemTest {
    private static final int SNAPSHOT_COUNT = 200;
    private static final int CATCH_UP_COUNT = 50;
    private static final int WRITER_COUNT = 3;
    private static final String SNAPSHOT_INSTALLED = "applying snapshot from the leader";

    @TempDir
    Path directory = Path.of("set by JUnit");

    private TestCluster cluster() throws IOException, InterruptedException {
        return new TestCluster(
                        directory,
                        3,
                        "--snapshot-count=" + SNAPSHOT_COUNT,
                        "--snapshot-catchup-entries=" + CATCH_UP_COUNT)
                .start();
    }

    @Test
    void a_member_that_lost_its_data_rejoins_through_a_snapshot() throws IOException, InterruptedException {
        try (TestCluster cluster = cluster()) {
            WriteLoad load = new WriteLoad(cluster, WRITER_COUNT);
            int leader = cluster.awaitLeader();
            int replaced = (leader + 1) % 3;
            long oldId = cluster.memberId(replaced);
            load.awaitAcks(2 * SNAPSHOT_COUNT);

            cluster.kill(replaced);
            DirectoryTree.delete(cluster.dataDir(replaced));
            remove(cluster, leader, oldId);
            Member added = add(cluster, leader, replaced, false);
            load.awaitAcks(SNAPSHOT_COUNT);
            cluster.launch(replaced, "--initial-cluster-state=existing").awaitReady();
            load.awaitAcks(SNAPSHOT_COUNT);
            load.stop();

            assertThat(cluster.memberId(replaced)).isEqualTo(added.getID()).isNotEqualTo(oldId);
            assertThat(cluster.server(replaced).log()).contains(SNAPSHOT_INSTALLED);
            assertAllAgree(cluster, load);
        }
    }

    @Test
    void a_follower_catches_up_after_the_log_was_compacted() throws IOException, InterruptedException {
        try (TestCluster cluster = cluster()) {
            WriteLoad load = new WriteLoad(cluster, WRITER_COUNT);
            int follower = (cluster.awaitLeader() + 1) % 3;
            load.awaitAcks(2 * SNAPSHOT_COUNT);

            cluster.kill(follower);
            load.awaitAcks(2 * SNAPSHOT_COUNT + CATCH_UP_COUNT);
            cluster.restart(follower);
            load.awaitAcks(SNAPSHOT_COUNT);
            load.stop();

            assertThat(cluster.server(follower).log()).contains(SNAPSHOT_INSTALLED);
            assertAllAgree(cluster, load);
            for (int member = 0; member < cluster.size(); member++) {
                assertThat(databaseFiles(cluster, member))
                        .as("neither sender nor receiver keeps a copy")
                        .filteredOn(name -> name.endsWith("CURRENT"))
                        .hasSize(1);
            }

            // The installed snapshot is durable.
            cluster.kill(follower);
            cluster.restart(follower);
            assertAllAgree(cluster, load);
            assertThat(cluster.server(follower).terminate()).isEqualTo(143);
            cluster.restart(follower);
            assertAllAgree(cluster, load);
        }
    }

    @Test
    void a_follower_passes_on_why_the_leader_refuses_a_member() throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(directory, 3, "--strict-reconfig-check=false").start()) {
            int follower = (cluster.awaitLeader() + 1) % 3;
            add(cluster, follower, cluster.reserveMember(), true);
            MemberAddRequest second = MemberAddRequest.newBuilder()
                    .addPeerURLs(cluster.peerUrl(cluster.reserveMember()))
                    .setIsLearner(true)
                    .build();

            assertThatThrownBy(() -> cluster.client(follower).cluster().memberAdd(second))
                    .hasMessageContaining("too many learner members");
        }
    }

    @Test
    void a_promoted_learner_can_lead_and_the_old_leader_can_be_removed() throws IOException, InterruptedException {
        try (TestCluster cluster = cluster()) {
            WriteLoad load = new WriteLoad(cluster, WRITER_COUNT);
            int oldLeader = cluster.awaitLeader();
            load.awaitAcks(2 * SNAPSHOT_COUNT);

            int addedMember = cluster.reserveMember();
            Member learner = add(cluster, oldLeader, addedMember, true);
            assertThat(learner.getIsLearner()).isTrue();
            cluster.launch(addedMember, "--initial-cluster-state=existing").awaitReady();
            promote(cluster, oldLeader, learner.getID());
            moveLeader(cluster, oldLeader, learner.getID());
            assertThat(cluster.awaitLeader()).isEqualTo(addedMember);
            load.awaitAcks(SNAPSHOT_COUNT);

            RunningServer leaving = cluster.server(oldLeader);
            remove(cluster, addedMember, cluster.memberId(oldLeader));
            cluster.markRemoved(oldLeader);
            assertThat(leaving.awaitExit()).as(leaving.log()).isZero();
            load.awaitAcks(SNAPSHOT_COUNT);
            load.stop();

            assertAllAgree(cluster, load);
        }
    }

    @Test
    void a_removed_leader_transfers_leadership_and_exits_with_0() throws IOException, InterruptedException {
        try (TestCluster cluster = cluster()) {
            WriteLoad load = new WriteLoad(cluster, WRITER_COUNT);
            int leader = cluster.awaitLeader();
            load.awaitAcks(1);

            RunningServer leaving = cluster.server(leader);
            remove(cluster, (leader + 1) % 3, cluster.memberId(leader));
            cluster.markRemoved(leader);

            assertThat(leaving.awaitExit()).as(leaving.log()).isZero();
            assertThat(cluster.awaitLeader()).isNotEqualTo(leader);
            load.awaitAcks(10);
            load.stop();
            assertAllAgree(cluster, load);
        }
    }

    /** All files of a member but those of its log. */
    private static List<String> databaseFiles(TestCluster cluster, int member) throws IOException {
        Path directory = cluster.dataDir(member).resolve("member");
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> directory.relativize(file).toString())
                    .filter(name -> !name.startsWith("wal/"))
                    .toList();
        }
    }

    private static void assertAllAgree(TestCluster cluster, WriteLoad load) {
        int leader = cluster.awaitLeader();
        assertThat(load.missingWrites(cluster.client(leader))).isEmpty();
        long revision = cluster.client(leader).status().getHeader().getRevision();
        List<HashKVResponse> hashes = cluster.hashKvOfAll(revision);
        assertThat(hashes).hasSize(cluster.running().size()).allMatch(each -> each.getHashRevision() == revision);
        assertThat(hashes)
                .extracting(HashKVResponse::getHash)
                .containsOnly(hashes.get(0).getHash());
    }

    /** Repeats the request while the cluster rejects it, because members count as healthy only after 5 s. */
    private static Member add(TestCluster cluster, int via, int member, boolean isLearner) {
        return Poll.await("member " + member + " to be added", () -> {
            try {
                return cluster.client(via)
                        .cluster()
                        .memberAdd(MemberAddRequest.newBuilder()
                                .addPeerURLs(cluster.peerUrl(member))
                                .setIsLearner(isLearner)
                                .build())
                        .getMember();
            } catch (StatusRuntimeException e) {
                return null;
            }
        });
    }

    private static void remove(TestCluster cluster, int via, long memberId) {
        List<Member> left = Poll.await("a member to be removed", () -> {
            try {
                return cluster.client(via)
                        .cluster()
                        .memberRemove(
                                MemberRemoveRequest.newBuilder().setID(memberId).build())
                        .getMembersList();
            } catch (StatusRuntimeException e) {
                return null;
            }
        });
        assertThat(left).extracting(Member::getID).doesNotContain(memberId);
    }

    private static void promote(TestCluster cluster, int via, long memberId) {
        List<Member> members = Poll.await("the learner to be promoted", () -> {
            try {
                return cluster.client(via)
                        .cluster()
                        .memberPromote(MemberPromoteRequest.newBuilder()
                                .setID(memberId)
                                .build())
                        .getMembersList();
            } catch (StatusRuntimeException e) {
                return null;
            }
        });
        assertThat(members).hasSize(4).noneMatch(Member::getIsLearner);
    }

    private static void moveLeader(TestCluster cluster, int via, long targetId) {
        cluster.client(via)
                .maintenance()
                .moveLeader(MoveLeaderRequest.newBuilder().setTargetID(targetId).build());
    }
}
