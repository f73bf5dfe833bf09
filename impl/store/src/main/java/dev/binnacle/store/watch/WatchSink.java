package dev.binnacle.store.watch;

/** Receives the responses of one watch stream. Only the applying thread calls it. */
public interface WatchSink {
    /**
     * Accepts the response, or returns false if the client is too slow; the same response is then offered again later.
     */
    boolean offer(WatchResponse response);

    /**
     * Whether the sink accepts another response of usual size. If not, it reports later that it is ready again. The
     * history is not read for a sink without room.
     */
    default boolean hasRoom() {
        return true;
    }

    /** Whether a sink without room will soon have some, because its client is not the cause of the delay. */
    default boolean isReading() {
        return false;
    }

    /** The sinks of one connection share its turns while they catch up. */
    default Object connection() {
        return this;
    }
}
