package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.local.FreePort;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import dev.binnacle.testing.server.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Real members and the command {@code backup run} write a backup into a directory, and the other commands read it. */
@Tag("processes")
@Isolated("the load of other scenarios would use up much of the time that a command has for its start")
class ContinuousBackupSystemTest {
    private static final Pattern REVISION = Pattern.compile("(?m)^binnacle_backup_revision ([0-9]+)");

    @TempDir
    Path directory = Path.of("set by JUnit");

    private String url() {
        return "file://" + directory.resolve("backup");
    }

    /** Each command has a process of its own, because it sets up the log. */
    private static RunningServer start(String... args) {
        List<String> ofServer = new JvmLauncher().command();
        return new ServerProcess(ofServer.subList(0, ofServer.size() - 1), List.of(args));
    }

    private static String succeed(String... args) {
        RunningServer command = start(args);
        int exitCode = command.awaitExit();
        assertThat(exitCode).as(command.log()).isZero();
        return command.log();
    }

    private static void awaitBackup(int metricsPort, long revision) {
        Poll.until("the backup to have revision " + revision, () -> {
            Matcher metric = REVISION.matcher(Http.get("http://127.0.0.1:" + metricsPort + "/metrics"));
            return metric.find() && Long.parseLong(metric.group(1)) == revision;
        });
    }

    /** A failure shows the output of the command. */
    private static void awaitBackup(RunningServer run, int metricsPort, long revision) {
        try {
            awaitBackup(metricsPort, revision);
        } catch (AssertionError e) {
            throw new AssertionError("the command " + (run.isAlive() ? "runs" : "has ended") + ":\n" + run.log(), e);
        }
    }

    /** The fixture has the data dir of a killed member, and its encrypted backup through revision 34. */
    @Test
    void after_an_upgrade_a_member_continues_its_backup_of_format_1() throws IOException {
        DataFormatSystemTest.unpack("data-dir-with-backup-v1.zip", directory);
        String keyFlag = "--backup-key-file="
                + Files.write(directory.resolve("key"), Base64.getEncoder().encode(new byte[32]));
        int port = FreePort.next();
        RunningServer member = TestCluster.LAUNCHER.launch(List.of(
                "--name=m1",
                "--data-dir=" + directory.resolve("data"),
                "--listen-client-urls=http://127.0.0.1:" + port,
                "--advertise-client-urls=http://127.0.0.1:" + port,
                "--listen-peer-urls=http://127.0.0.1:" + FreePort.next(),
                "--backup-url=" + url(),
                keyFlag));
        try (EtcdClient client = new EtcdClient(port)) {
            member.awaitReady();
            awaitBackup(port, client.put("after", "the upgrade"));
        } finally {
            member.kill();
        }

        assertThat(succeed("backup", "list", url()))
                .containsPattern("restorable: revision 1 .* to revision 35 ")
                .doesNotContain("timeline 2", "gap");
        succeed("backup", "verify", url(), keyFlag);
    }

    @Test
    void run_begins_a_timeline_when_its_cluster_is_restored_with_the_same_id() throws IOException {
        Path snapshot = directory.resolve("old.db");
        int metricsPort = FreePort.next();
        try (TestCluster cluster = new TestCluster(directory.resolve("cluster"), 1).start();
                RunningServer run = start(
                        "backup",
                        "run",
                        url(),
                        "--endpoints=127.0.0.1:" + cluster.clientPort(0),
                        "--listen-metrics=127.0.0.1:" + metricsPort)) {
            awaitBackup(run, metricsPort, cluster.client(0).put("first", "value"));
            cluster.client(0).saveSnapshot(snapshot);
            awaitBackup(run, metricsPort, cluster.client(0).put("undone", "value"));

            cluster.kill(0);
            Files.move(cluster.dataDir(0), directory.resolve("lost"));
            cluster.restore(0, snapshot);
            cluster.restart(0);
            Poll.await("a put", () -> cluster.client(0).put("new", "value"));
            awaitBackup(run, metricsPort, cluster.client(0).put("newer", "value"));
            run.terminate();
        }

        Path restored = directory.resolve("restored.db");
        assertThat(succeed("restore", url(), "--snapshot-file=" + restored)).contains("timeline 2 of");
        try (TestCluster cluster = new TestCluster(directory.resolve("restored"), 1)) {
            cluster.restore(0, restored);
            cluster.start();
            assertThat(cluster.client(0).getPrefix("new").getCount()).isEqualTo(2);
            assertThat(cluster.client(0).getPrefix("undone").getCount()).isZero();
        }
    }

    @Test
    void a_follower_learns_from_the_leader_how_far_the_backup_is() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 3, "--backup-url=" + url()).start()) {
            int leader = cluster.awaitLeader();
            int follower = (leader + 1) % 3;
            cluster.kill(follower);
            cluster.launch(follower, "--backup-interval=1h").awaitReady(); // it reads the head only at its start
            awaitBackup(cluster.clientPort(follower), cluster.client(leader).put("key", "first"));

            awaitBackup(cluster.clientPort(follower), cluster.client(leader).put("key", "second"));
        }
    }
}
