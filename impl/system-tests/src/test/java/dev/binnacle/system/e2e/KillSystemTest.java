package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.HashKVResponse;
import dev.binnacle.etcd.api.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members are killed under load, and no acknowledged write may be lost. The number of kills and the longest gap between
 * two writes can be set; a short gap needs a machine without other work:
 * {@code -Dbinnacle.kills=50 -Dbinnacle.killsOfAll=20 -Dbinnacle.gapMsMax=2000}.
 */
@Tag("processes")
class KillSystemTest {
    private static final int KILL_COUNT = Integer.getInteger("binnacle.kills", 3);
    private static final int KILL_ALL_COUNT = Integer.getInteger("binnacle.killsOfAll", 2);
    private static final int GAP_MS_MAX = Integer.getInteger("binnacle.gapMsMax", 20_000);
    private static final int WRITER_COUNT = 6;

    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void killing_the_leader_under_load_loses_no_acknowledged_write() throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(directory, 3, new JvmLauncher()).start()) {
            List<Long> gapsMs = new ArrayList<>();
            WriteLoad load = new WriteLoad(cluster, WRITER_COUNT);
            for (int i = 0; i < KILL_COUNT; i++) {
                int leader = cluster.awaitLeader();
                load.awaitNextAckMs();
                cluster.kill(leader);
                gapsMs.add(load.awaitNextAckMs());
                load.slowlyDuring(() -> cluster.restart(leader));
            }
            load.stop();

            assertNothingLost(cluster, load);
            report("leader kills", gapsMs, load);
            assertThat(Collections.max(gapsMs)).isLessThanOrEqualTo((long) GAP_MS_MAX);
        }
    }

    @Test
    void killing_all_members_under_load_loses_no_acknowledged_write() throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(directory, 3, new JvmLauncher()).start()) {
            WriteLoad load = new WriteLoad(cluster, WRITER_COUNT);
            for (int i = 0; i < KILL_ALL_COUNT; i++) {
                load.awaitNextAckMs();
                for (int member = 0; member < 3; member++) {
                    cluster.kill(member);
                }
                load.slowlyDuring(() -> {
                    cluster.members().forEach(cluster::launch);
                    cluster.awaitReady(cluster.members());
                });
            }
            load.awaitNextAckMs();
            load.stop();

            assertNothingLost(cluster, load);
            report("kills of all", List.of(), load);
        }
    }

    private static void assertNothingLost(TestCluster cluster, WriteLoad load) {
        int leader = cluster.awaitLeader();
        assertThat(load.missingWrites(cluster.client(leader))).isEmpty();
        StatusResponse status = cluster.client(leader).status();
        long last = status.getHeader().getRevision();
        for (long revision : new long[] {last, last - last / 3, last / 2, 2}) {
            List<Integer> hashes = cluster.hashKvOfAll(revision).stream()
                    .map(HashKVResponse::getHash)
                    .distinct()
                    .toList();
            assertThat(hashes).as("HashKV at revision %d of %d", revision, last).hasSize(1);
        }
    }

    private static void report(String what, List<Long> gapsMs, WriteLoad load) {
        System.out.printf(
                "%s: %d acknowledged writes, gaps until the next write in ms: %s%n",
                what, load.acknowledgedCount(), gapsMs);
    }
}
