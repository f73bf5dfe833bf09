package dev.binnacle.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.binnacle.config.ConfigLoader.LoadedConfig;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigLoaderTest {
    private static MemberConfig load(String... args) throws ConfigException {
        return TestConfig.load(args);
    }

    private static ConfigException loadError(Map<String, String> environment, String... args) {
        ConfigException error = catchThrowableOfType(ConfigException.class, () -> TestConfig.load(environment, args));
        assertThat(error).isNotNull();
        assertThat(error.getMessage()).doesNotContain("\n");
        return error;
    }

    @Test
    void the_defaults_are_those_of_etcd() throws ConfigException {
        MemberConfig config = load();

        assertThat(config.directories().dataDir()).isEqualTo(Path.of("default.etcd"));
        assertThat(config.urls().listenClient()).containsExactly(URI.create("http://localhost:2379"));
        assertThat(config.cluster().initialMembers())
                .isEqualTo(Map.of("default", List.of(URI.create("http://localhost:2380"))));
        assertThat(config.storage().quotaBytes()).isZero();
        assertThat(config.timing().requestTimeoutMs()).isEqualTo(7_000);
    }

    @Test
    void flags_are_read_in_every_notation_of_go() throws ConfigException {
        MemberConfig config = load(
                "-name",
                "n1",
                "--election-timeout=2000",
                "--pre-vote=false",
                "--unsafe-no-fsync",
                "--enable-grpc-gateway=false",
                "-max-learners=3");

        assertThat(config.cluster().memberName()).isEqualTo("n1");
        assertThat(config.timing().electionMs()).isEqualTo(2_000);
        assertThat(config.timing().usesPreVote()).isFalse();
        assertThat(config.cluster().learnersMax()).isEqualTo(3);
        assertThat(config.clientPort().httpAccess().hasGateway()).isFalse();
    }

    @Test
    void tokens_are_simple_unless_a_key_to_sign_them_is_named() throws ConfigException {
        assertThat(load("--auth-token-ttl=60", "--bcrypt-cost=12").auth())
                .isEqualTo(new MemberConfig.AuthSettings(Optional.empty(), 60, 12, ""));
        assertThat(load("--auth-token=jwt,sign-method=RS256,priv-key=a.pem,pub-key=b.pem,ttl=10m")
                        .auth()
                        .signedTokens())
                .contains(new MemberConfig.AuthSettings.SignedTokens("RS256", "b.pem", "a.pem", 600_000));
    }

    @Test
    void the_flags_of_a_kubeadm_manifest_are_understood() throws ConfigException {
        MemberConfig config = load(
                "--name=cp1",
                "--feature-gates=InitialCorruptCheck=true",
                "--listen-client-urls=https://127.0.0.1:2379,https://10.0.0.1:2379",
                "--advertise-client-urls=https://10.0.0.1:2379",
                "--listen-peer-urls=https://10.0.0.1:2380",
                "--initial-advertise-peer-urls=https://10.0.0.1:2380",
                "--initial-cluster=cp1=https://10.0.0.1:2380",
                "--cert-file=/pki/server.crt",
                "--key-file=/pki/server.key",
                "--trusted-ca-file=/pki/ca.crt",
                "--client-cert-auth=true",
                "--peer-cert-file=/pki/peer.crt",
                "--peer-key-file=/pki/peer.key",
                "--peer-trusted-ca-file=/pki/ca.crt",
                "--peer-client-cert-auth=true",
                "--snapshot-count=10000",
                "--listen-metrics-urls=http://127.0.0.1:2381",
                "--watch-progress-notify-interval=5s");

        assertThat(config.corruptionChecks().atStart()).isTrue();
        assertThat(config.urls().listenClient()).hasSize(2);
        assertThat(config.clientTls().trust().requiresClientCert()).isTrue();
        assertThat(config.timing().watchProgressMs()).isEqualTo(5_000);
    }

    @Test
    void an_old_manifest_may_use_the_experimental_names() throws ConfigException {
        MemberConfig config = load(
                "--experimental-initial-corrupt-check=true",
                "--experimental-compact-hash-check-enabled",
                "--experimental-watch-progress-notify-interval=5s",
                "--experimental-max-learners=2");

        assertThat(config.corruptionChecks()).isEqualTo(new MemberConfig.CorruptionCheckSettings(true, 0, 60_000));
        assertThat(config.timing().watchProgressMs()).isEqualTo(5_000);
        assertThat(config.cluster().learnersMax()).isEqualTo(2);
    }

    @Test
    void an_old_name_does_not_override_the_one_of_today() throws ConfigException {
        MemberConfig config = load(
                "--max-learners=3",
                "--experimental-max-learners=2",
                "--feature-gates=InitialCorruptCheck=false",
                "--experimental-initial-corrupt-check");

        assertThat(config.cluster().learnersMax()).isEqualTo(3);
        assertThat(config.corruptionChecks().atStart()).isFalse();
    }

    @Test
    void an_environment_variable_sets_a_flag() throws ConfigException {
        LoadedConfig loaded = TestConfig.load(Map.of("ETCD_NAME", "n7", "ETCD_UNKNOWN", "x", "HOME", "/"));

        assertThat(loaded.config().cluster().memberName()).isEqualTo("n7");
        assertThat(loaded.warnings()).containsExactly("unrecognized environment variable ETCD_UNKNOWN");
    }

    @Test
    void a_flag_and_its_variable_together_are_a_conflict() {
        ConfigException error = loadError(Map.of("ETCD_NAME", "n7"), "--name=n8");

        assertThat(error.exitCode()).isEqualTo(1);
        assertThat(error).hasMessageContaining("ETCD_NAME").hasMessageContaining("shadowed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_NAME",
                "ETCD_SNAPSHOT_COUNT",
                "ETCD_AUTO_TLS",
                "ETCD_INITIAL_CLUSTER_STATE",
                "ETCD_LISTEN_CLIENT_URLS",
                "ETCD_CONFIG_FILE"
            })
    void an_empty_variable_is_none(String variable) throws ConfigException {
        LoadedConfig loaded = TestConfig.load(Map.of(variable, ""), "--name=n1");

        assertThat(loaded.config().cluster().memberName()).isEqualTo("n1");
        assertThat(loaded.warnings()).isEmpty();
    }

    @Test
    void an_empty_text_flag_keeps_its_default() throws ConfigException {
        MemberConfig config = load("--name=", "--data-dir=", "--listen-metrics-urls=", "--auto-compaction-retention=");

        assertThat(config.cluster().memberName()).isEqualTo("default");
        assertThat(config.directories().dataDir()).isEqualTo(Path.of("default.etcd"));
    }

    @Test
    void zero_stands_for_the_default_or_for_off() throws ConfigException {
        MemberConfig config = load(
                "--snapshot-count=0",
                "--snapshot-catchup-entries=0",
                "--backend-batch-interval=0",
                "--backend-batch-limit=0",
                "--compaction-batch-limit=0",
                "--compaction-sleep-interval=0",
                "--watch-progress-notify-interval=0",
                "--warning-unary-request-duration=0",
                "--auth-token-ttl=0",
                "--bcrypt-cost=0",
                "--max-learners=0",
                "--max-concurrent-streams=0",
                "--grpc-keepalive-interval=0",
                "--corrupt-check-time=0");

        assertThat(config.storage())
                .isEqualTo(new MemberConfig.StorageSettings(10_000, 5_000, 0, 100, 10_000, 1_000, 10, 0, true, false));
        assertThat(config.timing().watchProgressMs()).isEqualTo(600_000);
        assertThat(config.monitoring().slowCallMin()).hasMillis(300);
        assertThat(config.auth()).isEqualTo(new MemberConfig.AuthSettings(Optional.empty(), 300, 10, ""));
        assertThat(config.cluster().learnersMax()).isZero();
        assertThat(config.clientPort().limits().streamsPerConnectionMax()).isEqualTo(Integer.MAX_VALUE);
        assertThat(config.clientPort().keepAlive().interval()).hasNanos(Long.MAX_VALUE);
        assertThat(config.corruptionChecks().intervalMs()).isZero();
    }

    @Test
    void numbers_are_written_as_in_go() throws ConfigException {
        assertThat(snapshotCount("0x10")).isEqualTo(16);
        assertThat(snapshotCount("20_000")).isEqualTo(20_000);
    }

    private static long snapshotCount(String text) throws ConfigException {
        return load("--snapshot-count=" + text).storage().snapshotCount();
    }

    @Test
    void a_log_level_may_be_in_capitals() throws ConfigException {
        assertThat(load("--log-level=INFO").logging().level()).isEqualTo("info");
    }

    @Test
    void a_host_name_may_have_an_underscore() throws ConfigException {
        MemberConfig config = load(
                "--name=a",
                "--initial-advertise-peer-urls=http://etcd_1:2380",
                "--initial-cluster=a=http://etcd_1:2380,b=http://etcd_2:2380,");

        assertThat(config.urls().initialAdvertisePeer()).containsExactly(URI.create("http://etcd_1:2380"));
        assertThat(config.cluster().initialMembers()).containsOnlyKeys("a", "b");
    }

    @Test
    void a_url_that_is_given_twice_counts_once() throws ConfigException {
        MemberConfig config = load(
                "--listen-client-urls=http://127.0.0.1:2379,http://127.0.0.1:2379",
                "--advertise-client-urls=http://127.0.0.1:2379");

        assertThat(config.urls().listenClient()).containsExactly(URI.create("http://127.0.0.1:2379"));
    }

    @Test
    void a_joining_member_has_the_peer_urls_with_which_it_was_added() throws ConfigException {
        MemberConfig config = load(
                "--name=b",
                "--initial-cluster-state=existing",
                "--initial-cluster=a=http://10.0.0.1:2380,b=http://10.0.0.2:2380");

        assertThat(config.urls().initialAdvertisePeer()).containsExactly(URI.create("http://10.0.0.2:2380"));
    }

    @Test
    void a_member_on_all_addresses_advertises_that_of_the_default_route() throws ConfigException {
        FlagValues values = new FlagValues(Map.of("listen-peer-urls", "http://0.0.0.0:3380"), false);

        assertThat(new ClusterFlags(values, () -> Optional.of("10.1.2.3"))
                        .urls()
                        .initialAdvertisePeer())
                .containsExactly(URI.create("http://10.1.2.3:3380"));
        assertThat(new ClusterFlags(values, Optional::empty).urls().initialAdvertisePeer())
                .containsExactly(URI.create("http://localhost:2380"));
        assertThat(DefaultHost.interfaceOfDefaultRoute(
                        List.of("Iface\tDestination\tGateway", "eth1\t000200C0\t00000000", "eth0\t00000000\t010200C0")))
                .contains("eth0");
    }

    @Test
    void a_flag_without_effect_gives_a_warning_with_the_reason() throws ConfigException {
        LoadedConfig loaded = TestConfig.load(
                Map.of(),
                "--memory-mlock",
                "--max-wals=5",
                "--vv",
                "--name=n1",
                "--feature-gates=TxnModeWriteWithSharedBuffer=true,PriorityRequest=true");

        assertThat(loaded.config().cluster().memberName()).isEqualTo("n1");
        assertThat(loaded.warnings())
                .satisfiesExactlyInAnyOrder(
                        warning -> assertThat(warning).startsWith("--memory-mlock has no effect: A member"),
                        warning -> assertThat(warning).startsWith("--vv has no effect: "),
                        warning -> assertThat(warning).contains("PriorityRequest=true has no effect: "));
    }

    @Test
    void a_log_file_size_of_zero_stands_for_the_default() throws ConfigException {
        LoadedConfig loaded = TestConfig.load(
                Map.of(),
                "--enable-log-rotation",
                "--log-outputs=file",
                "--log-rotation-config-json={\"maxsize\":0,\"maxbackups\":3,\"maxage\":7}");

        assertThat(loaded.config().logging().rotation()).contains(new LogRotation(100 << 20, 3, false));
        assertThat(loaded.warnings()).singleElement().asString().startsWith("maxage in ");
    }

    @Test
    void the_longer_timeout_for_peers_counts() throws ConfigException {
        assertThat(load("--raft-read-timeout=7s", "--raft-write-timeout=9s")
                        .timing()
                        .peerIdleMs())
                .isEqualTo(9_000);
    }

    @Test
    void discovery_replaces_the_initial_cluster() throws ConfigException {
        assertThat(load("--discovery-srv=example.org", "--discovery-srv-name=blue")
                        .cluster()
                        .discovery())
                .contains(new DiscoverySettings.Dns("example.org", "blue"));
        assertThat(load("--discovery-token=t", "--discovery-endpoints=10.0.0.9:2379", "--discovery-user=root:secret")
                        .cluster()
                        .discovery())
                .containsInstanceOf(DiscoverySettings.Registry.class)
                .get()
                .extracting("user", "password")
                .containsExactly("root", "secret");
    }

    @Test
    void an_unknown_flag_is_a_usage_error() {
        ConfigException error = loadError(Map.of(), "--enable-v1");

        assertThat(error.exitCode()).isEqualTo(2);
        assertThat(error).hasMessageContaining("flag provided but not defined: --enable-v1");
    }

    @Test
    void incompatible_flags_give_exit_code_1() {
        String[][] wrong = {
            {"--listen-client-urls=http://127.0.0.1:1", "--advertise-client-urls is required"},
            {"--listen-peer-urls=http://example.org:2380", "expected IP in URL for binding"},
            {"--election-timeout=200", "at least as 5 times"},
            {"--election-timeout=60000", "too long"},
            {"--initial-cluster=n=127.0.0.1", "must be http, https"},
            {"--initial-cluster=http://127.0.0.1:2380", "not of the form name=URL"},
            {"--discovery-token=t", "both --discovery-token and --discovery-endpoints"},
            {"--feature-gates=LeaseCheckpointPersist=true", "requires LeaseCheckpoint"},
            {"--compact-hash-check-time=0", "must be >0"},
            {"--enable-log-rotation", "requires a single file path"},
            {"--log-outputs=default,stdout", "cannot be combined"},
            {"--auth-token=magic", "it must be simple or start with jwt"},
            {"--auth-token=jwt,priv-key=a", "sign-method is missing"},
            {"--auth-token=jwt,sign-method=RS256,key=a", "its options are sign-method="},
            {"--auth-token=jwt,sign-method=RS256,ttl=soon", "ttl must be a duration"},
            {"extra", "is not a valid flag"},
        };
        for (String[] each : wrong) {
            ConfigException error = loadError(Map.of(), each[0]);
            assertThat(error.exitCode()).as(each[0]).isEqualTo(1);
            assertThat(error).hasMessageContaining(each[1]);
        }
    }

    @Test
    void a_malformed_url_is_a_usage_error_with_its_reason() {
        String[][] wrong = {
            {"ftp://127.0.0.1:2380", "must be http, https"},
            {"http://127.0.0.1", "host:port"},
            {"http://127.0.0.1:1/path", "must not contain a path"},
        };
        for (String[] each : wrong) {
            ConfigException error = loadError(Map.of(), "--listen-peer-urls=" + each[0]);
            assertThat(error.exitCode()).as(each[0]).isEqualTo(2);
            assertThat(error).hasMessageContaining(each[1]);
        }
    }

    @Test
    void values_that_do_not_parse_are_usage_errors() {
        for (String arg : List.of(
                "--snapshot-count=many",
                "--pre-vote=perhaps",
                "--grpc-keepalive-timeout=5",
                "--log-level=loud",
                "--feature-gates=Magic=true")) {
            assertThat(loadError(Map.of(), arg).exitCode()).as(arg).isEqualTo(2);
        }
    }

    @Test
    void flags_of_old_releases_are_accepted_and_reported_if_they_ask_for_something() throws ConfigException {
        assertThat(TestConfig.load(Map.of(), "--enable-v2=False", "--proxy=off", "--debug=false", "--discovery=")
                        .warnings())
                .isEmpty();
        assertThat(TestConfig.load(Map.of("ETCD_ENABLE_V2", "true"), "--discovery-fallback=proxy")
                        .warnings())
                .containsExactly(
                        "--enable-v2 has no effect: There is no v2 API.",
                        "--discovery-fallback has no effect: There is no v2 proxy or v2 discovery.");
    }

    @Test
    void only_a_member_with_data_ignores_the_v2_proxy_and_discovery(@TempDir Path dataDir) throws Exception {
        String place = "--data-dir=" + dataDir;
        assertThat(loadError(Map.of(), place, "--proxy=on")).hasMessageContaining("no v2 proxy");
        assertThat(loadError(Map.of(), place, "--discovery=http://127.0.0.1:1"))
                .hasMessageContaining("no v2 discovery");

        Files.createDirectory(dataDir.resolve("member"));

        assertThat(TestConfig.load(Map.of(), place, "--proxy=on", "--discovery=http://127.0.0.1:1")
                        .warnings())
                .hasSize(2);
    }
}
