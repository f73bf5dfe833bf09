package dev.binnacle.store;

import java.util.List;

/**
 * The response to one applied command, and its events in the order of their sub revisions. All events have the main
 * revision {@code response.revision()}.
 */
public record ApplyResult(StoreResponse response, List<Event> events) {
    /** The memory of the values in the events that the command did not bring itself. */
    public long copiedBytes() {
        return events instanceof EventList list ? list.copiedBytes() : 0;
    }
}
