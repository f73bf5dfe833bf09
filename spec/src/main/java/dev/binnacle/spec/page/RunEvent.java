package dev.binnacle.spec.page;

/**
 * Something that happened in a run.
 *
 * @param atMs virtual time, or {@link #NONE} in a run without a clock
 * @param member its number, or {@link #CLUSTER}
 * @param text a line of the trace for the kinds of the core, and otherwise words for the reader
 * @param link for a request or a response, the number of the client; for a line that receives a message, the
 *     position of the event that sent it; otherwise, or if that is not known, {@link #NONE}
 */
public record RunEvent(Kind kind, long atMs, int member, String text, int link) {
    public static final int NONE = -1;
    public static final int CLUSTER = 0;

    public enum Kind {
        /** A line of the trace. */
        CORE,
        /** A line that belongs to the same step of a script as the one before. */
        CORE_CONTINUED,
        /** An input at which the core has thrown an exception, in the form of a line. It is not part of the trace. */
        CORE_FAILED,
        FAULT,
        /** The process of a member ends. The page draws this as a fault. */
        END,
        REQUEST,
        RESPONSE,
        /** A line of a member's log, or another remark that is no step. */
        LOG;

        boolean isFault() {
            return this == FAULT || this == END;
        }
    }

    public boolean isTraced() {
        return kind == Kind.CORE || kind == Kind.CORE_CONTINUED;
    }
}
