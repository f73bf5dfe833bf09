package dev.binnacle.backup.read;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.pointAt;

import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.EffectVisitor;
import dev.binnacle.backup.format.Heartbeat;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;

/** A backup of several timelines, which is read with {@link TestTimeline#KEY}. Times count from the start. */
final class TestBackup {
    static final long NOW_MS = START_MS + 100 * 3_600_000L;

    private final RecordingTarget target = new RecordingTarget();

    RecordingTarget target() {
        return target;
    }

    /**
     * One without a base or changes.
     *
     * @param label its number and a letter, such as {@code 1a}
     */
    TestTimeline empty(String label, BackupKey key, long writerId, long createdAtMs) throws IOException {
        String name = "00000" + label.charAt(0) + "-0000000" + label.charAt(1);
        return new TestTimeline(target, new Timeline(name, 7, false, START_MS + createdAtMs, key.id()), key)
                .writtenBy(writerId);
    }

    /** One with writers of its own, a base at index 1, and a file that ends at index 3. */
    TestTimeline add(int number, long startMs, long endMs) throws IOException {
        return empty(number + "a", KEY, number, startMs).run(pointAt(1, startMs), pointAt(3, endMs));
    }

    /** One of the writer 0, with a base at index 1 and one file. */
    TestTimeline addOfSameCluster(String label, BackupKey key, long startMs, Point end) throws IOException {
        return empty(label, key, 0, startMs).run(pointAt(1, startMs), end);
    }

    static void beat(TestTimeline timeline, Point point) throws IOException {
        timeline.folder().writeHeartbeat(new Heartbeat(point, 10_000));
    }

    Catalog catalog() throws IOException {
        return Catalog.read(target, KEY);
    }

    /**
     * The timeline and the index of the state, as in {@code 1a:3}, and the warnings; or else the refusal. Tokens and
     * the day of times are left out.
     */
    String outcomeOf(Moment moment) {
        try {
            StateFinder.Found found = StateFinder.find(catalog(), moment, "", NOW_MS, ReadOptions.ON_THIS_THREAD);
            String label = found.replay().run().folder().timeline().name().replaceAll("[-0]", "");
            long index = found.replay().passOn(EffectVisitor.NONE).index();
            return shorten(label + ":" + index + " " + String.join("; ", found.warnings()));
        } catch (IOException e) {
            return shorten(String.valueOf(e.getMessage()));
        }
    }

    private static String shorten(String text) {
        return text.replaceAll(", which --point \\S+ selects|2027-01-15T", "").strip();
    }
}
