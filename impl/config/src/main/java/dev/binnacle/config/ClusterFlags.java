package dev.binnacle.config;

import static dev.binnacle.config.ConfigException.invalid;

import dev.binnacle.config.DiscoverySettings.RegistryTls;
import dev.binnacle.config.DiscoverySettings.Timeouts;
import dev.binnacle.config.MemberConfig.InitialClusterSettings;
import dev.binnacle.config.MemberConfig.UrlSettings;
import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.transport.PeerUrl;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The URLs of a member and of the initial members of its cluster. */
final class ClusterFlags {
    private static final String ANY_ADDRESS = "0.0.0.0";
    private static final Pattern IPV4_ADDRESS = Pattern.compile("(\\d{1,3}\\.){3}\\d{1,3}");

    private final FlagValues values;
    private final Supplier<Optional<String>> defaultHost;

    /** @param defaultHost address to advertise if the member listens on all addresses and advertises no URL */
    ClusterFlags(FlagValues values, Supplier<Optional<String>> defaultHost) {
        this.values = values;
        this.defaultHost = defaultHost;
    }

    UrlSettings urls() throws ConfigException {
        boolean isAdvertiseMissing = values.isSet("listen-client-urls") && !values.isSet("advertise-client-urls");
        if (isAdvertiseMissing && !values.areFromFile()) {
            throw invalid("--advertise-client-urls is required when --listen-client-urls is set explicitly");
        }
        List<URI> listenPeer = listenUrls("listen-peer-urls");
        List<URI> listenClient = listenUrls("listen-client-urls");
        return new UrlSettings(
                listenPeer,
                listenClient,
                listenUrls("listen-client-http-urls"),
                listenUrls("listen-metrics-urls"),
                advertisedPeerUrls(listenPeer),
                advertised("advertise-client-urls", listenClient));
    }

    private List<URI> listenUrls(String name) throws ConfigException {
        List<URI> urls = values.urls(name);
        for (URI url : urls) {
            String host = FlagValues.isUnixSocket(url) ? "localhost" : PeerUrl.host(url);
            if (!isAddress(host) && !host.equals("localhost")) {
                throw invalid("--" + name + " must be set with an IP: expected IP in URL for binding (" + url + ")");
            }
        }
        return urls;
    }

    /** Netty's checks would write to the log before it is set up. Only IPv6 addresses have colons. */
    private static boolean isAddress(String host) {
        return host.contains(":") || IPV4_ADDRESS.matcher(host).matches();
    }

    /** As in etcd, a member that joins a cluster has the URLs with which it was added. */
    private List<URI> advertisedPeerUrls(List<URI> listenPeer) throws ConfigException {
        List<URI> added = initialMembers().getOrDefault(values.text("name"), List.of());
        return state() != ClusterState.NEW && !values.isSet("initial-advertise-peer-urls") && !added.isEmpty()
                ? added
                : advertised("initial-advertise-peer-urls", listenPeer);
    }

    private List<URI> advertised(String name, List<URI> listenUrls) throws ConfigException {
        List<URI> urls = values.urls(name);
        for (URI url : urls) {
            if (!FlagValues.isUnixSocket(url) && PeerUrl.host(url).isEmpty()) {
                throw invalid("--" + name + " must be \"host:port\": unexpected empty host (" + url + ")");
            }
        }
        URI listened = listenUrls.get(0);
        boolean isDefault = !values.isSet(name) && urls.size() == 1;
        if (isDefault
                && !FlagValues.isUnixSocket(listened)
                && PeerUrl.host(listened).equals(ANY_ADDRESS)) {
            return defaultHost
                    .get()
                    .map(host ->
                            List.of(URI.create(urls.get(0).getScheme() + "://" + host + ":" + PeerUrl.port(listened))))
                    .orElse(urls);
        }
        return urls;
    }

    InitialClusterSettings cluster(UrlSettings urls) throws ConfigException {
        Optional<DiscoverySettings> discovery = discovery();
        if (discovery.isPresent() && values.isSet("initial-cluster")) {
            throw invalid("multiple discovery or bootstrap flags are set. Choose one of \"initial-cluster\","
                    + " \"discovery-endpoints\" or \"discovery-srv\"");
        }
        if (discovery.isPresent() && state() == ClusterState.AUTO) {
            throw invalid(
                    "--initial-cluster-state auto needs --initial-cluster: discovery may miss a member that has data");
        }
        Map<String, List<URI>> initial = initialMembers();
        return new InitialClusterSettings(
                values.text("name"),
                initial.isEmpty() ? Map.of(values.text("name"), urls.initialAdvertisePeer()) : initial,
                state(),
                restore(),
                values.text("initial-cluster-token"),
                values.bool("strict-reconfig-check"),
                values.intFrom(0, "max-learners"),
                discovery);
    }

    private ClusterState state() throws ConfigException {
        return ClusterState.valueOf(values.choice("initial-cluster-state").toUpperCase(Locale.ROOT));
    }

    /** Whether the value fits the other flags matters only when a restore is due, so the member checks that. */
    private Optional<RestoreSource> restore() throws ConfigException {
        String text = values.text("initial-restore").strip();
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(RestoreSource.parse(text, values.text("backup-key-file")));
    }

    /** Empty if {@code --initial-cluster} is not given. */
    private Map<String, List<URI>> initialMembers() throws ConfigException {
        values.rejectLogins("initial-cluster");
        Map<String, List<URI>> initial = new HashMap<>();
        for (String each : values.list("initial-cluster")) {
            if (each.isBlank()) {
                continue; // a comma at the end, as templates write it
            }
            int equals = each.indexOf('=');
            if (equals < 1) {
                throw invalid("--initial-cluster: \"" + each + "\" is not of the form name=URL");
            }
            initial.computeIfAbsent(each.substring(0, equals).strip(), name -> new ArrayList<>())
                    .add(FlagValues.url(ConfigException.INVALID, "initial-cluster", each.substring(equals + 1)));
        }
        return initial;
    }

    private Optional<DiscoverySettings> discovery() throws ConfigException {
        String domain = values.text("discovery-srv");
        values.rejectLogins("discovery-endpoints");
        List<String> endpoints = values.list("discovery-endpoints");
        String token = values.text("discovery-token");
        if (token.isEmpty() != endpoints.isEmpty()) {
            throw invalid("both --discovery-token and --discovery-endpoints must be set");
        }
        if (endpoints.stream().anyMatch(String::isBlank)) {
            throw invalid("--discovery-endpoints must not contain empty endpoints");
        }
        if (!domain.isEmpty() && !endpoints.isEmpty()) {
            throw invalid("--discovery-srv and --discovery-endpoints exclude each other; give one of them");
        }
        if (!domain.isEmpty()) {
            return Optional.of(new DiscoverySettings.Dns(domain, values.text("discovery-srv-name")));
        }
        return endpoints.isEmpty() ? Optional.empty() : Optional.of(registry(token, endpoints));
    }

    private DiscoverySettings registry(String token, List<String> endpoints) throws ConfigException {
        String[] user = values.text("discovery-user").split(":", 2);
        String password = user.length == 2 ? user[1] : values.text("discovery-password");
        return new DiscoverySettings.Registry(
                token,
                endpoints,
                new Timeouts(
                        values.durationMs("discovery-dial-timeout"),
                        values.durationMs("discovery-request-timeout"),
                        values.durationMs("discovery-keepalive-time"),
                        values.durationMs("discovery-keepalive-timeout")),
                new RegistryTls(
                        values.bool("discovery-insecure-transport"),
                        values.bool("discovery-insecure-skip-tls-verify"),
                        values.text("discovery-cert"),
                        values.text("discovery-key"),
                        values.text("discovery-cacert")),
                user[0],
                password);
    }
}
