package dev.binnacle.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.Event;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.ValueFormatter;
import dev.binnacle.store.mvcc.ModelStore;
import dev.binnacle.store.mvcc.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A watch client that knows the complete history and verifies each response when it arrives. */
final class VerifyingWatchClient implements WatchSink {
    private final ModelStore model;
    private final Map<Long, WatchPosition> watches = new HashMap<>();
    /** Create requests without a response; responses arrive in the order of requests. */
    private final Deque<WatchRequest.Create> creates = new ArrayDeque<>();

    WatchHub.Stream stream = new NoStream();
    private int capacity = 3;
    private boolean isFull;

    VerifyingWatchClient(ModelStore model) {
        this.model = model;
    }

    /** The position of one watch: the client has received all matching events below {@code nextRevision}. */
    private static final class WatchPosition {
        final WatchRequest.Create create;
        long nextRevision;

        WatchPosition(WatchRequest.Create create, long next) {
            this.create = create;
            this.nextRevision = next;
        }
    }

    private record NoStream() implements WatchHub.Stream {
        @Override
        public void request(WatchRequest request, View view) {}

        @Override
        public void onSinkReady() {}

        @Override
        public void close() {}
    }

    void request(WatchRequest request, View view) {
        if (request instanceof WatchRequest.Create create) {
            creates.add(create);
        }
        stream.request(request, view);
    }

    void setCapacity(int newCapacity) {
        capacity = newCapacity;
        if (capacity > 0) {
            isFull = false;
            stream.onSinkReady();
        }
    }

    @Override
    public boolean offer(WatchResponse response) {
        assertThat(isFull).as("nothing is offered while the sink is full").isFalse();
        isFull = capacity == 0;
        if (isFull) {
            return false;
        }
        capacity--;
        check(response);
        return true;
    }

    private void check(WatchResponse response) {
        switch (response) {
            case WatchResponse.Created created -> {
                WatchRequest.Create create = creates.remove();
                long start = create.startRevision() == 0 ? created.revision() + 1 : create.startRevision();
                assertThat(watches).doesNotContainKey(created.watchId());
                WatchPosition watch = new WatchPosition(create, start);
                assertThat(expectedEvents(watch, created.revision()))
                        .as("the events that a client would miss if it resumed after %s", created)
                        .isEmpty();
                watches.put(created.watchId(), watch);
            }
            case WatchResponse.Refused refused -> {
                creates.remove();
                assertThat(refused.watchId()).isEqualTo(-1);
            }
            case WatchResponse.Events events -> checkEvents(watch(events.watchId()), events);
            case WatchResponse.Progress progress -> checkProgress(progress);
            case WatchResponse.Canceled canceled -> {
                WatchPosition watch = watch(canceled.watchId());
                assertThat(canceled.compactRevision() == 0 || watch.nextRevision < canceled.compactRevision())
                        .as("only a watch of compacted revisions is cancelled: %s at %s", canceled, watch.nextRevision)
                        .isTrue();
                assertThat(canceled.compactRevision() == 0 ? expectedEvents(watch, canceled.revision()) : List.of())
                        .as("the events that a client would miss if it resumed after %s", canceled)
                        .isEmpty();
                watches.remove(canceled.watchId());
            }
            case WatchResponse.LargeEvents _ -> {}
        }
    }

    private WatchPosition watch(long watchId) {
        return Objects.requireNonNull(watches.get(watchId), "every response belongs to a created watch");
    }

    /** The response must have exactly the matching events from the position of the watch through its header. */
    private void checkEvents(WatchPosition watch, WatchResponse.Events response) {
        assertThat(response.events()).isNotEmpty();
        long last = response.events().getLast().event().kv().modRevision();
        assertThat(response.revision()).isGreaterThanOrEqualTo(last);
        List<Event> expected = expectedEvents(watch, response.revision());
        assertThat(ValueFormatter.of(response.events().stream()
                        .map(WatchResponse.WatchedEvent::event)
                        .toList()))
                .as("from %s", watch.nextRevision)
                .isEqualTo(ValueFormatter.of(expected));
        response.events().forEach(event -> assertPrevious(watch, event));
        watch.nextRevision = response.revision() + 1;
    }

    private void assertPrevious(WatchPosition watch, WatchResponse.WatchedEvent watched) {
        Event event = watched.event();
        long before = event.kv().modRevision() - 1;
        MvccKeyValue previous = model.at(before, event.kv().key());
        boolean hasPrevious = watch.create.options().wantsPrevious()
                && !event.isCreate()
                && before >= Math.max(1, model.compactRevision());
        assertThat(ValueFormatter.of(watched.previous()))
                .as(() -> "before " + ValueFormatter.of(event))
                .isEqualTo(hasPrevious ? ValueFormatter.of(previous) : "null");
    }

    private void checkProgress(WatchResponse.Progress progress) {
        if (progress.watchId() == -1) {
            assertThat(watches).isNotEmpty();
            watches.values().forEach(watch -> assertUpToDate(watch, progress.revision()));
        } else {
            WatchPosition watch = watch(progress.watchId());
            assertThat(watch.create.options().wantsProgress()).isTrue();
            assertUpToDate(watch, progress.revision());
        }
    }

    private void assertUpToDate(WatchPosition watch, long revision) {
        assertThat(expectedEvents(watch, revision))
                .as("no missing events through %s", revision)
                .isEmpty();
        assertThat(revision).isGreaterThanOrEqualTo(watch.create.startRevision());
        watch.nextRevision = Math.max(watch.nextRevision, revision + 1);
    }

    private List<Event> expectedEvents(WatchPosition watch, long through) {
        List<Event> expected = new ArrayList<>();
        for (long revision = watch.nextRevision; revision <= through; revision++) {
            for (Event event : model.events(revision)) {
                WatchRequest.Options options = watch.create.options();
                boolean isDropped = event.isDelete() ? options.dropsDeletes() : options.dropsPuts();
                if (!isDropped && watch.create.keys().contains(event.kv().key())) {
                    expected.add(event);
                }
            }
        }
        return expected;
    }

    void assertNothingMissing(long revision) {
        assertThat(creates).as("every create request has a response").isEmpty();
        watches.values()
                .forEach(watch -> assertThat(ValueFormatter.of(expectedEvents(watch, revision)))
                        .as("no missing events at the end")
                        .isEqualTo("[]"));
    }
}
