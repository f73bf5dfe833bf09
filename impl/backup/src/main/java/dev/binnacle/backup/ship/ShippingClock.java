package dev.binnacle.backup.ship;

import java.util.function.LongSupplier;

/**
 * @param monotonicMs for every wait
 * @param wallMs since 1970, for the times of points
 */
public record ShippingClock(LongSupplier monotonicMs, LongSupplier wallMs) {
    long nowMs() {
        return monotonicMs.getAsLong();
    }

    long wallTimeMs() {
        return wallMs.getAsLong();
    }
}
