package dev.binnacle.store.watch;

import dev.binnacle.store.mvcc.EventFilter;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import java.util.List;

/** The synced watchers of one filter. They share the events of each revision. */
final class WatcherGroup extends WatcherList {
    final EventFilter filter;

    /** Of the revision that is being published. */
    List<WatchedEvent> events = List.of();

    WatcherGroup(EventFilter filter) {
        this.filter = filter;
    }
}
