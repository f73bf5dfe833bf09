package dev.binnacle.checker.configuration;

import dev.binnacle.checker.compiled.CompiledPart;
import dev.binnacle.checker.compiled.PartOperations;
import dev.binnacle.checker.compiled.UnknownOperationClasses;
import dev.binnacle.checker.model.Effect;
import dev.binnacle.history.History;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A position between two events of a part, with everything that real time alone determines there: the open operations,
 * and how many unknown operations of each class were called. Moves forward and backward.
 */
public final class SearchPosition {
    private static final int[] EMPTY = {};

    private final CompiledPart part;
    private final int[] classesByExpiry; // in order of expiry
    private final int[] availableAtExpiry; // by class; to undo its expiry

    private int position;
    private int nextExpiry;
    /** Open operations that return, ordered by return. */
    private int[] openOperations = new int[8];

    private int openCount;
    /** Classes of unknown operations that are live and have at least one operation called; unordered. */
    private int[] liveClasses = new int[8];

    private int liveClassCount;
    private final int[] available; // by counter
    private final long[] observationSlots; // slots of open observations
    private final long[] writeSlots; // slots of open blind writes
    private final long[] mutationSlots; // slots of open operations that change the state

    public SearchPosition(CompiledPart part) {
        this.part = part;
        UnknownOperationClasses unknown = part.unknownClasses();
        classesByExpiry = byExpiry(unknown);
        availableAtExpiry = new int[unknown.count()];
        available = new int[unknown.counterCount()];
        int wordCount = part.slots().wordCount();
        observationSlots = new long[wordCount];
        writeSlots = new long[wordCount];
        mutationSlots = new long[wordCount];
    }

    private static int[] byExpiry(UnknownOperationClasses unknown) {
        if (unknown.count() == 0) {
            return EMPTY; // the case of most small parts
        }
        return IntStream.range(0, unknown.count())
                .filter(unknownClass -> isExpiring(unknown.expiresAt()[unknownClass]))
                .boxed()
                .sorted((left, right) -> Integer.compare(unknown.expiresAt()[left], unknown.expiresAt()[right]))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private static boolean isExpiring(int expiresAt) {
        return expiresAt >= 0 && expiresAt != PartOperations.NEVER;
    }

    public int position() {
        return position;
    }

    public boolean isAtEnd() {
        return position == part.events().length;
    }

    public int event() {
        return part.events()[position];
    }

    public int openCount() {
        return openCount;
    }

    public int openOperation(int index) {
        return openOperations[index];
    }

    public int liveClassCount() {
        return liveClassCount;
    }

    public int liveClass(int index) {
        return liveClasses[index];
    }

    public int available(int counter) {
        return available[counter];
    }

    public boolean hasUnknownOperations() {
        return liveClassCount > 0
                || (available.length > 0 && available[UnknownOperationClasses.UNOBSERVED_COUNTER] > 0);
    }

    public long[] observationSlots() {
        return observationSlots;
    }

    public long[] writeSlots() {
        return writeSlots;
    }

    public long[] mutationSlots() {
        return mutationSlots;
    }

    public void moveForward() {
        int event = part.events()[position];
        int operation = History.operationOf(event);
        if (History.isReturn(event)) {
            removeOpen(operation);
        } else if (part.slots().slotOf()[operation] >= 0) {
            addOpen(operation);
        } else {
            callUnknown(operation, 1);
        }
        while (nextExpiry < classesByExpiry.length
                && part.unknownClasses().expiresAt()[classesByExpiry[nextExpiry]] == position) {
            expire(classesByExpiry[nextExpiry++]);
        }
        position++;
    }

    public void moveBackward() {
        position--;
        while (nextExpiry > 0 && part.unknownClasses().expiresAt()[classesByExpiry[nextExpiry - 1]] == position) {
            undoExpiry(classesByExpiry[--nextExpiry]);
        }
        int event = part.events()[position];
        int operation = History.operationOf(event);
        if (History.isReturn(event)) {
            addOpen(operation);
        } else if (part.slots().slotOf()[operation] >= 0) {
            removeOpen(operation);
        } else {
            callUnknown(operation, -1);
        }
    }

    /** The class that expired with the last event, for {@code index} from 0; -1 after the last one. */
    public int expiredClass(int index) {
        int at = nextExpiry - 1 - index;
        boolean hasJustExpired = at >= 0 && part.unknownClasses().expiresAt()[classesByExpiry[at]] == position - 1;
        return hasJustExpired ? classesByExpiry[at] : -1;
    }

    public boolean isBlindWrite(int unknownClass) {
        return part.specification().effect(part.unknownClasses().actions()[unknownClass]) == Effect.OVERWRITES;
    }

    private void callUnknown(int operation, int amount) {
        UnknownOperationClasses unknown = part.unknownClasses();
        int unknownClass = unknown.classOf()[operation];
        if (unknown.expiresAt()[unknownClass] < position) {
            if (isBlindWrite(unknownClass)) {
                available[UnknownOperationClasses.UNOBSERVED_COUNTER] += amount;
            }
            return;
        }
        int counter = unknown.counterOf()[unknownClass];
        if (amount > 0 && available[counter] == 0) {
            addLiveClass(unknownClass);
        }
        available[counter] += amount;
        if (amount < 0 && available[counter] == 0) {
            removeLiveClass(unknownClass);
        }
    }

    private void expire(int unknownClass) {
        int counter = part.unknownClasses().counterOf()[unknownClass];
        availableAtExpiry[unknownClass] = available[counter];
        if (isBlindWrite(unknownClass)) {
            available[UnknownOperationClasses.UNOBSERVED_COUNTER] += available[counter];
        }
        available[counter] = 0;
        removeLiveClass(unknownClass);
    }

    private void undoExpiry(int unknownClass) {
        int counter = part.unknownClasses().counterOf()[unknownClass];
        available[counter] = availableAtExpiry[unknownClass];
        if (isBlindWrite(unknownClass)) {
            available[UnknownOperationClasses.UNOBSERVED_COUNTER] -= available[counter];
        }
        addLiveClass(unknownClass);
    }

    private void addLiveClass(int unknownClass) {
        if (liveClassCount == liveClasses.length) {
            liveClasses = Arrays.copyOf(liveClasses, liveClassCount * 2);
        }
        liveClasses[liveClassCount++] = unknownClass;
    }

    private void removeLiveClass(int unknownClass) {
        for (int index = 0; index < liveClassCount; index++) {
            if (liveClasses[index] == unknownClass) {
                liveClasses[index] = liveClasses[--liveClassCount];
                return;
            }
        }
    }

    private void addOpen(int operation) {
        if (openCount == openOperations.length) {
            openOperations = Arrays.copyOf(openOperations, openCount * 2);
        }
        int[] returnAt = part.operations().returnAt();
        int at = openCount++;
        while (at > 0 && returnAt[openOperations[at - 1]] > returnAt[operation]) {
            openOperations[at] = openOperations[at - 1];
            at--;
        }
        openOperations[at] = operation;
        toggleSlot(operation);
    }

    private void removeOpen(int operation) {
        int at = 0;
        while (openOperations[at] != operation) {
            at++;
        }
        System.arraycopy(openOperations, at + 1, openOperations, at, --openCount - at);
        toggleSlot(operation);
    }

    private void toggleSlot(int operation) {
        int slot = part.slots().slotOf()[operation];
        long bit = 1L << slot;
        int word = slot >>> 6;
        switch (part.effect(operation)) {
            case OBSERVES -> observationSlots[word] ^= bit;
            case OVERWRITES -> {
                writeSlots[word] ^= bit;
                mutationSlots[word] ^= bit;
            }
            case CHANGES -> mutationSlots[word] ^= bit;
        }
    }
}
