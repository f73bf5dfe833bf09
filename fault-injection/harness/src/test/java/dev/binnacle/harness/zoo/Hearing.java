package dev.binnacle.harness.zoo;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Who hears whom, as one node sees it. Each node sends beacons that say whom it hears. They need no answer, so they
 * pass a link that works in one direction. Thread-safe.
 */
final class Hearing {
    private static final int SILENT_BEATS_MAX = 3;

    private final int index;
    private final int[] silentBeats = new int[Replica.COUNT];
    private final int[] heardByPeers = new int[Replica.COUNT]; // a bit for each node

    /** At first it takes all links for good, because its peers need a while to notice its start. */
    Hearing(int index) {
        this.index = index;
        Arrays.fill(heardByPeers, (1 << Replica.COUNT) - 1);
    }

    synchronized void countBeat() {
        Arrays.setAll(silentBeats, peer -> silentBeats[peer] + 1);
    }

    /** It fits into a byte. */
    synchronized int beacon() {
        return index + Replica.COUNT * heardPeers().map(peer -> 1 << peer).sum();
    }

    synchronized void note(int beacon) {
        silentBeats[beacon % Replica.COUNT] = 0;
        heardByPeers[beacon % Replica.COUNT] = beacon / Replica.COUNT;
    }

    private IntStream heardPeers() {
        return IntStream.range(0, Replica.COUNT).filter(peer -> peer != index && silentBeats[peer] <= SILENT_BEATS_MAX);
    }

    private boolean hears(int peer, int node) {
        return (heardByPeers[peer] & 1 << node) != 0;
    }

    private boolean hearsOnlyOnePeer(IntPredicate which) {
        return heardPeers().count() == 1 && heardPeers().allMatch(which);
    }

    private int thirdBeside(int peer) {
        return Replica.COUNT - index - peer;
    }

    synchronized boolean isUnheard() {
        return heardPeers().count() == 2 && heardPeers().noneMatch(peer -> hears(peer, index));
    }

    synchronized boolean hasDeafPeer() {
        return heardPeers().anyMatch(peer -> heardByPeers[peer] == 0);
    }

    synchronized boolean isBehindABridge() {
        return hearsOnlyOnePeer(peer -> hears(peer, index) && hears(peer, thirdBeside(peer)));
    }

    synchronized boolean isInARing() {
        return hearsOnlyOnePeer(peer -> !hears(peer, index) && hears(peer, thirdBeside(peer)));
    }
}
