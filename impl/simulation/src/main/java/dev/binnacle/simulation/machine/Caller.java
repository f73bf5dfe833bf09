package dev.binnacle.simulation.machine;

/**
 * Who calls.
 *
 * @param commonName of the client certificate; empty for none
 * @param token from a login; empty for none
 * @param requiresLeader as the Kubernetes API server asks for its watches
 */
public record Caller(String commonName, String token, boolean requiresLeader) {
    public static final Caller ROOT = new Caller("root", "", false);
}
