package dev.binnacle.faults.injection;

import dev.binnacle.faults.client.CallResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Repeats a request on several threads for each member. A thread ends at its first failure. */
final class ConcurrentRequests {
    private static final int THREADS_PER_MEMBER = 4;

    private final List<CompletableFuture<String>> failures = new ArrayList<>();
    private final AtomicInteger remainingCount;

    private ConcurrentRequests(int count) {
        this.remainingCount = new AtomicInteger(count);
    }

    /**
     * @param count of the requests to all members together
     * @param request sends one request to the given member, with a time-out
     */
    static ConcurrentRequests start(List<String> members, int count, Function<String, CallResult> request) {
        ConcurrentRequests requests = new ConcurrentRequests(count);
        for (String member : members) {
            for (int i = 0; i < THREADS_PER_MEMBER; i++) {
                requests.failures.add(CompletableFuture.supplyAsync(
                        () -> requests.repeat(member, request),
                        Thread.ofVirtual().name("fault-" + member)::start));
            }
        }
        return requests;
    }

    private String repeat(String member, Function<String, CallResult> request) {
        while (remainingCount.getAndDecrement() > 0) {
            CallResult result = request.apply(member);
            if (!result.isOk()) {
                return member + ": " + result.error();
            }
        }
        return "";
    }

    /** Waits for all requests, and returns the different failures. */
    List<String> await() {
        return failures.stream()
                .map(CompletableFuture::join)
                .filter(failure -> !failure.isEmpty())
                .distinct()
                .toList();
    }

    /** As {@link #await}, but starts no further request. */
    List<String> stop() {
        remainingCount.set(0);
        return await();
    }
}
