package dev.binnacle.checker.monitor;

import java.util.List;

/** What a monitor has found. Operations are numbered as in the history. */
public sealed interface Decision {
    /** An order that explains every result. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Order(int[] operations) implements Decision {}

    /**
     * Calls that no order explains.
     *
     * @param failing the removal whose result is impossible
     * @param calls all of them, in the order of their calls
     * @param unreceived those among them that insert an element which nobody has received
     * @param unansweredCount if there is such an element: how many removals without a response were called before the
     *     last of the listed ones returned. They are not listed, and cannot explain it
     */
    record Refutation(Flaw flaw, int failing, List<Integer> calls, List<Integer> unreceived, int unansweredCount)
            implements Decision {}

    /** What is wrong with the failing removal. */
    enum Flaw {
        NEVER_INSERTED,
        REMOVED_TWICE,
        REMOVED_BEFORE_INSERTED,
        /** Its value was inserted several times, and had left as often. */
        NO_COPY_LEFT,
        /** It found no element, although there was always one. */
        NOT_EMPTY,
        /** Another element had to leave first. */
        OUT_OF_ORDER
    }
}
