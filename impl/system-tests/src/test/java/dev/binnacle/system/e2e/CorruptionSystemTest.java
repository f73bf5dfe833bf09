package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.AlarmRequest;
import dev.binnacle.etcd.api.AlarmResponse;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that has lost a record is found. */
@Tag("full")
class CorruptionSystemTest {
    private static final int COUNT = 3;

    @TempDir
    Path directory = Path.of("set by JUnit");

    private TestCluster cluster;

    @BeforeEach
    void startWithData() throws IOException {
        cluster = new TestCluster(directory, COUNT).start();
        for (int i = 0; i < 5; i++) {
            String value = "v" + i;
            Poll.await("a put", () -> cluster.client(0).put("k", value));
        }
        long revision = cluster.client(0).getPrefix("k").getHeader().getRevision();
        for (int member : cluster.members()) {
            EtcdClient client = cluster.client(member);
            Poll.await(
                    "the revision on all members",
                    () -> client.getPrefix("k").getHeader().getRevision() >= revision ? true : null);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void stopAll() {
        cluster.members().forEach(member -> cluster.server(member).terminate());
    }

    private void loseRecord(int member) {
        try (RocksBackend backend =
                RocksBackend.open(cluster.dataDir(member).resolve("member").resolve("kv"), BackendConfig.DEFAULT)) {
            backend.remove(backend.lastRevision() - 1, 0);
            backend.markApplied(backend.appliedIndex(), backend.appliedTerm());
            backend.flush();
        }
    }

    private AlarmResponse awaitAlarm() {
        return Poll.await("the alarm CORRUPT", () -> {
            AlarmResponse alarms = cluster.client(0).maintenance().alarm(AlarmRequest.getDefaultInstance());
            return alarms.getAlarmsCount() == 0 ? null : alarms;
        });
    }

    @Test
    void it_does_not_start_with_the_initial_check() {
        cluster.server(2).terminate();
        loseRecord(2);

        RunningServer refused = cluster.launch(2, "--feature-gates=InitialCorruptCheck=true");

        assertThat(refused.awaitExit()).isOne();
        assertThat(refused.log()).contains("cannot start", "found data inconsistency with peers");
        cluster.restart(2);
    }

    @Test
    void the_leader_raises_an_alarm_after_the_periodic_check() {
        stopAll();
        loseRecord(2);
        cluster.startWithoutRead("--corrupt-check-time=200ms");

        assertThat(awaitAlarm().getAlarms(0).getAlarm().name()).isEqualTo("CORRUPT");
    }

    @Test
    void the_leader_raises_an_alarm_for_it_after_a_compaction() {
        stopAll();
        loseRecord(2);
        // A check that comes before the third member has its hash cannot tell who is corrupt, and names member 0.
        cluster.start("--feature-gates=CompactHashCheck=true", "--compact-hash-check-time=5s");
        long corruptId = Poll.await(
                "member 2", () -> cluster.client(2).getPrefix("k").getHeader().getMemberId());
        long revision = cluster.client(0).getPrefix("k").getHeader().getRevision();
        cluster.client(0)
                .kv()
                .compact(CompactionRequest.newBuilder().setRevision(revision).build());

        assertThat(awaitAlarm().getAlarms(0).getMemberID()).isEqualTo(corruptId);
    }
}
