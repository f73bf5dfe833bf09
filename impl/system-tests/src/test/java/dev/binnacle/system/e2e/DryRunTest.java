package dev.binnacle.system.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cli.Main;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.log.LogSetup;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.node.StoreApplication;
import dev.binnacle.replication.Member;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.server.SystemEnvironment;
import dev.binnacle.testing.server.MemberLogAppender;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Spoils one flag or one file at a time, and requires that the dry run and the start that follows it agree. */
@EnabledOnOs(OS.LINUX)
@Isolated("the commands replace the log of the JVM, from which other tests learn that their members are ready")
@Tag("full")
class DryRunTest {
    static final Path DATA = Path.of("../datadir/src/test/resources/dev/binnacle/datadir/migration/etcd-3.7.zip");
    private static final Path FLAG_TABLE = Path.of("../config/src/main/resources/dev/binnacle/config/flags.txt");
    private static final List<String> FILE_FLAGS = List.of(
            "cert-file",
            "key-file",
            "trusted-ca-file",
            "client-crl-file",
            "peer-cert-file",
            "peer-key-file",
            "peer-trusted-ca-file",
            "peer-crl-file",
            "peer-client-cert-file",
            "peer-client-key-file",
            "backup-key-file",
            "wal-dir",
            "config-file");

    @TempDir
    Path directory = Path.of("set by JUnit");

    private final Map<String, String> flags = new LinkedHashMap<>();
    private String output = "";

    @BeforeEach
    void createFiles() throws IOException {
        try (ZipFile zip = new ZipFile(DATA.toFile())) {
            for (ZipEntry entry :
                    zip.stream().filter(each -> !each.isDirectory()).toList()) {
                Path file = directory.resolve("data").resolve(entry.getName());
                Files.createDirectories(file.resolveSibling(""));
                Files.copy(zip.getInputStream(entry), file);
            }
        }
        Files.writeString(directory.resolve("garbage"), "garbage");
        PemFiles pem = PemFiles.make(directory.resolve("pem"));
        pem.flags().forEach(flag -> set(flag.substring(2)));
        set("peer-client-cert-file=" + pem.certificate() + " peer-client-key-file=" + pem.key());
        set("data-dir=@data listen-client-urls=https://127.0.0.1:0 listen-peer-urls=https://127.0.0.1:0");
        // Nothing can be created there, so an upload that outlasts the member leaves no file after the test.
        set("backup-url=@garbage/backup");
        set("advertise-client-urls=https://127.0.0.1:2379");
    }

    /** Reads flags without their hyphens. An {@code @} stands for the directory of the test. */
    private void set(String settings) {
        for (String setting : settings.replace("@", directory + "/").split(" ", -1)) {
            String[] parts = setting.split("=", 2);
            flags.put(parts[0], parts.length == 1 ? "true" : parts[1]);
        }
    }

    private Map<Path, String> files() throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.collect(Collectors.toMap(
                    path -> path,
                    path -> path.toFile().length() + " at " + path.toFile().lastModified()));
        }
    }

    private boolean passesDryRun() throws IOException {
        Map<Path, String> before = files();
        Stream<String> given = flags.entrySet().stream().map(flag -> "--" + flag.getKey() + "=" + flag.getValue());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        int exitCode =
                Main.run(Stream.concat(Stream.of("server", "--dry-run"), given).toArray(String[]::new), out, out);
        output = bytes.toString(UTF_8);
        assertThat(output).doesNotContain("\tat ");
        assertThat(files()).as("the files after the dry run").isEqualTo(before);
        return exitCode == 0;
    }

    /** Does what the process of a member does, and returns why the member has not taken over the data and started. */
    private Optional<String> failureOfStart() {
        CompletableFuture<Optional<String>> outcome = new CompletableFuture<>();
        try {
            MemberConfig config = ConfigLoader.load(flags, Map.of()).config();
            LogSetup.createFiles(config.logging());
            Member<?> member = StoreApplication.start(
                    config, new SystemEnvironment(config, new SystemClock()), new Member.Listener() {
                        @Override
                        public void onStarted(boolean isRejoining) {
                            boolean hasMoved = Files.exists(DataDir.of(config).migrationRecord());
                            outcome.complete(
                                    hasMoved ? Optional.empty() : Optional.of("it has started without etcd's data"));
                        }
                    });
            var ended = member.termination().thenAccept(end -> outcome.complete(Optional.of(end.reason())));
            outcome.join();
            member.stopNow();
            ended.toCompletableFuture().join();
            return outcome.join();
        } catch (ConfigException | StartException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void assertAgreement() throws IOException {
        boolean passes = passesDryRun();
        Optional<String> failure = failureOfStart();

        assertThat(passes)
                .as("the dry run has printed%n%sand the start has the failure %s", output, failure)
                .isEqualTo(failure.isEmpty());
    }

    private void assertBothRefuse() throws IOException {
        assertThat(passesDryRun()).as(output).isFalse();
        assertThat(failureOfStart()).as(output).isPresent();
        assertThat(directory.resolve("data/member/migrated-from-etcd"))
                .as("etcd can still start")
                .doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "log-outputs=@new/folder/log",
                "auto-tls cert-file= key-file=",
                "max-request-bytes=2147483647",
                "listen-peer-urls=unixs://@peer initial-advertise-peer-urls=unixs://@peer"
            })
    void both_accept_unusual_flags_that_work(String settings) throws IOException {
        set(settings);

        assertThat(passesDryRun()).as(output).isTrue();
        assertThat(failureOfStart()).isEmpty();
    }

    static Stream<String> spoiledFiles() {
        return FILE_FLAGS.stream().flatMap(flag -> Stream.of(flag + "=@missing", flag + "=@garbage", flag + "=@pem"));
    }

    @ParameterizedTest
    @MethodSource("spoiledFiles")
    @ValueSource(
            strings = {
                "log-outputs=@garbage/log",
                "log-outputs=@pem",
                "auth-token=jwt,sign-method=RS256,priv-key=@missing",
                "cipher-suites=NONE",
                "cert-file= key-file=",
                "peer-cert-file= peer-key-file=",
                "listen-metrics-urls=unix://@missing/socket",
                "listen-metrics-urls=http://192.0.2.1:2381",
                "listen-metrics-urls=http://0.0.0.0:31999 listen-peer-urls=https://127.0.0.1:31999"
            })
    void both_refuse_a_spoiled_flag_before_the_data_is_moved(String settings) throws IOException {
        set(settings);

        assertBothRefuse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"snap/db", "wal/0000000000000000-0000000000000000.wal"})
    void both_refuse_spoiled_data(String file) throws IOException {
        Files.writeString(directory.resolve("data/member").resolve(file), "garbage");

        assertBothRefuse();
    }

    @Test
    void a_port_in_use_passes_only_if_the_running_etcd_has_it() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            set("listen-metrics-urls=http://127.0.0.1:" + socket.getLocalPort());
            assertBothRefuse();

            Path log = directory.resolve("data/member/wal/0000000000000000-0000000000000000.wal");
            try (FileChannel ofEtcd = FileChannel.open(log, StandardOpenOption.WRITE)) {
                assertThat(ofEtcd.lock().isValid()).isTrue();
                assertThat(passesDryRun()).as(output).isTrue();
            }
        }
    }

    /** Other tests of this JVM rely on it, whatever their order. */
    @Test
    void a_member_in_this_jvm_still_has_its_log_after_a_dry_run() throws IOException {
        MemberLogAppender.install();
        assertThat(passesDryRun()).as(output).isTrue();

        try (TestCluster cluster = new TestCluster(directory.resolve("cluster"), 1).start()) {
            cluster.client(0).put("a", "1");
            assertThat(cluster.client(0).getPrefix("a").getKvsCount()).isOne();
        }
    }

    @Test
    void dangerous_flags_are_named() throws IOException {
        set("force-new-cluster unsafe-no-fsync");
        assertThat(passesDryRun()).as("the only member loses no other one").isTrue();
        assertThat(output).contains("warning: --force-new-cluster removes", "warning: --unsafe-no-fsync lets");
    }

    /** Without data, the flags say who the other members are. */
    @Test
    void what_would_break_a_cluster_of_several_members_is_a_problem() throws IOException {
        set("data-dir=@missing name=a initial-advertise-peer-urls=https://127.0.0.2:2380 force-new-cluster");
        set("initial-cluster=a=https://127.0.0.2:2380,b=https://127.0.0.3:2380");

        assertThat(passesDryRun()).isFalse();
        assertThat(output)
                .contains("problem: --force-new-cluster removes")
                .containsPattern("problem: peer port: .* valid for localhost, 127.0.0.1, not 127.0.0.2");
    }

    static Stream<String> allFlagsSpoiled() throws IOException {
        return Files.readAllLines(FLAG_TABLE).stream()
                .filter(line -> line.contains("|") && !line.startsWith("#") && !line.contains("| no effect |"))
                .map(line -> line.split(" *\\| *", -1))
                .filter(cells -> !cells[0].equals("version") && !cells[1].equals("alias"))
                .flatMap(cells -> oddValuesOf(cells[1]).stream().map(value -> cells[0] + "=" + value))
                // With the first, a member starts but refuses writes.
                // The second would create a data dir among the sources.
                .filter(setting -> !setting.equals("quota-backend-bytes=1") && !setting.equals("data-dir="));
    }

    private static List<String> oddValuesOf(String kind) {
        return switch (kind) {
            case "bool" -> List.of("true", "false");
            case "int", "size" -> List.of("-1", "0", "1", "2147483647");
            case "duration" -> List.of("-1s", "0", "1ns", "2000000h");
            case "urls" -> List.of("", "unixs://@garbage/socket", "http://127.0.0.1:0");
            default -> List.of("", "@garbage/file");
        };
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource("allFlagsSpoiled")
    void both_agree_on_odd_values_of_every_flag(String setting) throws IOException {
        set(setting);

        assertAgreement();
    }
}
