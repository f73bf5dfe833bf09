package dev.binnacle.inspect;

import dev.binnacle.cli.GoDuration;
import dev.binnacle.inspect.source.ClusterClient;
import dev.binnacle.inspect.source.InspectionException;
import dev.binnacle.tls.KeyPairFiles;
import dev.binnacle.tls.TlsFiles;
import dev.binnacle.tls.TlsProtocols;
import dev.binnacle.tls.TrustPolicy;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * How to connect to a cluster: the flags of {@code etcdctl}, and its variables for flags that are not given, such as
 * {@code ETCDCTL_ENDPOINTS}.
 */
public final class ConnectionOptions {
    @Option(names = "--endpoints", paramLabel = "<host:port,...>", description = "Members to ask, in this order.")
    private @Nullable String endpoints;

    @Option(
            names = "--cacert",
            paramLabel = "<file>",
            description = "Certificate authorities to trust for the member's certificate.")
    private @Nullable String cacert;

    @Option(names = "--cert", paramLabel = "<file>", description = "Certificate of the client.")
    private @Nullable String cert;

    @Option(names = "--key", paramLabel = "<file>", description = "Key of the client's certificate.")
    private @Nullable String key;

    @Option(names = "--user", paramLabel = "<name[:password]>", description = "User with the role root.")
    private @Nullable String user;

    @Option(names = "--password", paramLabel = "<password>", description = "Password of --user.")
    private @Nullable String password;

    @Option(names = "--auth-jwt-token", paramLabel = "<token>", description = "Token in place of --user.")
    private @Nullable String authJwtToken;

    @Option(
            names = "--insecure-transport",
            arity = "0..1",
            paramLabel = "<true|false>",
            fallbackValue = "true",
            description = "Connect without TLS to endpoints without https:// (default: true).")
    private @Nullable String insecureTransport;

    @Option(
            names = "--insecure-skip-tls-verify",
            arity = "0..1",
            paramLabel = "<true|false>",
            fallbackValue = "true",
            description = "Accept any certificate of the member.")
    private @Nullable String insecureSkipTlsVerify;

    @Option(
            names = "--dial-timeout",
            paramLabel = "<duration>",
            description = "Time limit for connecting (default: 2s).")
    private @Nullable String dialTimeout;

    /** @param environment the variables of the process */
    public ClusterClient client(Map<String, String> environment, @Nullable String chosenEndpoints) throws IOException {
        Settings settings = new Settings(environment);
        List<String> members = Arrays.stream((chosenEndpoints != null
                                ? chosenEndpoints
                                : settings.get(endpoints, "endpoints", "127.0.0.1:2379"))
                        .split(",", -1))
                .map(String::strip)
                .filter(member -> !member.isEmpty())
                .toList();
        String login = settings.get(user, "user", "");
        int colon = login.indexOf(':');
        String name = colon < 0 ? login : login.substring(0, colon);
        String secret = colon < 0 ? settings.get(password, "password", "") : login.substring(colon + 1);
        return new ClusterClient(
                members,
                tls(settings, members),
                name,
                name.isEmpty() || !secret.isEmpty() ? secret : askPassword(name),
                settings.get(authJwtToken, "auth-jwt-token", ""),
                milliseconds("--dial-timeout", settings.get(dialTimeout, "dial-timeout", "2s")));
    }

    private @Nullable TlsFiles tls(Settings settings, List<String> members) throws IOException {
        String authority = settings.get(cacert, "cacert", "");
        String certificate = settings.get(cert, "cert", "");
        String certificateKey = settings.get(key, "key", "");
        boolean trustsAll = settings.isSet(insecureSkipTlsVerify, "insecure-skip-tls-verify", "false");
        boolean isPlain = authority.isEmpty()
                && certificate.isEmpty()
                && !trustsAll
                && settings.isSet(insecureTransport, "insecure-transport", "true");
        if (isPlain && members.stream().noneMatch(member -> member.startsWith("https://"))) {
            return null;
        }
        if (certificate.isEmpty() != certificateKey.isEmpty()) {
            throw new InspectionException("--cert and --key belong together: give both or none");
        }
        KeyPairFiles pair =
                certificate.isEmpty() ? null : new KeyPairFiles(Path.of(certificate), Path.of(certificateKey));
        TrustPolicy trust = trustsAll
                ? TrustPolicy.ALL_SERVERS
                : authority.isEmpty() ? TrustPolicy.SYSTEM_AUTHORITIES : TrustPolicy.ofAuthorities(Path.of(authority));
        return new TlsFiles(null, pair, trust, TlsProtocols.DEFAULT);
    }

    @SuppressWarnings("SystemConsoleNull") // the check is wrong: without a terminal there is no console
    private static String askPassword(String name) throws IOException {
        Console console = System.console();
        char[] typed = console == null ? null : console.readPassword("Password of %s: ", name);
        if (typed == null) {
            throw new InspectionException("the password of " + name + " is missing: add --password");
        }
        return new String(typed);
    }

    /** Reads the value of a flag such as {@code --dial-timeout}. */
    public static long milliseconds(String flag, String duration) throws IOException {
        long ns = GoDuration.parseNs(duration)
                .filter(parsed -> parsed >= 0)
                .orElseThrow(() -> new InspectionException(
                        flag + " takes a duration such as 500ms or 1m30s, not '" + duration + "'"));
        return Math.max(1, ns / 1_000_000);
    }

    /** Flags, with variables for those that are not given. */
    private record Settings(Map<String, String> environment) {
        String get(@Nullable String flag, String name, String fallback) {
            String variable = "ETCDCTL_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
            String found = flag != null ? flag : environment.getOrDefault(variable, "");
            return found.isEmpty() ? fallback : found;
        }

        boolean isSet(@Nullable String flag, String name, String fallback) {
            return Boolean.parseBoolean(get(flag, name, fallback));
        }
    }
}
