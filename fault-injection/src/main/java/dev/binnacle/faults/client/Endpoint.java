package dev.binnacle.faults.client;

/** The address of a member. */
public record Endpoint(String host, int port) {
    /** The value for a flag. */
    public String url() {
        return "http://" + host + ":" + port;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
