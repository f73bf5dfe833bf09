package dev.binnacle.server;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemberConfig.UrlSettings;
import dev.binnacle.config.StartException;
import dev.binnacle.transport.PeerUrl;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that all ports of a member are free before it joins a cluster. They are opened after that, because their
 * handlers need the state of the member.
 */
final class PortCheck {
    private PortCheck() {}

    static void requireFree(MemberConfig config) throws StartException {
        UrlSettings urls = config.urls();
        List<URI> all = new ArrayList<>(urls.listenPeer());
        if (!config.clientPort().addresses().sharesPorts()) {
            all.addAll(urls.listenClient());
            all.addAll(urls.listenClientHttp());
            all.addAll(urls.listenMetrics());
        }
        Map<InetSocketAddress, URI> byAddress = new LinkedHashMap<>();
        all.stream()
                .filter(url -> PeerUrl.port(url) > 0)
                .filter(url -> url.getScheme().startsWith("http"))
                .forEach(url -> byAddress.put(new InetSocketAddress(PeerUrl.host(url), PeerUrl.port(url)), url));
        for (Map.Entry<InetSocketAddress, URI> each : byAddress.entrySet()) {
            try (ServerSocket socket = new ServerSocket()) {
                socket.bind(each.getKey());
            } catch (IOException e) {
                throw new StartException(
                        "cannot listen on " + each.getValue() + ": " + e.getMessage()
                                + "; stop the process that uses the address or choose another address",
                        e);
            }
        }
    }
}
