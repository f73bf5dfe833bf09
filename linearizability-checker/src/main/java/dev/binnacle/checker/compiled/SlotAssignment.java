package dev.binnacle.checker.compiled;

import dev.binnacle.history.History;
import java.util.Arrays;

/**
 * Small numbers for open operations, so that a set of them fits into a few machine words. An operation holds its slot
 * from its call to its return; the assignment depends on real time alone.
 *
 * @param slotOf the slot of each operation, -1 if it never returns
 * @param count how many slots there are
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SlotAssignment(int[] slotOf, int count) {

    public static SlotAssignment assign(PartOperations operations, int[] events) {
        int[] slotOf = new int[operations.actions().length];
        Arrays.fill(slotOf, -1);
        int[] freeSlots = new int[16];
        int freeCount = 0;
        int count = 0;
        for (int event : events) {
            int operation = History.operationOf(event);
            if (History.isReturn(event)) {
                if (freeCount == freeSlots.length) {
                    freeSlots = Arrays.copyOf(freeSlots, freeCount * 2);
                }
                freeSlots[freeCount++] = slotOf[operation];
            } else if (operations.returnAt()[operation] != PartOperations.NEVER) {
                slotOf[operation] = freeCount > 0 ? freeSlots[--freeCount] : count++;
            }
        }
        return new SlotAssignment(slotOf, count);
    }

    /** The number of {@code long} words that a set of slots takes. */
    public int wordCount() {
        return Math.max(1, (count + 63) >>> 6);
    }
}
