package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.Point;

/**
 * Decides when a member reads the timelines, bases and verifications of the target. That takes four to six requests, so
 * it is rare where requests are billed.
 */
final class SurveySchedule {
    private static final long INTERVAL_MS = 10_000;
    private static final long BILLED_BUSY_MS = 60_000;
    private static final long BILLED_IDLE_MS = 300_000;
    private static final long BILLED_FOLLOWER_MS = 3_600_000;
    private static final long RETRY_MS = 1_000;

    private final ShippingContext context;
    private long surveyedAtMs;
    private long surveyedIndex;
    private long requestedMs;
    private long healthyAtMs;

    SurveySchedule(ShippingContext context) {
        this.context = context;
        this.surveyedAtMs = context.nowMs();
        this.requestedMs = surveyedAtMs;
        this.healthyAtMs = surveyedAtMs;
    }

    void requestNow() {
        requestedMs = context.nowMs();
    }

    void requestSoon() {
        requestedMs = Math.min(requestedMs, surveyedAtMs + INTERVAL_MS);
    }

    /** A write may have failed because the target has lost the timeline. */
    void onFailure(boolean isRefused) {
        if (!isRefused) {
            requestedMs = Math.min(requestedMs, surveyedAtMs + 2 * RETRY_MS);
        }
    }

    void onSurvey(Point newest) {
        surveyedAtMs = context.nowMs();
        surveyedIndex = newest.index();
        requestedMs = Long.MAX_VALUE;
    }

    /** @param isHealthy whether the newest changes can be restored. The longer they cannot, the rarer it looks */
    boolean isDue(boolean isWriter, boolean isHealthy, Point newest) {
        long nowMs = context.nowMs();
        boolean isBilled = context.target().isBilled();
        long intervalMs;
        if (!isHealthy) {
            intervalMs = Math.min(isBilled ? BILLED_BUSY_MS : INTERVAL_MS, (nowMs - healthyAtMs) / 20);
        } else {
            healthyAtMs = nowMs;
            long writerMs = newest.index() > surveyedIndex ? BILLED_BUSY_MS : BILLED_IDLE_MS;
            intervalMs = !isBilled ? INTERVAL_MS : isWriter ? writerMs : BILLED_FOLLOWER_MS;
        }
        return nowMs >= requestedMs || nowMs - surveyedAtMs >= Math.max(RETRY_MS, intervalMs);
    }
}
