package dev.binnacle.checker.fastpath;

import dev.binnacle.checker.compiled.CompiledPart;
import dev.binnacle.checker.compiled.GuardedSpecification;
import dev.binnacle.checker.compiled.PartOperations;
import dev.binnacle.checker.search.SearchResult;
import java.util.Arrays;
import java.util.Optional;

/**
 * Checks registers whose values are written at most once, in O(n log n) (Gibbons and Korach 1997, extended by
 * compare-and-set).
 *
 * <p>The readers of a value follow its writer without a change in between, and so do the values that compare-and-sets
 * derive from one another. Together they form a block whose order is known. Let {@code earliestReturn} and {@code
 * latestCall} be those of a block's operations. If {@code earliestReturn < latestCall}, the register holds the block's
 * values during that whole interval, a forward zone. Otherwise a single instant between them suffices, a backward zone.
 * An order exists if and only if each block is consistent by itself, no two forward zones overlap, and no backward zone
 * lies within a forward one. A block is identified by its first state.
 *
 * <p>{@link FailedCasPlacement} inserts failed compare-and-sets afterwards.
 */
public final class ZoneChecker {
    private static final int NONE = -1;

    private final CompiledPart part;
    private final GuardedSpecification<?> specification;
    private final int[] writerOf; // by state: the operation that writes it; NONE for the initial state
    private final int[] successor; // by state: the one that a compare-and-set changes it to
    private final int[] happenedBy; // by operation: a return that proves that it happened, or NEVER
    private final int[] earliestReturn; // by block: earliest return
    private final int[] latestCall; // by block: latest call
    private final int[] latestReturn; // by block: latest return
    private final int[] blockStart; // by block: its range in the sequence
    private final int[] blockEnd;
    private final int[] sequence; // all operations except failed ones, block after block
    private int[] forwardZones = new int[0]; // blocks with forward zones, in order of time
    private int violationEvent = PartOperations.NEVER; // the earliest return by which a violation is proved

    private ZoneChecker(CompiledPart part, GuardedSpecification<?> specification) {
        int states = specification.stateCount();
        this.part = part;
        this.specification = specification;
        this.writerOf = filled(states, NONE);
        this.successor = filled(states, NONE);
        this.happenedBy = filled(part.size(), PartOperations.NEVER);
        this.earliestReturn = filled(states, PartOperations.NEVER);
        this.latestCall = filled(states, NONE);
        this.latestReturn = filled(states, NONE);
        this.blockStart = new int[states];
        this.blockEnd = new int[states];
        this.sequence = new int[part.size()];
    }

    private static int[] filled(int size, int value) {
        int[] array = new int[size];
        Arrays.fill(array, value);
        return array;
    }

    /** Empty if the part is not of this kind, or if zones cannot decide it. */
    public static Optional<SearchResult> check(CompiledPart part) {
        if (!(part.specification() instanceof GuardedSpecification<?> specification)) {
            return Optional.empty();
        }
        ZoneChecker checker = new ZoneChecker(part, specification);
        return checker.findWriters() ? checker.check() : Optional.empty();
    }

    /** False if a value is written twice. */
    private boolean findWriters() {
        for (int operation = 0; operation < part.size(); operation++) {
            int written = specification.nextState(part.action(operation));
            if (written != NONE) {
                if (writerOf[written] != NONE || written == specification.initialState()) {
                    return false;
                }
                writerOf[written] = operation;
            }
        }
        return true;
    }

    private Optional<SearchResult> check() {
        for (int operation = 0; operation < part.size(); operation++) {
            if (!part.isUnknown(operation)) {
                markHappened(operation, part.operations().returnAt()[operation]);
            }
        }
        int length = violationEvent == PartOperations.NEVER ? arrangeBlocks() : 0;
        if (violationEvent == PartOperations.NEVER) {
            compareZones();
        }
        return violationEvent == PartOperations.NEVER
                ? FailedCasPlacement.insertFailed(part, specification, order(length))
                : Optional.of(new SearchResult.Violation(violationEvent));
    }

    /** Marks an operation as happened, and with it the writer of each value that it depends on. */
    private void markHappened(int operation, int event) {
        int at = operation;
        while (at != NONE && happenedBy[at] == PartOperations.NEVER) {
            happenedBy[at] = event;
            int required = requiredState(at);
            if (required == GuardedSpecification.ALWAYS) {
                return;
            }
            int written = specification.nextState(part.action(at));
            if (written != NONE) {
                if (successor[required] != NONE) {
                    recordViolation(Math.max(event, happenedBy[writerOf[successor[required]]]));
                }
                successor[required] = written;
            }
            at = writerOf[required];
            if (at == NONE && required != specification.initialState()) {
                recordViolation(event);
            }
        }
    }

    private void recordViolation(int event) {
        violationEvent = Math.min(violationEvent, event);
    }

    /** The state that the operation requires, if it requires one. */
    private int requiredState(int operation) {
        int action = part.action(operation);
        return specification.isGuardNegated(action) ? GuardedSpecification.ALWAYS : specification.guard(action);
    }

    private boolean isReader(int operation) {
        return specification.nextState(part.action(operation)) == NONE
                && !specification.isGuardNegated(part.action(operation));
    }

    /** Arranges all blocks in the sequence and measures them. Returns the number of operations. */
    private int arrangeBlocks() {
        int[] nextReader = filled(part.size(), NONE);
        int[] firstReader = filled(writerOf.length, NONE);
        int expected = 0;
        int lastReturn = 0;
        for (int operation = part.size() - 1; operation >= 0; operation--) {
            if (isReader(operation)) {
                nextReader[operation] = firstReader[requiredState(operation)];
                firstReader[requiredState(operation)] = operation;
            }
            if (happenedBy[operation] != PartOperations.NEVER) {
                lastReturn = Math.max(lastReturn, happenedBy[operation]);
                expected += specification.isGuardNegated(part.action(operation)) ? 0 : 1;
            }
        }
        earliestReturn[specification.initialState()] = NONE; // written before all operations
        int length = 0;
        for (int block = 1; block < writerOf.length; block++) {
            if (beginsBlock(block)) {
                blockStart[block] = length;
                for (int state = block; state != NONE; state = successor[state]) {
                    if (writerOf[state] != NONE) {
                        sequence[length++] = writerOf[state];
                    }
                    for (int reader = firstReader[state]; reader != NONE; reader = nextReader[reader]) {
                        sequence[length++] = reader;
                    }
                }
                blockEnd[block] = length;
                measure(block);
            }
        }
        if (length < expected) {
            recordViolation(lastReturn); // a cycle of compare-and-sets, each of which requires the previous one
        }
        return length;
    }

    private boolean beginsBlock(int state) {
        int writer = writerOf[state];
        return writer == NONE
                ? state == specification.initialState()
                : happenedBy[writer] != PartOperations.NEVER && requiredState(writer) == GuardedSpecification.ALWAYS;
    }

    private void measure(int block) {
        boolean isInOrder = true;
        for (int index = blockStart[block]; index < blockEnd[block]; index++) {
            int operation = sequence[index];
            int returnAt = part.operations().returnAt()[operation];
            isInOrder &= returnAt > latestCall[block];
            earliestReturn[block] = Math.min(earliestReturn[block], returnAt);
            latestCall[block] = Math.max(latestCall[block], part.operations().callAt()[operation]);
            latestReturn[block] =
                    returnAt == PartOperations.NEVER ? latestReturn[block] : Math.max(latestReturn[block], returnAt);
        }
        if (!isInOrder) {
            recordViolation(latestReturn[block]);
        }
    }

    private void compareZones() {
        forwardZones = sorted(true);
        for (int index = 1; index < forwardZones.length; index++) {
            if (latestCall[forwardZones[index - 1]] > earliestReturn[forwardZones[index]]) {
                recordViolation(overlapEvent(forwardZones[index - 1], forwardZones[index]));
            }
        }
        for (int block = 1; block < writerOf.length; block++) {
            if (earliestReturn[block] > latestCall[block] && earliestReturn[block] != PartOperations.NEVER) {
                int around = enclosingForwardZone(block);
                if (around > 0) {
                    recordViolation(overlapEvent(block, around));
                }
            }
        }
    }

    /** An event by which both blocks are complete enough to contradict each other. */
    private int overlapEvent(int one, int other) {
        return Math.max(latestReturn[one], latestReturn[other]);
    }

    /** Blocks in order of time: those with forward zones by their start, or all of them, each at its own instant. */
    private int[] sorted(boolean isForwardOnly) {
        long[] keys = new long[writerOf.length];
        int count = 0;
        for (int block = 1; block < writerOf.length; block++) {
            if (isForwardOnly ? earliestReturn[block] < latestCall[block] : blockEnd[block] > blockStart[block]) {
                long instant = isForwardOnly ? earliestReturn[block] + 1 : instant(block);
                keys[count++] = (instant << 32) | block;
            }
        }
        Arrays.sort(keys, 0, count);
        int[] blocks = new int[count];
        for (int index = 0; index < count; index++) {
            blocks[index] = (int) keys[index];
        }
        return blocks;
    }

    /** The forward zone that contains a backward zone, or 0. */
    private int enclosingForwardZone(int block) {
        int low = forwardZonesBefore(latestCall[block]);
        return low > 0 && earliestReturn[block] < latestCall[forwardZones[low - 1]] ? forwardZones[low - 1] : 0;
    }

    /** How many forward zones start before an event. */
    private int forwardZonesBefore(int event) {
        int low = 0;
        int high = forwardZones.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (earliestReturn[forwardZones[middle]] < event) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * The instant of a block, as twice an event position so that backward zones fit in between: the start of a forward
     * zone, or an instant of a backward zone that no forward zone covers.
     */
    private int instant(int block) {
        int late = 2 * (earliestReturn[block] + 1);
        int low = earliestReturn[block] < latestCall[block] ? 0 : forwardZonesBefore(earliestReturn[block]);
        if (low == 0) {
            return late;
        }
        // The instant just before the earliest return lies within the zone, but a
        // forward zone may have started in the meantime.
        int around = forwardZones[low - 1];
        return earliestReturn[block] <= latestCall[around] && latestCall[block] < earliestReturn[around]
                ? 2 * (earliestReturn[around] + 1) - 1
                : late;
    }

    private int[] order(int length) {
        int[] order = new int[length];
        int count = 0;
        for (int block : sorted(false)) {
            int size = blockEnd[block] - blockStart[block];
            System.arraycopy(sequence, blockStart[block], order, count, size);
            count += size;
        }
        return order;
    }
}
