package dev.binnacle.backup;

import static dev.binnacle.backup.Operator.summaryOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.Replay;
import dev.binnacle.backup.read.Verifier;
import dev.binnacle.backup.ship.KnownTimeline;
import dev.binnacle.backup.ship.RetentionPolicy;
import dev.binnacle.backup.ship.ShippingPolicy;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Months of a cluster with the default retention, in virtual time. Every few days it has an {@link Incident}. Random
 * moments are restored up to 20 days later, and each must be exact. Only a moment during an incident or before the
 * window may be refused. The number of files and the memory of the shipper must stay level.
 */
final class LongRun {
    private static final long HOUR_MS = 3_600_000;
    private static final long DAY_MS = 24 * HOUR_MS;
    private static final long WINDOW_MS = RetentionPolicy.DEFAULT.window().toMillis();
    private static final long INCIDENT_DISTANCE_MS = 4 * DAY_MS;
    private static final long[] CLOCK_ERRORS_MS = {
        365 * DAY_MS, -365 * DAY_MS, 20 * DAY_MS, -3 * DAY_MS, HOUR_MS, -120_000
    };
    private static final long SHIPPER_BYTES_MAX = 1 << 20;
    private static final Pattern REASON = Pattern.compile(
            "a clock was wrong|wrong or doubted|has a gap|begins later|written at the same time|no base for that time|ends at|recorded late");

    private final long seed;
    private final Random random;
    private final long stepMs;
    private final long intervalMs;
    private final Expiry expiry;
    private final VirtualTime time = new VirtualTime();
    private final long startMs = time.nowMs();
    private final long endMs;
    private final TestTarget target = new TestTarget(time, true);
    private final KnownTimeline known = KnownTimeline.inMemory();
    private final List<BackupKey> keys = new ArrayList<>(List.of(Operator.KEY));
    private final NavigableMap<Long, List<Action>> actions = new TreeMap<>();
    private final NavigableMap<Long, Long> incidents = new TreeMap<>(); // from their start to their end
    private final List<Integer> fileCounts = new ArrayList<>();
    private final Map<String, Integer> outcomes = new TreeMap<>();
    private TestStore production;
    private @Nullable TestStore drill;
    private boolean isDown;
    private long shipperBytesMax;

    /** What happens to files beyond the window. A lifecycle rule would also expire the periodic bases. */
    enum Expiry {
        LIFECYCLE_RULE,
        PERIODIC_BASES
    }

    private enum Incident {
        RESTART,
        WRONG_CLOCK,
        DRILL,
        KEY_CHANGE,
        WRONG_CLOCK_AT_START,
        DRILL_WHILE_DOWN,
        TARGET_OUTAGE
    }

    private interface Action {
        void run() throws IOException;
    }

    /**
     * @param step between two writes
     * @param interval between two files of changes; a multiple of the step
     */
    LongRun(long seed, Duration length, Duration step, Duration interval, Expiry expiry) {
        this.intervalMs = interval.toMillis();
        this.seed = seed;
        this.random = new Random(seed);
        this.stepMs = step.toMillis();
        this.endMs = startMs + length.toMillis();
        this.expiry = expiry;
        this.production = new TestStore(time, 1, setup(known, RetentionPolicy.DEFAULT.window()));
    }

    private ShippingSetup setup(KnownTimeline timeline, Duration window) {
        RetentionPolicy retention =
                expiry == Expiry.PERIODIC_BASES ? new RetentionPolicy(window, 20, 6, 3) : RetentionPolicy.of(window);
        ShippingPolicy policy =
                ShippingPolicy.of(Duration.ofMillis(intervalMs), ShippingPolicy.BASE_INTERVAL, retention, 128 << 20);
        return new ShippingSetup(target, keys.get(0), policy, timeline);
    }

    private Operator operator() {
        return new Operator(target, time, keys.get(0));
    }

    private String where() {
        return "seed " + seed + ", " + Instant.ofEpochMilli(time.nowMs());
    }

    void run(int momentCount) throws IOException {
        planIncidents();
        planMoments(momentCount);
        for (long dayMs = startMs + DAY_MS; dayMs < endMs; dayMs += DAY_MS) {
            at(dayMs, this::endDay);
        }
        for (long stepStartMs = startMs; stepStartMs < endMs; stepStartMs += stepMs) {
            time.advanceTo(stepStartMs);
            boolean isShipped = (stepStartMs - startMs) % intervalMs == 0;
            if (!isDown) {
                write(production, KubernetesLoad.commandsAfter(production.revision()), isShipped);
            }
            if (drill != null) {
                write(drill, isShipped ? List.of(TestStore.putOf("drill", "value")) : List.of(), isShipped);
            }
            while (!actions.isEmpty() && actions.firstKey() < stepStartMs + stepMs) {
                for (Action action : actions.pollFirstEntry().getValue()) {
                    action.run();
                }
            }
        }
        assertThat(outcomes.values().stream().mapToInt(count -> count).sum()).isEqualTo(momentCount);
        assertThat(operator().verifySince(time.nowMs() - WINDOW_MS).problems())
                .as(where())
                .isEmpty();
        requireLevel();
    }

    private static void write(TestStore store, List<Command> commands, boolean isShipped) {
        commands.forEach(command -> store.applyAtOnce(command, Point.Timing.EXACT));
        if (isShipped) {
            store.shipOnce();
        }
    }

    /** The action runs after the write of the step that has this time. */
    private void at(long timeMs, Action action) {
        actions.computeIfAbsent(timeMs, _ -> new ArrayList<>()).add(action);
    }

    // ---- incidents

    private void planIncidents() {
        int count = 0;
        for (long slotMs = startMs + DAY_MS; slotMs + INCIDENT_DISTANCE_MS < endMs; slotMs += INCIDENT_DISTANCE_MS) {
            long fromMs = slotMs + random.nextLong(DAY_MS);
            long untilMs = fromMs + 2 * intervalMs + random.nextLong(random.nextBoolean() ? HOUR_MS : 2 * DAY_MS);
            long recoveredMs = plan(Incident.values()[count++ % Incident.values().length], fromMs, untilMs)
                    + 8 * intervalMs
                    + 60_000;
            incidents.put(fromMs - intervalMs, recoveredMs);
            at((recoveredMs + 2 * HOUR_MS) / intervalMs * intervalMs, this::checkNewest);
        }
    }

    /** Returns the end of the incident. */
    private long plan(Incident incident, long fromMs, long untilMs) {
        long errorMs = CLOCK_ERRORS_MS[random.nextInt(CLOCK_ERRORS_MS.length)];
        boolean isWorse = random.nextBoolean();
        switch (incident) {
            case RESTART -> planDowntime(fromMs, untilMs);
            case WRONG_CLOCK, WRONG_CLOCK_AT_START -> {
                at(
                        fromMs,
                        incident == Incident.WRONG_CLOCK
                                ? () -> production.setClockError(errorMs)
                                : () -> restart(errorMs));
                at(untilMs, isWorse ? () -> restart(0) : () -> production.setClockError(0));
            }
            case DRILL, DRILL_WHILE_DOWN -> {
                if (incident == Incident.DRILL_WHILE_DOWN) {
                    planDowntime(fromMs, untilMs);
                }
                at(fromMs + stepMs, () -> startDrill(isWorse ? errorMs : 0));
                at(untilMs, () -> drill = null);
            }
            case KEY_CHANGE -> {
                at(fromMs, () -> {
                    keys.add(0, Operator.keyOf("day " + (fromMs - startMs) / DAY_MS));
                    restart(0);
                });
                return fromMs;
            }
            case TARGET_OUTAGE -> {
                at(fromMs, () -> target.setFault(TestTarget.Fault.UNREACHABLE));
                at(untilMs, () -> {
                    target.setFault(TestTarget.Fault.NONE);
                    restart(0); // the records that were compacted meanwhile are lost
                });
            }
        }
        return untilMs;
    }

    private void planDowntime(long fromMs, long untilMs) {
        at(fromMs, () -> isDown = true);
        at(untilMs, () -> {
            isDown = false;
            restart(0);
        });
    }

    private void restart(long clockErrorMs) {
        production = production.restart(setup(known, RetentionPolicy.DEFAULT.window()), clockErrorMs);
    }

    private void startDrill(long clockErrorMs) throws IOException {
        Replay newest =
                operator().find(new Moment.Newest(), productionTimeline()).replay();
        drill = TestStore.restored(
                time,
                random.nextLong(),
                setup(KnownTimeline.inMemory(), RetentionPolicy.DEFAULT.window()),
                newest,
                clockErrorMs);
    }

    private String productionTimeline() throws IOException {
        List<String> names = target.namesWith("/" + TimelineFolder.nameOfWriter(1)).stream()
                .filter(name -> name.endsWith("/1"))
                .toList();
        return names.getLast().split("/", 2)[0];
    }

    private boolean isDuringIncident(long timeMs) {
        Map.Entry<Long, Long> incident = incidents.floorEntry(timeMs);
        return incident != null && timeMs <= incident.getValue();
    }

    // ---- checks

    /** A quarter of the moments are chosen within incidents. */
    private void planMoments(int count) {
        List<Map.Entry<Long, Long>> spans = List.copyOf(incidents.entrySet());
        for (int i = 0; i < count; i++) {
            Map.Entry<Long, Long> span = spans.get(random.nextInt(spans.size()));
            long timeMs = i % 4 == 0
                    ? random.nextLong(span.getKey(), span.getValue())
                    : random.nextLong(startMs + HOUR_MS, endMs - HOUR_MS);
            long momentMs = timeMs / stepMs * stepMs + random.nextLong(100, stepMs);
            long restoreMs = Math.min(endMs - 1, momentMs + HOUR_MS + random.nextLong(20 * DAY_MS));
            Map.Entry<Long, Long> before = incidents.floorEntry(restoreMs);
            long checkMs = before == null ? restoreMs : Math.max(restoreMs, before.getValue());
            at(momentMs, () -> {
                List<Long> expected = summaryOf(production.view());
                at(checkMs, () -> checkMoment(momentMs, expected));
            });
        }
    }

    /** An operator tries the keys from the newest to the oldest. */
    private void checkMoment(long momentMs, List<Long> expected) throws IOException {
        String description = where() + ", moment " + Instant.ofEpochMilli(momentMs);
        for (BackupKey key : keys) {
            Operator operator = new Operator(target, time, key);
            Operator.Restored restored;
            try {
                restored = operator.restoreAt(momentMs);
            } catch (IOException e) {
                if (!String.valueOf(e.getMessage()).contains("with another key")) {
                    onRefusal(momentMs, description, String.valueOf(e.getMessage()));
                    return;
                }
                continue;
            }
            assertThat(summaryOf(restored.view())).as(description).isEqualTo(expected);
            assertThat(summaryOf(operator.restore(restored.point(), "").view()))
                    .as(description)
                    .isEqualTo(expected);
            outcomes.merge("exact", 1, Integer::sum);
            return;
        }
        throw new AssertionError("no key opens the backup: " + description);
    }

    private void onRefusal(long momentMs, String description, String message) {
        Matcher reason = REASON.matcher(message);
        boolean isOld = momentMs < time.nowMs() - WINDOW_MS;
        assertThat(reason.find() && (isOld || isDuringIncident(momentMs)))
                .as(description + ": " + message)
                .isTrue();
        outcomes.merge(isOld ? "before the window" : reason.group(), 1, Integer::sum);
    }

    private void checkNewest() throws IOException {

        assertThat(production.status().ageSeconds()).as(where()).isZero();
        try {
            assertThat(summaryOf(operator().restoreNewest())).as(where()).isEqualTo(summaryOf(production.view()));
        } catch (IOException e) {
            assertThat(e).as(where()).hasMessageContaining("because a clock was wrong; choose one with --timeline");
            View chosen = operator()
                    .restore(new Moment.Newest(), productionTimeline())
                    .view();
            assertThat(summaryOf(chosen)).as(where()).isEqualTo(summaryOf(production.view()));
        }
        Verifier.Result result = operator().verifySince(time.nowMs() - HOUR_MS);
        assertThat(result.problems()).as(where()).isEmpty();
        assertThat(result.matches()).as(where()).isNotEmpty();
    }

    private void endDay() {
        if (expiry == Expiry.LIFECYCLE_RULE) {
            target.expire(Duration.ofMillis(2 * WINDOW_MS));
        }
        fileCounts.add(target.fileCount());
        if (!isDuringIncident(time.nowMs())) {
            shipperBytesMax = Math.max(
                    shipperBytesMax, RetainedSize.bytesOf(List.of(production.shipper(), production.journal())));
        }
    }

    private void requireLevel() {
        int third = fileCounts.size() / 3;
        int earlyMax = Collections.max(fileCounts.subList(0, third));
        int lateMax = Collections.max(fileCounts.subList(2 * third, fileCounts.size()));
        System.out.println(where() + ": at most " + earlyMax + " files in the first third and " + lateMax
                + " in the last, " + shipperBytesMax + " bytes in the shipper; moments: " + outcomes);
        assertThat(lateMax).as(where()).isLessThan(earlyMax * 3 / 2);
        assertThat(shipperBytesMax).as(where()).isLessThan(SHIPPER_BYTES_MAX);
    }
}
