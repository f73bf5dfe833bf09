package dev.binnacle.server;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemberConfig.UrlSettings;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.transport.PeerUrl;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Checks that all ports of a member are free before it joins a cluster. They are opened after that, because their
 * handlers need the state of the member.
 */
final class PortCheck {
    private PortCheck() {}

    /** @param isAboutToBeFree whether a port that is in use counts as free */
    static void requireFree(MemberConfig config, IntPredicate isAboutToBeFree) throws StartException {
        UrlSettings urls = config.urls();
        boolean sharesPorts = config.clientPort().addresses().sharesPorts();
        Map<InetSocketAddress, URI> taken = new LinkedHashMap<>();
        for (Map.Entry<InetSocketAddress, URI> each : addressesOf(urls.listenPeer())) {
            requireFree(each.getKey(), each.getValue(), isAboutToBeFree);
            requireDistinct(each.getKey(), each.getValue(), taken);
            taken.put(each.getKey(), each.getValue());
        }
        for (List<URI> ofFlag : List.of(urls.listenClient(), urls.listenClientHttp(), urls.listenMetrics())) {
            for (Map.Entry<InetSocketAddress, URI> each : addressesOf(ofFlag)) {
                requireFree(each.getKey(), each.getValue(), sharesPorts ? port -> true : isAboutToBeFree);
                requireDistinct(each.getKey(), each.getValue(), taken);
                if (!sharesPorts) {
                    taken.put(each.getKey(), each.getValue());
                }
            }
        }
    }

    /** An http and an https URL of one flag may have the same address. */
    private static Set<Map.Entry<InetSocketAddress, URI>> addressesOf(List<URI> urls) {
        Map<InetSocketAddress, URI> byAddress = new LinkedHashMap<>();
        urls.stream()
                .filter(url -> PeerUrl.port(url) > 0)
                .filter(url -> url.getScheme().startsWith("http"))
                .forEach(url -> byAddress.put(new InetSocketAddress(PeerUrl.host(url), PeerUrl.port(url)), url));
        return byAddress.entrySet();
    }

    private static void requireFree(InetSocketAddress address, URI url, IntPredicate isAboutToBeFree)
            throws StartException {
        try (Socket socket = new Socket()) {
            bindWithoutListening(socket, address);
        } catch (IOException e) {
            boolean isInUse = String.valueOf(e.getMessage()).contains("in use");
            if (!isInUse || !isAboutToBeFree.test(address.getPort())) {
                throw new StartException(
                        "cannot listen on " + url + ": " + e.getMessage()
                                + "; stop the process that uses the address or choose another address",
                        e);
            }
        }
    }

    /**
     * Fails if a server could not listen on the address. Linux lets sockets with {@code SO_REUSEADDR} share an address
     * until one of them listens, so this hinders neither a member that starts meanwhile nor another dry run.
     */
    static void bindWithoutListening(Socket socket, InetSocketAddress address) throws IOException {
        socket.setReuseAddress(true);
        socket.bind(address);
    }

    private static void requireDistinct(InetSocketAddress address, URI url, Map<InetSocketAddress, URI> taken)
            throws StartException {
        for (Map.Entry<InetSocketAddress, URI> other : taken.entrySet()) {
            InetSocketAddress used = other.getKey();
            if (used.getPort() == address.getPort()
                    && (used.equals(address)
                            || used.getAddress().isAnyLocalAddress()
                            || address.getAddress().isAnyLocalAddress())) {
                throw new StartException("cannot listen on " + url + ": Address already in use by this member, for "
                        + other.getValue() + "; choose another port");
            }
        }
    }
}
