package dev.binnacle.system.e2e.clients;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** What a driver has reported about one command. Thread-safe. */
final class Task {
    final String id;
    private final Set<Long> revisions = ConcurrentHashMap.newKeySet();
    private final AtomicInteger renewalCount = new AtomicInteger();
    private final Set<String> errorsSinceProgress = ConcurrentHashMap.newKeySet();
    private volatile String lastError = "";
    private volatile boolean hasSucceeded;

    Task(String id) {
        this.id = id;
    }

    void onReport(String kind, String detail) {
        switch (kind) {
            case "ok" -> hasSucceeded = true;
            case "event" -> {
                revisions.add(Long.parseLong(detail));
                errorsSinceProgress.clear();
            }
            case "renewed" -> {
                renewalCount.incrementAndGet();
                errorsSinceProgress.clear();
            }
            case "error" -> {
                lastError = detail;
                errorsSinceProgress.add(detail);
            }
            default -> throw new IllegalArgumentException("a driver has reported " + kind);
        }
    }

    String lastError() {
        return lastError;
    }

    int renewalCount() {
        return renewalCount.get();
    }

    /** @param error a pattern for a part of the expected error */
    Outcome asCall(String error) {
        if (!errorsSinceProgress.isEmpty()
                && errorsSinceProgress.stream().noneMatch(Pattern.compile(error).asPredicate())) {
            return Outcome.OTHER_ERROR;
        }
        return hasSucceeded ? Outcome.GOES_ON : withoutProgress();
    }

    /** @param written the revisions of all events that are due, ascending */
    Outcome asWatch(List<Long> written) {
        if (revisions.contains(written.getLast())) {
            return revisions.containsAll(written) ? Outcome.GOES_ON : Outcome.GAP;
        }
        return withoutProgress();
    }

    Outcome asLease(int earlierRenewalCount) {
        return renewalCount() > earlierRenewalCount ? Outcome.GOES_ON : withoutProgress();
    }

    /** An error from which the client has recovered does not excuse a later silence. */
    private Outcome withoutProgress() {
        return errorsSinceProgress.isEmpty() ? Outcome.SILENT : Outcome.ERROR;
    }
}
