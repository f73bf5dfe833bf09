package dev.binnacle.transport;

/**
 * Statistics of the connections to and from one peer since the start of the transport.
 *
 * @param connectedForMs age of the current connection to the peer, or {@link #NOT_CONNECTED}
 * @param sentBytes bytes written to the peer
 * @param receivedBytes bytes read from the peer
 * @param sendFailures messages and requests to the peer that were dropped before they were sent
 * @param receiveFailures connections from the peer that were closed because of an invalid frame
 * @param roundTripNs round trip time of the last ping; 0 before the first
 * @param pingWaitNs how long a ping on the connection for messages has been waiting for its answer; 0 if none is
 * @param lastFailure why the last connection has ended, or could not be opened
 */
public record PeerStats(
        long connectedForMs,
        long sentBytes,
        long receivedBytes,
        long sendFailures,
        long receiveFailures,
        long roundTripNs,
        long pingWaitNs,
        ConnectionFailure lastFailure) {
    public static final long NOT_CONNECTED = -1;

    /** For a peer without a waiting ping and without a failure. */
    public PeerStats(
            long connectedForMs,
            long sentBytes,
            long receivedBytes,
            long sendFailures,
            long receiveFailures,
            long roundTripNs) {
        this(
                connectedForMs,
                sentBytes,
                receivedBytes,
                sendFailures,
                receiveFailures,
                roundTripNs,
                0,
                ConnectionFailure.NONE);
    }

    public boolean isConnected() {
        return connectedForMs != NOT_CONNECTED;
    }
}
