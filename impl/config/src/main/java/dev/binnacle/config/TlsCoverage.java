package dev.binnacle.config;

import dev.binnacle.config.MemberConfig.UrlSettings;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.tls.TrustPolicy;
import dev.binnacle.transport.PeerUrl;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses TLS settings that would not be in force on the URLs of a member. etcd ignores them, and serves everybody.
 * Commands that only need the data dir have no URLs, so this is a check of the start and not of the flags.
 */
public final class TlsCoverage {
    private static final Logger LOG = LoggerFactory.getLogger(TlsCoverage.class);

    private TlsCoverage() {}

    public static void checkClientPort(MemberConfig config) throws StartException {
        UrlSettings urls = config.urls();
        TlsSettings tls = config.clientTls();
        checkRules(tls, "", "client");
        checkDoors(tls, "", "listen-client-urls", urls.listenClient(), urls.listenClient());
        checkDoors(tls, "", "listen-client-http-urls", urls.listenClientHttp(), urls.listenClient());
        if (tls.isSelfSigned()
                && tls.trust().requiresClientCert()
                && tls.trust().trustedCaFile() == null) {
            throw new StartException("--client-cert-auth beside --auto-tls needs --trusted-ca-file, the authority of"
                    + " the clients; add it, or remove --client-cert-auth");
        }
        boolean isUsed = hasTls(Stream.of(urls.listenClient(), urls.listenClientHttp(), urls.listenMetrics()));
        List<URI> listened = Stream.concat(urls.listenClient().stream(), urls.listenClientHttp().stream())
                .toList();
        if (tls.isEnabled() && !isUsed && !isNeedless(tls, listened)) {
            throw unusedCertificate(tls, "", "listen-client-urls");
        }
    }

    public static void checkPeerPort(MemberConfig config) throws StartException {
        List<URI> listened = config.urls().listenPeer();
        TlsSettings tls = config.peerTls();
        checkRules(tls, "peer-", "peer");
        // A single member often gets the flags of both ports, and no peer URL because it needs none.
        boolean isUnused = listened.equals(
                List.of(URI.create(FlagTable.FLAGS.get("listen-peer-urls").defaultValue())));
        if (isUnused && tls.certFile() != null) {
            LOG.warn(
                    "the TLS flags for peers are not in force on the default URL {}, so every program of this machine"
                            + " can act as a member; give --listen-peer-urls with https",
                    listened.get(0));
            return;
        }
        checkDoors(tls, "peer-", "listen-peer-urls", listened, listened);
        if (tls.isSelfSigned() && tls.trust().needsClientCert()) {
            throw new StartException(demandOf(tls, "peer-") + " cannot be in force beside --peer-auto-tls, whose"
                    + " certificates no authority has signed; give --peer-cert-file and --peer-key-file, or remove it");
        }
        // The certificate also serves to call other members.
        boolean isUsed = hasTls(Stream.concat(
                Stream.of(listened, config.urls().initialAdvertisePeer()),
                config.cluster().initialMembers().values().stream()));
        if (tls.isEnabled() && !isUsed && !isNeedless(tls, listened)) {
            throw unusedCertificate(tls, "peer-", "listen-peer-urls");
        }
    }

    public static void checkDiscovery(MemberConfig config) throws StartException {
        if (config.cluster().discovery().orElse(null) instanceof DiscoverySettings.Registry registry) {
            DiscoverySettings.RegistryTls tls = registry.tls();
            boolean isAsked = !tls.isOff() || !(tls.caFile() + tls.certFile() + tls.keyFile()).isEmpty();
            if (isAsked && !registry.endpoints().stream().map(String::strip).allMatch(tls::isUsedFor)) {
                throw new StartException("the TLS flags of discovery are not in force on an endpoint with http; use"
                        + " https in --discovery-endpoints, or remove these flags");
            }
            if (tls.trustsAll() && !tls.caFile().isEmpty()) {
                throw new StartException(
                        "--discovery-cacert is not in force beside --discovery-insecure-skip-tls-verify; remove one");
            }
        }
    }

    /** A generated certificate only encrypts, which matters for what leaves the machine. */
    private static boolean isNeedless(TlsSettings tls, List<URI> listened) {
        return tls.isSelfSigned() && listened.stream().allMatch(TlsCoverage::isLocal);
    }

    /** Rules for certificates mean nothing on a port that asks for none. */
    private static void checkRules(TlsSettings tls, String prefix, String port) throws StartException {
        TrustPolicy trust = tls.trust();
        Optional<String> rule = Optional.ofNullable(trust.crlFile())
                .map(file -> "-crl-file")
                .or(() -> trust.allowedCommonNames().stream().findAny().map(name -> "-cert-allowed-cn"))
                .or(() -> trust.allowedHostnames().stream().findAny().map(name -> "-cert-allowed-hostname"));
        if (rule.isPresent() && !trust.needsClientCert()) {
            throw new StartException("--" + port + rule.get() + " is not in force, because the port asks for no"
                    + " certificate; add --" + prefix + "trusted-ca-file, or remove that flag");
        }
    }

    /**
     * A port that demands certificates has no URL without TLS. The exception is a URL of its own for the programs of
     * this machine, which many guides add to the secure ones.
     */
    private static void checkDoors(TlsSettings tls, String prefix, String flag, List<URI> urls, List<URI> ofPort)
            throws StartException {
        List<URI> secure = ofPort.stream().filter(TlsCoverage::isTls).toList();
        for (URI url : tls.trust().needsClientCert() ? urls : List.<URI>of()) {
            boolean isSideDoor = isLocal(url)
                    && !secure.isEmpty()
                    && secure.stream().noneMatch(other -> addressOf(other).equals(addressOf(url)));
            if (!isTls(url) && !isSideDoor) {
                throw new StartException(demandOf(tls, prefix) + " is not in force on " + url + ", which has no TLS;"
                        + " use https in --" + flag + ", or remove the demand for certificates");
            }
        }
    }

    private static String demandOf(TlsSettings tls, String prefix) {
        return "--" + prefix + (tls.trust().requiresClientCert() ? "client-cert-auth" : "trusted-ca-file");
    }

    private static StartException unusedCertificate(TlsSettings tls, String prefix, String flag) {
        return new StartException("--" + prefix + (tls.isSelfSigned() ? "auto-tls" : "cert-file")
                + " is not in force, because no URL has TLS; use https in --" + flag + ", or remove that flag");
    }

    private static boolean hasTls(Stream<List<URI>> urls) {
        return urls.flatMap(List::stream).anyMatch(TlsCoverage::isTls);
    }

    private static boolean isTls(URI url) {
        return "https".equals(url.getScheme()) || "unixs".equals(url.getScheme());
    }

    private static String addressOf(URI url) {
        return url.getRawSchemeSpecificPart();
    }

    private static boolean isLocal(URI url) {
        if (FlagValues.isUnixSocket(url) || PeerUrl.host(url).equals("localhost")) {
            return true;
        }
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(PeerUrl.host(url));
        return address != null && address.isLoopbackAddress();
    }
}
