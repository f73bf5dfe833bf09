package dev.binnacle.harness.network;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Impairs the connections that members make through its proxies, which needs no privileges. */
public final class ProxyNetwork implements MemberNetwork, AutoCloseable {
    private final Map<Link, LinkImpairment> impairments = new ConcurrentHashMap<>();
    private final Set<Link> usedLinks = ConcurrentHashMap.newKeySet();
    private final List<TcpProxy> proxies = new ArrayList<>(); // guarded by this
    private final Random seeds;

    public ProxyNetwork(long seed) {
        this.seeds = new Random(seed);
    }

    /** Starts a proxy in front of a local port of a member, and returns the port of the proxy. */
    public synchronized int addProxy(String member, int port, TcpProxy.Callers callers) throws IOException {
        TcpProxy.Callers noting = socket -> {
            Optional<String> caller = callers.memberOf(socket);
            caller.ifPresent(from -> usedLinks.addAll(List.of(new Link(from, member), new Link(member, from))));
            return caller;
        };
        TcpProxy proxy = new TcpProxy(member, port, noting, impairments::get, new Random(seeds.nextLong()));
        proxies.add(proxy);
        return proxy.port();
    }

    /** Whether one of the two members has ever connected to the other through a proxy. */
    public boolean wasUsed(Link link) {
        return usedLinks.contains(link);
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
    public synchronized void close() throws IOException {
        for (TcpProxy proxy : proxies) {
            proxy.close();
        }
    }
}
