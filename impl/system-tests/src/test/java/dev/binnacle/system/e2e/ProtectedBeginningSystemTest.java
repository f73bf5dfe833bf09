package dev.binnacle.system.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.cli.Main;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.AuthDisableRequest;
import dev.binnacle.etcd.api.AuthEnableRequest;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The password of root and the key of the backup hold for each way in which a cluster begins. */
@Tag("full")
@Isolated("the commands replace the log of the JVM, from which other tests learn that their members are ready")
class ProtectedBeginningSystemTest {
    private static final String PASSWORD = "--root-password=secret";
    private static final String[] QUICK = {"--bcrypt-cost=4", "--heartbeat-interval=50", "--election-timeout=500"};
    private static final String REFUSAL = "this member serves no clients";

    @TempDir
    Path directory = Path.of("set by JUnit");

    enum Beginning {
        EMPTY,
        INITIAL_RESTORE,
        RESTORE_COMMAND
    }

    /** What the restored data has. */
    enum Users {
        NONE,
        IDLE_ROOT,
        LOGINS
    }

    private TestCluster cluster(String name, int size) throws IOException {
        return new TestCluster(directory.resolve(name), size, QUICK);
    }

    private static void addUsers(EtcdClient client, Users users) {
        if (users != Users.NONE) {
            var _ = client.auth()
                    .userAdd(AuthUserAddRequest.newBuilder()
                            .setName("root")
                            .setPassword("former")
                            .build());
            var _ = client.auth()
                    .roleAdd(AuthRoleAddRequest.newBuilder().setName("root").build());
            var _ = client.auth()
                    .userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                            .setUser("root")
                            .setRole("root")
                            .build());
        }
        if (users == Users.LOGINS) {
            var _ = client.auth().authEnable(AuthEnableRequest.getDefaultInstance());
        }
    }

    private Path snapshotWith(Users users) throws IOException {
        Path snapshot = directory.resolve("snapshot.db");
        try (TestCluster former = cluster("former", 1).start()) {
            EtcdClient client = former.client(0);
            client.put("a", "1");
            addUsers(client, users);
            (users == Users.LOGINS ? client.login("root", "former") : client).saveSnapshot(snapshot);
        }
        return snapshot;
    }

    @ParameterizedTest
    @CsvSource({
        "EMPTY, 3, NONE, secret",
        "INITIAL_RESTORE, 3, NONE, secret",
        "INITIAL_RESTORE, 1, IDLE_ROOT, secret",
        "INITIAL_RESTORE, 1, LOGINS, former",
        "RESTORE_COMMAND, 1, NONE, secret"
    })
    void a_new_cluster_serves_nobody_without_a_login(Beginning beginning, int size, Users users, String password)
            throws IOException {
        try (TestCluster cluster = cluster("new", size)) {
            switch (beginning) {
                case EMPTY -> cluster.startWithoutRead(PASSWORD);
                case INITIAL_RESTORE ->
                    cluster.startWithoutRead(
                            PASSWORD, "--initial-cluster-state=auto", "--initial-restore=" + snapshotWith(users));
                case RESTORE_COMMAND -> {
                    cluster.restore(0, snapshotWith(users));
                    cluster.startWithoutRead(PASSWORD);
                }
            }

            for (int member : cluster.members()) {
                assertThatThrownBy(() -> cluster.client(member).getPrefix("a"))
                        .hasMessageContaining("user name is empty");
            }
            assertThat(cluster.client(0).login("root", password).getPrefix("a").getCount())
                    .isEqualTo(beginning == Beginning.EMPTY ? 0 : 1);
        }
    }

    @Test
    void in_a_cluster_that_began_open_a_member_with_a_password_serves_only_once_logins_are_on() throws IOException {
        try (TestCluster cluster = cluster("open", 2).start()) {
            cluster.kill(1);
            RunningServer guarded = cluster.launch(1, PASSWORD);
            Poll.until("the refusal", () -> guarded.log().contains(REFUSAL));
            assertThat(guarded.log()).doesNotContain("ready to serve client requests");
            assertThat(cluster.client(0).put("a", "1")).as("it still votes").isPositive();

            addUsers(cluster.client(0), Users.LOGINS);

            guarded.awaitReady();
            assertThatThrownBy(() -> cluster.client(1).getPrefix("a")).hasMessageContaining("user name is empty");
        }
    }

    @Test
    void root_can_turn_logins_off_for_good() throws IOException {
        try (TestCluster cluster = cluster("new", 1).startWithoutRead(PASSWORD)) {
            var _ = cluster.client(0)
                    .login("root", "secret")
                    .auth()
                    .authDisable(AuthDisableRequest.getDefaultInstance());
            cluster.kill(0);

            assertThat(cluster.launch(0, PASSWORD).awaitReady().log()).contains("root has turned authentication off");
        }
    }

    private String verify(String... options) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        Stream<String> command = Stream.of("backup", "verify", directory + "/backup", "--scratch-dir=" + directory);
        return Main.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new), out, out) + " "
                + bytes.toString(UTF_8);
    }

    private String keyFlag() throws IOException {
        return "--backup-key-file=" + Files.writeString(directory.resolve("key"), "k".repeat(32));
    }

    @Test
    void a_first_leader_without_the_key_serves_and_leaves_the_backup_to_a_member_with_it() throws IOException {
        String url = "--backup-url=" + Files.createDirectory(directory.resolve("backup"));
        String key = keyFlag();
        try (TestCluster cluster = cluster("new", 2)) {
            cluster.launch(0, url);
            cluster.launch(1, url, key, "--election-timeout=5000", "--initial-election-tick-advance=false");
            cluster.awaitReady(cluster.members());
            String metrics = "http://127.0.0.1:" + cluster.clientPort(0) + "/metrics";

            Poll.until("the alert", () -> Http.get(metrics).contains("\nbinnacle_backup_key_missing 1"));
            assertThat(cluster.client(0).put("a", "1")).isPositive();
            Poll.until("a timeline", () -> !verify(key).contains("there is no backup"));
            assertThat(verify(key)).doesNotContain("NOT ENCRYPTED", "timeline 2");
            assertThat(verify()).contains("timeline 1 of", "is encrypted");
        }
    }

    @Test
    void a_plain_backup_is_not_verified_by_one_who_expects_a_key() throws IOException {
        try (TestCluster cluster =
                cluster("new", 1).start("--backup-url=" + Files.createDirectory(directory.resolve("backup")))) {
            cluster.client(0).put("a", "1");
            Poll.until("a verified backup", () -> verify().startsWith("0 "));

            assertThat(verify(keyFlag()))
                    .startsWith("1 ")
                    .contains("NOT ENCRYPTED: 000001-")
                    .doesNotContain("VERIFIED");
        }
    }
}
