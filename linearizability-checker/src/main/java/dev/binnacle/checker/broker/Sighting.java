package dev.binnacle.checker.broker;

/**
 * A call has sent, returned or acknowledged a message.
 *
 * @param offset its place in a log, or in the list that a drain has returned
 */
record Sighting(Object message, int call, long offset) {
    /** In place of an offset that is not known. Every negative one means that. */
    static final long NO_OFFSET = -1;

    boolean hasOffset() {
        return offset >= 0;
    }
}
