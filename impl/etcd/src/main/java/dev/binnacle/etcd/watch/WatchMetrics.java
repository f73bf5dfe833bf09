package dev.binnacle.etcd.watch;

import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.store.watch.WatchResponse;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import java.util.concurrent.atomic.LongAdder;

/** Counts open watch streams, watches and their events, and measures how long it takes to send responses. */
public final class WatchMetrics {
    private static final String SEND_LOOP = "etcd_debugging_server_watch_send_loop_";
    private static final double FIRST_BOUND = 0.001;
    private static final int BOUND_COUNT = 14;

    private final LongAdder streams = new LongAdder();
    private final LongAdder watches = new LongAdder();
    private final LongAdder pendingEvents = new LongAdder();
    private final LongAdder events = new LongAdder();
    private final DistributionDataPoint eventResponses;
    private final DistributionDataPoint singleEvents;
    private final DistributionDataPoint controlResponses;
    private final DistributionDataPoint progressResponses;

    public WatchMetrics(MetricFactory factory) {
        factory.gauge("etcd_debugging_mvcc_watch_stream_total", "Watch streams.", streams::sum);
        factory.gauge("etcd_debugging_mvcc_watcher_total", "Watchers.", watches::sum);
        factory.gauge(
                "etcd_debugging_mvcc_pending_events_total", "Events that wait for their clients.", pendingEvents::sum);
        factory.counter("etcd_debugging_mvcc_events_total", "Events sent by this member.", events::sum);
        eventResponses = histogram(factory, "watch_stream_duration_seconds", "Time to send a response with events.");
        singleEvents = histogram(
                factory, "watch_stream_duration_per_event_seconds", "Time to send a response, by its events.");
        controlResponses = histogram(factory, "control_stream_duration_seconds", "Time to send another response.");
        progressResponses = histogram(factory, "progress_duration_seconds", "Time to send progress.");
    }

    private static DistributionDataPoint histogram(MetricFactory factory, String name, String help) {
        return factory.histogram(SEND_LOOP + name, help, FIRST_BOUND, BOUND_COUNT);
    }

    void streamOpened() {
        streams.increment();
    }

    void streamClosed() {
        streams.decrement();
    }

    void watchOpened() {
        watches.increment();
    }

    void watchClosed() {
        watches.decrement();
    }

    void queued(WatchResponse response) {
        pendingEvents.add(eventCount(response));
    }

    void dropped(WatchResponse response) {
        pendingEvents.add(-eventCount(response));
    }

    /** @param startNs when its turn came */
    void sent(WatchResponse response, long startNs) {
        double seconds = MetricFactory.secondsSince(startNs);
        if (eventCount(response) > 0) {
            int count = eventCount(response);
            pendingEvents.add(-count);
            events.add(count);
            eventResponses.observe(seconds);
            singleEvents.observe(seconds / Math.max(1, count));
        } else if (response instanceof WatchResponse.Progress) {
            progressResponses.observe(seconds);
        } else {
            controlResponses.observe(seconds);
        }
    }

    private static int eventCount(WatchResponse response) {
        if (response instanceof WatchResponse.LargeEvents large) {
            return large.changes().size();
        }
        return response instanceof WatchResponse.Events withEvents
                ? withEvents.events().size()
                : 0;
    }
}
