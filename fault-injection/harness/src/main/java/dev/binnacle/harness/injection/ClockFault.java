package dev.binnacle.harness.injection;

import dev.binnacle.harness.cluster.Cluster;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.host.ClockFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Changes the member's wall clock or its speed; the monotonic clock is not affected.
 *
 * <p>A speed is a series of jumps. With a speed of libfaketime's own, timed waits of the JVM may never end, and the
 * library keeps that speed after the fault.
 */
public final class ClockFault {
    private static final long STEP_MS = 250;

    /** @param speed 1 for that of a right clock */
    public record Change(long shiftNs, double speed) {
        long offsetNsAfter(long elapsedNs) {
            return shiftNs + Math.round((speed - 1) * elapsedNs);
        }
    }

    private final Change change;

    // Guarded by this.
    private final Map<ClockFile, Long> startsNs = new HashMap<>(); // of the clocks that are wrong now
    private final Set<ClockFile> readClocks = new HashSet<>();

    private ClockFault(Change change) {
        this.change = change;
    }

    /** @param directoryOf gives the directory with the cluster's {@link ClockFile}s */
    public static <C extends Cluster> InjectableFault<C> of(
            String name, Change change, TargetSelector target, Function<C, Path> directoryOf) {
        ClockFault fault = new ClockFault(change);
        return new MemberFault<C>(
                        name,
                        Set.of(Capability.CLOCKS),
                        target,
                        new MemberFault.FaultProcedure<>(
                                (cluster, member) -> fault.inject(new ClockFile(directoryOf.apply(cluster), member)),
                                (_, _) -> Verification.verified("its clock is set"),
                                (cluster, member) -> fault.heal(new ClockFile(directoryOf.apply(cluster), member)),
                                (_, _) -> Verification.verified("its clock is set back")))
                .withEffect((cluster, member) -> fault.verifyRead(new ClockFile(directoryOf.apply(cluster), member)));
    }

    private synchronized void inject(ClockFile clock) throws IOException {
        clock.setOffset(change.offsetNsAfter(0));
        startsNs.put(clock, System.nanoTime());
        if (change.speed() != 1) {
            scheduleStep(clock);
        }
    }

    private void scheduleStep(ClockFile clock) {
        CompletableFuture.delayedExecutor(STEP_MS, TimeUnit.MILLISECONDS).execute(() -> step(clock));
    }

    private synchronized void step(ClockFile clock) {
        Long startNs = startsNs.get(clock);
        if (startNs != null) {
            try {
                noteRead(clock);
                clock.setOffset(change.offsetNsAfter(System.nanoTime() - startNs));
                scheduleStep(clock);
            } catch (IOException runHasEnded) {
                startsNs.remove(clock);
            }
        }
    }

    private void noteRead(ClockFile clock) throws IOException {
        if (clock.hasBeenRead()) {
            readClocks.add(clock);
        }
    }

    private synchronized Verification verifyRead(ClockFile clock) throws IOException {
        noteRead(clock);
        return readClocks.contains(clock)
                ? Verification.verified("it has read the wrong time")
                : Verification.of(
                        false,
                        "it has not read the wrong time; libfaketime needs up to a second, and misses programs that"
                                + " ask the kernel directly, as those in Go do");
    }

    private synchronized void heal(ClockFile clock) throws IOException {
        startsNs.remove(clock);
        clock.setOffset(0);
    }
}
