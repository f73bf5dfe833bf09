package dev.binnacle.etcd.watch;

import dev.binnacle.store.watch.WatchResponse.Events;

/**
 * Decides how long a stream gathers events. A client needs far more time for a response than for a further event in it,
 * so after a burst of responses, the next ones wait for about as long as the client is busy anyway. But a client that
 * writes only when it has all events gains nothing, so each wait in vain makes the next one rarer.
 */
final class Bursts {
    private static final long WAIT_NS_PER_RESPONSE = 40_000;
    private static final long WAIT_NS_MAX = 20_000_000;
    private static final int SKIPPED_COUNT_MAX = 1024;

    private int responseCount;
    private boolean hasWaited;
    private boolean hasMerged;
    private int skippedCount; // bursts without a wait, after the last wait in vain
    private int restCount; // of them

    void onWaiting() {
        hasWaited = true;
    }

    void onSent(Events response) {
        responseCount++;
        hasMerged |= response.firstEventRevision() != response.lastEventRevision();
    }

    /** All responses are sent. Returns how long the next events wait, which is 0 unless they were a burst. */
    long end(int burstCountMin) {
        if (hasWaited) {
            skippedCount = hasMerged ? 0 : Math.min(SKIPPED_COUNT_MAX, 16 + 4 * skippedCount);
            restCount = skippedCount;
        }
        boolean isBurst = responseCount >= burstCountMin;
        long waitNs = isBurst && restCount == 0 ? Math.min(WAIT_NS_MAX, responseCount * WAIT_NS_PER_RESPONSE) : 0;
        restCount -= isBurst && restCount > 0 ? 1 : 0;
        responseCount = 0;
        hasWaited = false;
        hasMerged = false;
        return waitNs;
    }
}
