package dev.binnacle.etcd.http;

import java.util.concurrent.Semaphore;

/**
 * Limits the requests of all ports before a service has accepted them.
 *
 * @param incomplete requests that have arrived in part
 * @param callPermits one for each open gRPC call beyond the first {@link #CALLS_WITHOUT_PERMIT} of its connection
 */
public record RequestMemory(ClientMemory incomplete, Semaphore callPermits) {
    static final int CALLS_WITHOUT_PERMIT = 100;

    private static final int CALL_BYTES = 1 << 10;

    /** Allows {@code sizeBytes} for each of the two. */
    public static RequestMemory of(long sizeBytes) {
        return new RequestMemory(new ClientMemory(sizeBytes, System::nanoTime), new Semaphore((int)
                Math.min(sizeBytes / CALL_BYTES, Integer.MAX_VALUE)));
    }
}
