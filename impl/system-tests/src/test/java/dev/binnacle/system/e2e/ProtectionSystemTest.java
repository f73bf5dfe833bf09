package dev.binnacle.system.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.local.FreePort;
import dev.binnacle.testing.server.EmbeddedLauncher;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import io.grpc.StatusException;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A protection that the operator has named is in force, or the member does not start. */
@Tag("full")
class ProtectionSystemTest {
    private static final int TIMEOUT_MS = 30_000;

    /**
     * The scheme of the port, the settings, a caller who gets in, and one who does not. A caller is "plain", or TLS
     * with a certificate, version or suite. {@code PORT-} is "client-" or "peer-", and {@code P-} is nothing or
     * "peer-".
     */
    private static final String IN_FORCE_ON_BOTH_PORTS = """
            https | KEYS                                                  | anonymous | plain
            https | P-auto-tls                                            | anonymous | plain
            https | KEYS P-trusted-ca-file=@ca.crt                        | ann       | anonymous
            https | KEYS P-trusted-ca-file=@ca.crt P-client-cert-auth     | ann       | stranger
            https | KEYS P-trusted-ca-file=@ca.crt PORT-crl-file=@bob.crl | ann       | bob
            https | KEYS P-trusted-ca-file=@ca.crt PORT-cert-allowed-cn=ann | ann     | bob
            https | KEYS P-trusted-ca-file=@ca.crt PORT-cert-allowed-hostname=ann.test | ann | bob
            https | KEYS tls-min-version=TLS1.3                           | anonymous | TLSv1.2
            https | KEYS cipher-suites=TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384 | TLSv1.2 | TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
            """;

    private static final String IN_FORCE_FOR_CLIENTS = """
            https | auto-tls trusted-ca-file=@ca.crt client-cert-auth        | ann   | anonymous
            https | auto-tls trusted-ca-file=@ca.crt client-crl-file=@bob.crl | ann  | bob
            http  | root-password=secret                                     | root  | plain
            http  | root-password-file=@password                             | root  | plain
            http  | root-password=secret auth-token=jwt,sign-method=HS256,priv-key=@ann.key | root | plain
            http  | host-whitelist=member.test                               | plain | foreign-host
            """;

    /** The scheme of the port, the settings, and the message. */
    private static final String REFUSED_ON_BOTH_PORTS = """
            http  | P-client-cert-auth                       | --P-client-cert-auth is not in force on http://
            both  | KEYS P-trusted-ca-file=@ca.crt P-client-cert-auth       | --P-client-cert-auth is not in force on http://
            both  | KEYS P-trusted-ca-file=@ca.crt PORT-crl-file=@bob.crl   | --PORT-crl-file is not in force on http://
            both  | KEYS P-trusted-ca-file=@ca.crt PORT-cert-allowed-cn=ann | --PORT-cert-allowed-cn is not in force on http://
            https | KEYS P-trusted-ca-file=@ca.crt PORT-crl-file=@empty     | holds no certificate revocation list: it is empty
            https | KEYS PORT-crl-file=@bob.crl              | --PORT-crl-file is not in force
            https | KEYS PORT-cert-allowed-cn=ann            | --PORT-cert-allowed-cn is not in force
            https | P-auto-tls PORT-cert-allowed-hostname=a  | --PORT-cert-allowed-hostname is not in force
            https | P-auto-tls P-client-cert-auth            | beside --P-auto-tls
            https | KEYS P-trusted-ca-file=@missing          | missing does not exist
            """;

    private static final String REFUSED_FOR_CLIENTS = """
            https | KEYS client-cert-auth listen-client-http-urls=http://0.0.0.0:0 | is not in force on http://0.0.0.0
            http  | DISCOVERY discovery-insecure-transport=false | is not in force on an endpoint with http
            http  | backup-url=@backup backup-key-file=@missing | there is no key file
            """;

    private static final String REFUSED_FOR_PEERS = """
            https | peer-auto-tls peer-trusted-ca-file=@ca.crt peer-cert-allowed-cn=ann | cannot be in force beside --peer-auto-tls
            """;

    /** Files alone demand nothing. The scheme of the port, the settings, and a caller who gets in, as on etcd. */
    private static final String STARTED_ON_BOTH_PORTS = """
            http  | KEYS                           | plain
            http  | P-auto-tls                     | plain
            http  | P-trusted-ca-file=@ca.crt      | plain
            http  | KEYS P-trusted-ca-file=@ca.crt | plain
            both  | KEYS P-trusted-ca-file=@ca.crt | ann
            """;

    private static @Nullable Authority authority;

    @TempDir
    Path directory = Path.of("set by JUnit");

    private final Map<String, String> plainSettings = new LinkedHashMap<>();
    private int port;

    /** Where the protections come from. */
    enum Source {
        FLAG,
        VARIABLE,
        FILE,
        FLAG_BESIDE_FILE,
        VARIABLE_BESIDE_FILE
    }

    @BeforeAll
    static void createFiles(@TempDir Path shared) throws Exception {
        authority = Authority.create(shared, "ca");
        authority.issue("member", "ann", "bob");
        authority.writeRevocationList(shared.resolve("bob.crl"), "bob");
        Authority.create(shared, "other-ca").issue("stranger");
        Files.createFile(shared.resolve("empty"));
        Files.writeString(shared.resolve("password"), "secret\n");
    }

    private static Authority authority() {
        return Objects.requireNonNull(authority);
    }

    private static Stream<Arguments> rows(String side, String table) {
        return table.lines()
                .map(line -> line.replace("KEYS", "P-cert-file=@member.crt P-key-file=@member.key")
                        .replace("DISCOVERY", "discovery-token=t discovery-endpoints=http://127.0.0.1:1")
                        .replace("PORT-", side + "-")
                        .replace("P-", side.equals("peer") ? "peer-" : "")
                        .split(" *\\| *", -1))
                .map(cells -> Arguments.of(
                        Stream.concat(Stream.of(side), Arrays.stream(cells)).toArray()));
    }

    static Stream<Arguments> inForce() {
        return Stream.concat(
                rows("client", IN_FORCE_ON_BOTH_PORTS + IN_FORCE_FOR_CLIENTS), rows("peer", IN_FORCE_ON_BOTH_PORTS));
    }

    static Stream<Arguments> refused() {
        return Stream.concat(
                rows("client", REFUSED_ON_BOTH_PORTS + REFUSED_FOR_CLIENTS),
                rows("peer", REFUSED_ON_BOTH_PORTS + REFUSED_FOR_PEERS));
    }

    static Stream<Arguments> started() {
        return Stream.concat(
                rows("client", STARTED_ON_BOTH_PORTS + "http | cert-file=@missing | plain"),
                rows("peer", STARTED_ON_BOTH_PORTS + "https | peer-auto-tls peer-trusted-ca-file=@ca.crt | anonymous"));
    }

    @ParameterizedTest
    @MethodSource("started")
    void files_that_are_not_in_force_cause_only_a_warning(String side, String scheme, String settings, String welcome)
            throws Exception {
        try (RunningServer member = launch(side, scheme, settings)) {
            member.awaitReady();

            assertThat(getsIn(side, welcome)).as(welcome).isTrue();
            assertThat(member.log()).contains("not in force");
        }
    }

    @ParameterizedTest
    @MethodSource("inForce")
    void the_forbidden_access_fails(String side, String scheme, String settings, String welcome, String forbidden)
            throws Exception {
        try (RunningServer member = launch(side, scheme, settings)) {
            member.awaitReady();

            assertThat(getsIn(side, welcome)).as(welcome).isTrue();
            assertThat(getsIn(side, forbidden)).as(forbidden).isFalse();
        }
    }

    @ParameterizedTest
    @MethodSource("refused")
    void the_member_does_not_start(String side, String scheme, String settings, String message) throws Exception {
        try (RunningServer member = launch(side, scheme, settings)) {
            assertThat(member.awaitExit()).isOne();
            assertThat(member.log()).contains(message);
        }
    }

    @Test
    void the_programs_of_the_machine_may_have_a_url_of_their_own_without_tls() throws Exception {
        int local = FreePort.next();
        String settings = "cert-file=@member.crt key-file=@member.key trusted-ca-file=@ca.crt"
                + " listen-client-http-urls=http://127.0.0.1:" + local;
        try (RunningServer member = launch("client", "https", settings)) {
            member.awaitReady();
            port = local;

            assertThat(getsIn("client", "plain")).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "peer"})
    void a_connection_ends_when_its_certificate_is_revoked_or_its_authority_removed(String side) throws Exception {
        Path list = directory.resolve("crl");
        Path authorities = directory.resolve("authorities");
        String own = Files.readString(authority().directory().resolve("ca.crt"));
        Files.writeString(
                authorities, own + Files.readString(authority().directory().resolve("other-ca.crt")));
        authority().writeRevocationList(list, "nobody");
        String settings = "P-cert-file=@member.crt P-key-file=@member.key P-trusted-ca-file="
                        .replace("P-", side.equals("peer") ? "peer-" : "")
                + authorities + " " + side + "-crl-file=" + list;
        try (RunningServer member = launch(side, "https", settings).awaitReady();
                SSLSocket ann = connect("ann");
                SSLSocket bob = connect("bob");
                SSLSocket stranger = connect("stranger")) {
            authority().writeRevocationList(list, "bob");
            Files.writeString(authorities, own);

            assertThat(bob.getInputStream().read()).isNegative();
            assertThat(stranger.getInputStream().read()).isNegative();
            Poll.until("the reasons in the log", () -> member.log().split("no longer trusted", -1).length == 3);
            assertThat(isAnswered(ann, side, "member.test")).isTrue();
        }
    }

    @Test
    void a_watch_ends_when_its_certificate_is_revoked() throws Exception {
        Path list = directory.resolve("crl");
        authority().writeRevocationList(list, "nobody");
        String settings = "cert-file=@member.crt key-file=@member.key trusted-ca-file=@ca.crt client-crl-file=" + list;
        try (RunningServer member = launch("client", "https", settings).awaitReady();
                EtcdClient bob = new EtcdClient(
                        port,
                        GrpcSslContexts.configure(authority().clientOf("bob"), SslProvider.JDK)
                                .build())) {
            var watch = WatchGrpc.newBlockingV2Stub(bob.channel()).watch();
            watch.write(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")))
                    .build());
            assertThat(watch.read().getCreated()).isTrue();

            authority().writeRevocationList(list, "bob");

            assertThatThrownBy(() -> watch.read(TIMEOUT_MS, TimeUnit.MILLISECONDS))
                    .isInstanceOf(StatusException.class);
            assertThat(member.log()).contains("is revoked");
        }
    }

    private SSLSocket connect(String name) throws IOException {
        SSLSocket socket = authority().connect(port, name);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.startHandshake();
        return socket;
    }

    /** Every source gives the same configuration, so one member stands for all of them. */
    private RunningServer launch(String side, String scheme, String settings) throws IOException, ConfigException {
        port = FreePort.next();
        String url = (scheme.equals("http") ? "http" : "https") + "://127.0.0.1:" + port;
        String other = "http://127.0.0.1:" + FreePort.next();
        plainSettings.putAll(Map.of(
                "data-dir",
                directory + "/data",
                "heartbeat-interval",
                "10",
                "election-timeout",
                "100",
                "bcrypt-cost",
                "4"));
        for (String flag : new String[] {
            "listen-client-urls", "advertise-client-urls", "listen-peer-urls", "initial-advertise-peer-urls"
        }) {
            plainSettings.put(flag, flag.contains(side) ? url : other);
        }
        if (scheme.equals("both")) {
            plainSettings.put("listen-" + side + "-urls", url + ",http://0.0.0.0:0");
        }
        Map<String, String> protections = new LinkedHashMap<>();
        for (String setting :
                settings.replace("@", authority().directory() + "/").split(" ", -1)) {
            String[] parts = setting.split("=", 2);
            boolean isPlain = parts[0].matches("listen-.*|backup-url|discovery-(token|endpoints)");
            (isPlain ? plainSettings : protections).put(parts[0], parts.length == 1 ? "true" : parts[1]);
        }
        MemberConfig config = load(Source.FLAG, protections);
        for (Source source : Source.values()) {
            assertThat(protectionsOf(load(source, protections)))
                    .as(source.name())
                    .isEqualTo(protectionsOf(config));
        }
        return new EmbeddedLauncher().launch(config);
    }

    private static List<Object> protectionsOf(MemberConfig config) {
        return List.of(
                config.urls(),
                config.clientTls(),
                config.peerTls(),
                config.auth(),
                config.clientPort(),
                config.backup(),
                config.cluster());
    }

    private MemberConfig load(Source source, Map<String, String> protections) throws IOException, ConfigException {
        Map<String, String> flags = new HashMap<>();
        Map<String, String> variables = new HashMap<>();
        Map<String, String> inFile = new LinkedHashMap<>(plainSettings);
        switch (source) {
            case FLAG, FLAG_BESIDE_FILE -> flags.putAll(protections);
            case VARIABLE, VARIABLE_BESIDE_FILE ->
                protections.forEach((name, value) ->
                        variables.put("ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_'), value));
            case FILE -> inFile.putAll(protections);
        }
        if (source == Source.FLAG || source == Source.VARIABLE) {
            flags.putAll(plainSettings);
        } else {
            StringBuilder yaml = new StringBuilder();
            inFile.forEach((name, value) -> yaml.append(name + ": " + value + "\n"));
            flags.put(
                    "config-file",
                    Files.writeString(directory.resolve("member.yaml"), yaml).toString());
        }
        return ConfigLoader.load(flags, variables).config();
    }

    private boolean getsIn(String side, String caller) throws IOException {
        if (caller.equals("root")) {
            try (EtcdClient client = new EtcdClient(port)) {
                return client.login("root", "secret").put("a", "1") > 0;
            }
        }
        try (Socket socket = socketOf(caller)) {
            socket.setSoTimeout(TIMEOUT_MS);
            return isAnswered(socket, side, caller.equals("foreign-host") ? "other.test" : "member.test");
        }
    }

    private Socket socketOf(String caller) throws IOException {
        if (caller.equals("plain") || caller.equals("foreign-host")) {
            return new Socket(InetAddress.getLoopbackAddress(), port);
        }
        SSLSocket socket = authority().connect(port, caller.matches("anonymous|TLS.*") ? "" : caller);
        if (caller.startsWith("TLS")) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
        }
        if (caller.startsWith("TLS_")) {
            socket.setEnabledCipherSuites(new String[] {caller});
        }
        return socket;
    }

    /** Reads a key on the client port, or the members on the peer port. */
    static boolean isAnswered(Socket socket, String side, String host) throws IOException {
        String request = side.equals("peer")
                ? "GET /members HTTP/1.1\r\nHost: " + host + "\r\n\r\n"
                : "POST /v3/kv/range HTTP/1.1\r\nHost: " + host + "\r\nContent-Length: 14\r\n\r\n{\"key\":\"YQ==\"}";
        String success = "HTTP/1.1 200";
        try {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readNBytes(success.length()), UTF_8).equals(success);
        } catch (SocketException | SSLException e) {
            return false;
        }
    }
}
