package dev.binnacle.backup.location;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}, also in lower case, which has precedence. */
final class ProxyVariables {
    private final Map<String, Server> byScheme = new HashMap<>();
    private final List<String> exceptions;

    private record Server(String host, int port, @Nullable Authenticator login) {}

    ProxyVariables(AwsSettings settings) throws IOException {
        for (String scheme : List.of("http", "https")) {
            String name = scheme.toUpperCase(Locale.ROOT) + "_PROXY";
            String url = settings.variable(name.toLowerCase(Locale.ROOT), name).orElse("");
            if (!url.isEmpty()) {
                byScheme.put(scheme, serverOf(name, url));
            }
        }
        exceptions = Arrays.stream(settings.variable("no_proxy", "NO_PROXY")
                        .orElse("")
                        .toLowerCase(Locale.ROOT)
                        .split("[,\\s]+"))
                .map(entry -> entry.replaceFirst("^\\*?\\.", ""))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    /** The URL may have a password, so no message quotes it. */
    private static Server serverOf(String variable, String url) throws IOException {
        try {
            URI uri = new URI(url.contains("://") ? url : "http://" + url);
            if (uri.getHost() == null || !uri.getScheme().equalsIgnoreCase("http")) {
                throw new URISyntaxException(variable, "no host of HTTP");
            }
            String user = uri.getRawUserInfo();
            return new Server(uri.getHost(), uri.getPort() < 0 ? 80 : uri.getPort(), user == null ? null : login(user));
        } catch (URISyntaxException e) {
            throw new IOException(variable + " must have the form http://[USER:PASSWORD@]HOST:PORT");
        }
    }

    private static Authenticator login(String userInfo) {
        // Without this, the JDK sends no password to a proxy for HTTPS.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
        String[] words = (userInfo.replace("+", "%2B") + (userInfo.contains(":") ? "" : ":")).split(":", 2);
        return new Authenticator() {
            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                return getRequestorType() != RequestorType.PROXY
                        ? null
                        : new PasswordAuthentication(
                                URLDecoder.decode(words[0], UTF_8),
                                URLDecoder.decode(words[1], UTF_8).toCharArray());
            }
        };
    }

    /** Without a variable for it, the system properties of the JDK apply. */
    HttpURLConnection open(URI uri) throws IOException {
        Server server = byScheme.get(uri.getScheme());
        if (server == null || isException(uri)) {
            return (HttpURLConnection) uri.toURL().openConnection();
        }
        Proxy proxy = new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(server.host, server.port));
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(proxy);
        if (server.login != null) {
            connection.setAuthenticator(server.login);
        }
        return connection;
    }

    /** An entry is a host or a domain, with or without a port. */
    private boolean isException(URI uri) {
        String host = "." + String.valueOf(uri.getHost()).toLowerCase(Locale.ROOT);
        return exceptions.stream()
                .anyMatch(entry -> entry.equals("*")
                        || host.endsWith("." + entry)
                        || (host + ":" + uri.getPort()).endsWith("." + entry));
    }
}
