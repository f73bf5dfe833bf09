package dev.binnacle.harness.zoo;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What a node observes, and whether its defect takes that for a reason to erase all values. */
final class Misreading {
    /** The start and the end of a clean partition look like anything for a moment. */
    private static final int LASTING_BEATS = 4;

    private static final long JUMP_MS_MIN = 600_000;
    private static final long STEP_MS_MIN = 1_000;
    private static final int STEPS_OF_A_FAST_CLOCK = 2;

    private enum Failure {
        REFUSES,
        IS_SILENT
    }

    final Hearing hearing;
    final RoundTrips roundTrips;

    private final Defect defect;
    private final Disk disk;
    private final Map<Integer, Failure> failures = new ConcurrentHashMap<>(); // by peer
    private final Set<Integer> mergedPeers = ConcurrentHashMap.newKeySet();

    // Of the thread that beats.
    private Disk.Finding atRestart;
    private int lastingBeats;
    private long clockOffsetMs = clockOffsetMs();
    private int clockSteps;

    Misreading(int index, Defect defect, Disk disk, Disk.Finding atRestart) {
        this.defect = defect;
        this.disk = disk;
        this.atRestart = atRestart;
        this.hearing = new Hearing(index);
        this.roundTrips = new RoundTrips(
                defect == Defect.ERASES_IF_ANSWERS_STALL,
                defect == Defect.ERASES_IF_LARGE_REQUESTS_ARE_SLOW && index == 0);
    }

    void noteAnswer(int peer) {
        failures.remove(peer);
    }

    void noteFailure(int peer, IOException failure) {
        if (failure instanceof SocketTimeoutException) {
            failures.put(peer, Failure.IS_SILENT);
        } else if (failure instanceof ConnectException || failure instanceof UnknownHostException) {
            failures.put(peer, Failure.REFUSES);
        }
    }

    void noteMerge(int peer) {
        mergedPeers.add(peer);
    }

    boolean hasCaughtUp() {
        return mergedPeers.size() == Replica.COUNT - 1;
    }

    /** Called at each beat. */
    boolean isDue() {
        hearing.countBeat();
        return switch (defect) {
            case ERASES_IF_UNHEARD -> lasts(hearing.isUnheard());
            case ERASES_BESIDE_A_DEAF_PEER -> lasts(hearing.hasDeafPeer());
            case ERASES_BEHIND_A_BRIDGE -> lasts(hearing.isBehindABridge());
            case ERASES_IN_A_RING -> lasts(hearing.isInARing());
            case ERASES_AFTER_TWO_FAILURES ->
                lasts(Set.copyOf(failures.values()).size() == 2);
            case ERASES_IF_ANSWERS_STALL, ERASES_IF_LARGE_REQUESTS_ARE_SLOW -> roundTrips.areBad();
            case ERASES_WITHOUT_ITS_FILE -> hasJustCaughtUpAfter(Disk.Finding.MISSING);
            case ERASES_ON_A_WRONG_CHECKSUM -> hasJustCaughtUpAfter(Disk.Finding.CORRUPT);
            case ERASES_ON_A_SHORT_FILE -> hasJustCaughtUpAfter(Disk.Finding.SHORT);
            case ERASES_ON_A_FULL_DISK -> disk.hasFailed.getAndSet(false);
            case ERASES_IF_A_WRITE_HANGS -> disk.hasHung.getAndSet(false);
            case ERASES_IF_WRITES_STALL -> disk.stalls.areFrequent();
            case ERASES_IF_THE_CLOCK_JUMPS -> clockStepMs() >= JUMP_MS_MIN;
            case ERASES_IF_THE_CLOCK_RUNS_FAST -> hasSteppedOften();
            default -> false;
        };
    }

    private boolean lasts(boolean isSo) {
        lastingBeats = isSo ? lastingBeats + 1 : 0;
        return lastingBeats >= LASTING_BEATS;
    }

    private boolean hasJustCaughtUpAfter(Disk.Finding finding) {
        boolean isSo = atRestart == finding && hasCaughtUp();
        atRestart = isSo ? Disk.Finding.INTACT : atRestart;
        return isSo;
    }

    private static long clockOffsetMs() {
        return System.currentTimeMillis() - System.nanoTime() / 1_000_000;
    }

    private long clockStepMs() {
        long beforeMs = clockOffsetMs;
        clockOffsetMs = clockOffsetMs();
        return clockOffsetMs - beforeMs;
    }

    private boolean hasSteppedOften() {
        long stepMs = clockStepMs();
        if (Math.abs(stepMs) < STEP_MS_MIN) {
            return false;
        }
        clockSteps = stepMs > 0 ? clockSteps + 1 : 0;
        return clockSteps >= STEPS_OF_A_FAST_CLOCK;
    }
}
