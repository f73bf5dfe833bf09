package dev.binnacle.system.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.cli.Main;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import dev.binnacle.testing.server.ServerProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Each secret of a member has a marker of its own, and no output has any of them. */
@Tag("processes")
@Isolated("the commands replace the log of the JVM, from which other tests learn that their members are ready")
class SecretMarkerSystemTest {
    private static final Pattern MARKER = Pattern.compile(".{0,60}m4rker-[a-z-]+");
    private static final String PASSWORD = "m4rker-root";
    private static final String SECRET = """
            {"apiVersion": "v1", "kind": "Secret", "stringData": {"password": "m4rker-value"},
             "metadata": {"name": "db", "namespace": "shop", "annotations": {"tool/copy": "m4rker-annotation"}}}""";
    private static final List<String> PATHS = List.of(
            "/debug/vars",
            "/debug/pprof/cmdline",
            "/debug/pprof/goroutine?debug=1",
            "/debug/pprof/heap?debug=1",
            "/debug/pprof/trace?seconds=0",
            "/metrics",
            "/health",
            "/readyz?verbose",
            "/livez?verbose",
            "/version");

    @TempDir
    Path directory = Path.of("set by JUnit");

    /** The files with secrets that the operator provides. */
    @TempDir
    Path given = Path.of("set by JUnit");

    private final Map<String, String> outputs = new LinkedHashMap<>();

    @Test
    void no_endpoint_log_report_or_open_file_has_a_secret() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            Files.createDirectories(cluster.dataDir(0));
            try (RunningServer member = launch(cluster).awaitReady()) {
                useSecrets(cluster.client(0));
                String endpoint = "http://127.0.0.1:" + cluster.clientPort(0);
                for (String path : PATHS) {
                    outputs.put(path, Http.get(endpoint + path));
                    assertThat(outputs.get(path)).as(path).startsWith("200 ");
                }
                outputs.put("members", Http.get(cluster.peerUrl(0) + "/members"));
                runTools(endpoint);
                member.terminate();
                outputs.put("log", member.log());
            }
        }
        addOpenFiles(directory);

        assertThat(outputs.get("/debug/vars")).contains("--root-password=...", "--log-level=debug");
        assertThat(outputs.get("log")).contains("audit: user add");
        assertThat(outputs)
                .allSatisfy((name, text) -> assertThat(
                                MARKER.matcher(text).results().map(MatchResult::group))
                        .as(name)
                        .isEmpty());
    }

    private RunningServer launch(TestCluster cluster) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "AWS_SECRET_ACCESS_KEY=m4rker-aws",
                "ETCD_DISCOVERY_PASSWORD=m4rker-variable",
                "ETCD_MISSPELLED=m4rker-unknown"));
        command.addAll(new JvmLauncher("-Daws.secretAccessKey=m4rker-property").command());
        Path tokenKey = Files.writeString(given.resolve("token"), "m4rker-token-key-" + "x".repeat(32));
        return new ServerProcess(
                command,
                cluster.flags(
                        0,
                        "--root-password",
                        PASSWORD,
                        "--bcrypt-cost=4",
                        "--initial-cluster-token=m4rker-cluster",
                        "--discovery-user=me:m4rker-discovery",
                        "--discovery-proxy=http://me:m4rker-proxy@127.0.0.1:1",
                        "--auth-token=jwt,sign-method=HS256,priv-key=" + tokenKey,
                        "--backup-url=" + Files.createDirectory(directory.resolve("backup")),
                        "--backup-key-file="
                                + Files.writeString(given.resolve("key"), "m4rker-backup-" + "x".repeat(32)),
                        "--log-level=debug",
                        "--log-outputs=stderr," + directory.resolve("member.log"),
                        "--warning-unary-request-duration=1ns",
                        "--warning-apply-duration=1ns"));
    }

    private void useSecrets(EtcdClient anonymous) {
        EtcdClient root = anonymous.login("root", PASSWORD);
        root.put("/registry/secrets/shop/db", SECRET);
        var _ = root.auth()
                .userAdd(AuthUserAddRequest.newBuilder()
                        .setName("ann")
                        .setPassword("m4rker-ann")
                        .build());
        assertThatThrownBy(() -> anonymous.login("ann", "m4rker-wrong")).hasMessageNotContaining("m4rker");
        assertThatThrownBy(() -> anonymous.put("a", "m4rker-refused")).hasMessageNotContaining("m4rker");
    }

    private void runTools(String endpoint) throws IOException {
        String user = "--user=root:" + PASSWORD;
        String key = "--backup-key-file=" + given.resolve("key");
        Path bundle = directory.resolve("bundle.json");
        Path page = directory.resolve("page.html");
        assertThat(run("inspect", endpoint, user, "--get=secret/db")).contains("<hidden");
        run("inspect", endpoint, "--user=root:m4rker-mistyped");
        run("inspect", endpoint, user, "--page=" + page);
        run("diagnose", "--endpoints=" + endpoint, user, "--bundle=" + bundle);
        Poll.until(
                "the backup",
                () -> run("inspect", directory + "/backup", key, "--get=secret/db")
                        .contains("<hidden"));
        run("backup", "list", directory + "/backup", key);
        run("backup", "verify", directory + "/backup", key, "--scratch-dir=" + directory);
        assertThat(run("restore", directory + "/backup", key, "--snapshot-file=" + directory.resolve("copy.db")))
                .isNotEmpty();
        run("restore", directory + "/copy.db", "--data-dir=" + directory.resolve("restored"));
        outputs.put("bundle", Files.readString(bundle));
        outputs.put("page", Files.readString(page));
        assertThat(directory.resolve("restored")).isNotEmptyDirectory();
    }

    private String run(String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        Main.run(arguments, out, out);
        outputs.merge(arguments[0], bytes.toString(UTF_8), String::concat);
        return bytes.toString(UTF_8);
    }

    /** The files below this directory that other users of the machine could read if they could enter it. */
    private void addOpenFiles(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                var permissions = Files.getPosixFilePermissions(file);
                if (Files.isDirectory(file) && permissions.contains(PosixFilePermission.OTHERS_EXECUTE)) {
                    addOpenFiles(file);
                } else if (Files.isRegularFile(file) && permissions.contains(PosixFilePermission.OTHERS_READ)) {
                    outputs.put(file.toString(), Files.readString(file, ISO_8859_1));
                }
            }
        }
    }
}
