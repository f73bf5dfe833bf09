package dev.binnacle.node.space;

/** How near the store is to one of its limits, and so which writes it accepts. Deletes and compactions always pass. */
enum Fullness {
    ROOMY,
    /** A warning is logged. */
    NEARLY_FULL,
    /** Only puts that replace a value by one that is not larger. They add to the history until it is compacted. */
    FULL,
    /** Only small ones of those, such as the key of Kubernetes' compactor and the leases of its leaders. */
    OVERFULL,
    /** No puts. */
    EXHAUSTED;

    /** A full store must shrink by this part of its limit before it counts as having room again. */
    private static final int RELIEF_FRACTION = 32;

    /** A store is nearly full when this part of its limit is left. */
    private static final int MARGIN_FRACTION = 5;

    /** How many times the margin is left of the quota or the heap. */
    static double room(long usedBytes, long limitBytes) {
        return MARGIN_FRACTION * (1 - (double) usedBytes / limitBytes);
    }

    boolean isAtLeast(Fullness other) {
        return compareTo(other) >= 0;
    }

    Fullness max(Fullness other) {
        return isAtLeast(other) ? this : other;
    }

    Fullness min(Fullness other) {
        return isAtLeast(other) ? other : this;
    }

    /** The fullness that follows this one for the quota or the heap. */
    Fullness ofUse(long usedBytes, long limitBytes) {
        long excessBytes = usedBytes - limitBytes;
        if (excessBytes >= limitBytes / 8) {
            return excessBytes >= limitBytes / 4 ? EXHAUSTED : OVERFULL;
        }
        if (excessBytes >= (isAtLeast(FULL) ? -limitBytes / RELIEF_FRACTION : 0)) {
            return FULL;
        }
        return excessBytes >= -limitBytes / MARGIN_FRACTION ? NEARLY_FULL : ROOMY;
    }

    /** The fullness that follows this one for a disk. */
    Fullness ofDisk(long freeBytes, long reserveBytes) {
        if (freeBytes < reserveBytes / 2) {
            return freeBytes < reserveBytes / 4 ? EXHAUSTED : OVERFULL;
        }
        if (freeBytes < reserveBytes + (isAtLeast(FULL) ? reserveBytes / 8 : 0)) {
            return FULL;
        }
        return freeBytes < 2 * reserveBytes ? NEARLY_FULL : ROOMY;
    }
}
