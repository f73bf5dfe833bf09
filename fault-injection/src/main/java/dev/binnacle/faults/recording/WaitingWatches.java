package dev.binnacle.faults.recording;

import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.client.MemberClient;
import dev.binnacle.faults.client.WatchRecorder;
import dev.binnacle.faults.recording.ConfirmedChanges.ConfirmedChange;
import dev.binnacle.harness.nemesis.RunClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The watches that their clients have finished with. Each stays open until it has reported the writes that were
 * confirmed up to then, and only then enters the history. Otherwise a watch that has gone silent would look like one
 * whose client has left. Thread-safe.
 */
public final class WaitingWatches {
    /** Each has a connection. Further watches are closed at once, and are not counted as judged. */
    private static final int WAITING_MAX = 100;

    private static final int OMISSIONS_MAX = 20;

    /** A watch that may still have to receive something. */
    public static final class WaitingWatch {
        private final HistoryRecorder.RecordedCall call;
        private final WatchRecorder stream;
        private final MemberClient connection;
        private final List<ConfirmedChange> due;

        private WaitingWatch(
                HistoryRecorder.RecordedCall call,
                WatchRecorder stream,
                MemberClient connection,
                List<ConfirmedChange> due) {
            this.call = call;
            this.stream = stream;
            this.connection = connection;
            this.due = due;
        }

        public MemberClient connection() {
            return connection;
        }

        private boolean isWaiting() {
            return !stream.isEnded()
                    && (stream.createdNanoTime().isEmpty() || !missing().isEmpty());
        }

        private List<Watch.Event> events() {
            return stream.watch().responses().stream()
                    .flatMap(response -> response.events().stream())
                    .toList();
        }

        /** The changes after the last event. The checker finds those that are missing between events. */
        private List<ConfirmedChange> missing() {
            List<Watch.Event> events = events();
            long last = events.isEmpty() ? 0 : events.getLast().keyValue().mod();
            return due.stream()
                    .filter(change ->
                            change.revision() > last && events.stream().noneMatch(change::isReportedBy))
                    .toList();
        }

        /** Only the time of its creation says where a watch without a start revision must begin. */
        private Optional<String> omittedFirstEvent() {
            List<Watch.Event> events = events();
            boolean isOmitted = stream.watch().start() == 0
                    && !events.isEmpty()
                    && !due.isEmpty()
                    && due.get(0).revision() < events.get(0).keyValue().mod()
                    && events.stream().noneMatch(due.get(0)::isReportedBy);
            return isOmitted
                    ? Optional.of("A watch missed the first write after its creation: " + name() + " never reported "
                            + due.get(0) + ", but began with revision "
                            + events.get(0).keyValue().mod() + ".")
                    : Optional.empty();
        }

        private String name() {
            return "'" + stream.watch() + "', opened on " + call.member() + " at " + RunClock.seconds(call.callNs())
                    + ",";
        }

        /** Says what the watch has not received, without a full stop. */
        public String describeMissing() {
            List<ConfirmedChange> missing = missing();
            if (stream.createdNanoTime().isEmpty() || missing.isEmpty()) {
                return "A watch was never confirmed: " + name() + " got no response to its creation";
            }
            return (events().isEmpty() ? "A watch never delivered an event: " : "A watch went silent: ") + name()
                    + " did not report " + missing.get(0)
                    + (missing.size() > 1 ? " or any of " + (missing.size() - 1) + " later changes" : "");
        }
    }

    private final HistoryRecorder recorder;
    private final ConfirmedChanges changes;

    // All guarded by this.
    private final List<WaitingWatch> waiting = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();
    private long completedCount;

    WaitingWatches(HistoryRecorder recorder, ConfirmedChanges changes) {
        this.recorder = recorder;
        this.changes = changes;
    }

    /** Takes over the stream and its connection, and closes both in the end. */
    synchronized void add(HistoryRecorder.RecordedCall call, WatchRecorder stream, MemberClient connection) {
        OptionalLong created = stream.createdNanoTime();
        long createdNs = created.isPresent() ? recorder.clock().fromNanoTime(created.getAsLong()) : Long.MAX_VALUE;
        waiting.add(new WaitingWatch(call, stream, connection, changes.dueTo(stream.watch(), createdNs)));
        if (stillWaiting().size() > WAITING_MAX) {
            close(waiting.get(WAITING_MAX));
        }
    }

    /** Closes the watches that have received everything or have ended, and returns the others, the oldest first. */
    public synchronized List<WaitingWatch> stillWaiting() {
        for (WaitingWatch watch : List.copyOf(waiting)) {
            if (!watch.isWaiting()) {
                completedCount += !watch.due.isEmpty() && watch.missing().isEmpty() ? 1 : 0;
                close(watch);
            }
        }
        return List.copyOf(waiting);
    }

    private void close(WaitingWatch watch) {
        waiting.remove(watch);
        watch.stream.close();
        watch.connection.close();
        watch.omittedFirstEvent()
                .filter(each -> omissions.size() < OMISSIONS_MAX)
                .ifPresent(omissions::add);
        Watch received = watch.stream.watch();
        if (!received.responses().isEmpty()) {
            recorder.add(watch.call.returningAt(recorder.clock().nowNs()), received);
        }
    }

    synchronized void closeAll() {
        List.copyOf(waiting).forEach(this::close);
    }

    /** The number of watches that had to report a write, and have reported the last one. */
    public synchronized long completedCount() {
        return completedCount;
    }

    /** Sentences about watches that skipped their first event. No delay explains that. */
    public synchronized List<String> omissions() {
        return List.copyOf(omissions);
    }
}
