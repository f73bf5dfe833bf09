package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.HashKVResponse;
import dev.binnacle.etcd.api.Member;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.testing.server.Poll;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new cluster is created from the snapshot of another, or from a member that has lost the others. */
@Tag("full")
class BackupSystemTest {
    private static final int KEYS = 300;

    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void a_restored_cluster_sends_its_data_to_a_member_that_was_not_restored() throws IOException {
        Path backup = directory.resolve("backup.db");
        HashKVResponse saved;
        try (TestCluster original = new TestCluster(directory.resolve("old"), 1).start()) {
            for (int key = 0; key < KEYS; key++) {
                original.client(0).put("key" + key, "value");
            }
            saved = original.hashKvOfAll(KEYS + 1).get(0);
            original.client(0).saveSnapshot(backup);
        }

        try (TestCluster restored = new TestCluster(directory.resolve("new"), 3)) {
            restored.restore(0, backup);
            restored.restore(1, backup);
            restored.start();

            assertThat(restored.client(2).put("one", "more")).isEqualTo(KEYS + 2);
            assertThat(restored.hashKvOfAll(KEYS + 1)).hasSize(3).allMatch(hash -> hash.getHash() == saved.getHash());
            assertThat(restored.client(2).getPrefix("key").getCount()).isEqualTo(KEYS);
        }
    }

    @Test
    void a_member_that_lost_the_others_gives_a_snapshot_and_can_continue_alone() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3).start()) {
            cluster.client(0).put("kept", "yes");
            long survivorId = cluster.memberId(0);
            cluster.kill(1);
            cluster.kill(2);
            cluster.kill(0);

            cluster.launch(0).awaitReady();
            cluster.client(0).saveSnapshot(directory.resolve("backup.db"));
            assertThat(directory.resolve("backup.db")).isNotEmptyFile();

            cluster.kill(0);
            cluster.launch(0, "--force-new-cluster").awaitReady();

            Poll.await("a put", () -> cluster.client(0).put("more", "yes"));
            assertThat(cluster.client(0).getPrefix("kept").getCount()).isEqualTo(1);
            assertThat(cluster.client(0)
                            .cluster()
                            .memberList(MemberListRequest.getDefaultInstance())
                            .getMembersList())
                    .extracting(Member::getID)
                    .containsExactly(survivorId);
        }
    }

    @Test
    void a_restored_member_that_has_never_run_can_be_forced_to_continue_alone(@TempDir Path restoredDirectory)
            throws IOException {
        Path backup = directory.resolve("backup.db");
        try (TestCluster original = new TestCluster(directory, 1).start()) {
            original.client(0).put("k", "v");
            original.client(0).saveSnapshot(backup);
        }
        try (TestCluster restored = new TestCluster(restoredDirectory, 3)) {
            restored.restore(0, backup);
            restored.launch(0, "--force-new-cluster").awaitReady();

            assertThat(restored.client(0).put("k", "w")).isEqualTo(3);
        }
    }
}
