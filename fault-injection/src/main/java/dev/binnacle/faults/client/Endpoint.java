package dev.binnacle.faults.client;

import java.net.InetSocketAddress;

/** The address of a member. */
public record Endpoint(String host, int port) {
    public InetSocketAddress address() {
        return new InetSocketAddress(host, port);
    }

    /** The value for a flag. */
    public String url() {
        return "http://" + host + ":" + port;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
