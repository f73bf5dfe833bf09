package dev.binnacle.backup.ship;

import java.time.Duration;

/**
 * What a backup keeps. Days, weeks and months are those of UTC, and only those count that have a base.
 *
 * @param window how far back every moment stays restorable
 * @param dailyCount of the newest days whose first base is kept, also beyond the window
 */
public record RetentionPolicy(Duration window, int dailyCount, int weeklyCount, int monthlyCount) {
    public static final RetentionPolicy DEFAULT = of(Duration.ofDays(14));

    public RetentionPolicy {
        if (dailyCount < 0 || weeklyCount < 0 || monthlyCount < 0) {
            throw new IllegalArgumentException("the number of daily, weekly or monthly bases cannot be negative");
        }
    }

    /** Keeps nothing beyond the window. */
    public static RetentionPolicy of(Duration window) {
        return new RetentionPolicy(window, 0, 0, 0);
    }
}
