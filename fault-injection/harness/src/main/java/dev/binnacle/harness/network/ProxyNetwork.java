package dev.binnacle.harness.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Impairs the connections that members and clients make through its proxies, which needs no privileges. */
public final class ProxyNetwork implements MemberNetwork, ClientNetwork, AutoCloseable {
    private final Map<Link, LinkImpairment> impairments = new ConcurrentHashMap<>();
    private final Map<String, LinkImpairment> clientImpairments = new ConcurrentHashMap<>(); // by member
    private final List<TcpProxy> proxies = new CopyOnWriteArrayList<>();
    private final Random seeds;

    public ProxyNetwork(long seed) {
        this.seeds = new Random(seed);
    }

    /** Starts a proxy in front of a local port of a member, and returns the port of the proxy. */
    public int addProxy(String member, int port, TcpProxy.Callers callers) throws IOException {
        return add(member, new InetSocketAddress(InetAddress.getLoopbackAddress(), port), callers, false);
    }

    /** Like {@link #addProxy}, but the proxy behaves as the member's own socket does. */
    public int addMirror(String member, InetSocketAddress target, TcpProxy.Callers callers) throws IOException {
        return add(member, target, callers, true);
    }

    private int add(String member, InetSocketAddress target, TcpProxy.Callers callers, boolean mirrors)
            throws IOException {
        TcpProxy proxy =
                new TcpProxy(member, target, callers, this::impairmentOf, new Random(seeds.nextLong()), mirrors);
        proxies.add(proxy);
        return proxy.port();
    }

    private @Nullable LinkImpairment impairmentOf(Link link) {
        if (link.from().equals(CLIENTS)) {
            LinkImpairment impairment = clientImpairments.get(link.to());
            return impairment instanceof LinkImpairment.LoseAnswers ? null : impairment;
        }
        return link.to().equals(CLIENTS) ? clientImpairments.get(link.from()) : impairments.get(link);
    }

    /** Without this call, a mirror notices a closed port only at its next connection, and an open one a moment late. */
    public void refreshMirrors() throws IOException {
        if (!proxies.isEmpty()) {
            Set<Integer> listening =
                    SocketTable.listeningPorts(ProcessHandle.current().pid(), "tcp");
            for (TcpProxy proxy : proxies) {
                proxy.follow(listening);
            }
        }
    }

    @Override
    public void setClientImpairments(Map<String, LinkImpairment> newImpairments) {
        clientImpairments.keySet().retainAll(newImpairments.keySet());
        clientImpairments.putAll(newImpairments);
    }

    @Override
    public long countImpairedClientPackets(String member) {
        return countImpairedPackets(Set.of(new Link(CLIENTS, member), new Link(member, CLIENTS)));
    }

    @Override
    public long countRequests(String member) {
        return proxies.stream()
                .mapToLong(proxy -> proxy.countRequestsTo(member))
                .sum();
    }

    /** Whether a connection from this port may be one of a proxy. */
    public boolean hasCalledFrom(int port) {
        return proxies.stream().anyMatch(proxy -> proxy.hasCalledFrom(port));
    }

    /** What a proxy reads at once counts as a packet, and so does the opening of a connection. */
    @Override
    public long countImpairedPackets(Set<Link> links) {
        return proxies.stream()
                .flatMapToLong(proxy -> links.stream().mapToLong(proxy::countImpairedPackets))
                .sum();
    }

    /** The proxies read the impairment of a link for every chunk. */
    @Override
    public void setImpairments(Map<Link, LinkImpairment> newImpairments) {
        impairments.keySet().retainAll(newImpairments.keySet());
        impairments.putAll(newImpairments);
    }

    @Override
    public Optional<String> verify(Map<Link, LinkImpairment> newImpairments) {
        return impairments.equals(newImpairments) ? Optional.empty() : Optional.of("the proxies apply " + impairments);
    }

    @Override
    public void setLinkUp(String member, boolean isUp) throws IOException {
        throw new IOException("members share the machine's network");
    }

    @Override
    public Optional<String> verifyLinkUp(String member, boolean isUp) {
        return Optional.of("members share the machine's network");
    }

    @Override
    public void close() throws IOException {
        for (TcpProxy proxy : proxies) {
            proxy.close();
        }
    }
}
