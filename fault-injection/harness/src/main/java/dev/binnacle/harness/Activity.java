package dev.binnacle.harness;

import dev.binnacle.harness.nemesis.RunClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the clients see of each function at each node. It is compared with what they saw in a <em>calm</em>, a time
 * without faults, because a correct system may refuse some calls at some nodes. Thread-safe.
 */
final class Activity {
    /** A function that had no answer at a node for this long was out of service there. */
    private static final long OUTAGE_NS_MIN = 1_000_000_000;

    private static final long NEVER = -1;

    record Counts(long answered, long failed) {
        Counts minus(Counts earlier) {
            return new Counts(answered - earlier.answered, failed - earlier.failed);
        }

        @Override
        public String toString() {
            return answered + "/" + failed;
        }
    }

    /** One function at one node. */
    private static final class Service {
        final String node;
        final String function;
        long answeredCallNs = NEVER; // when the latest call began that has been answered
        long answerNs = NEVER;
        long failureNs = NEVER;
        long returnNs = NEVER; // the end of the latest outage
        long firstAnswerInCalmNs = NEVER;
        boolean hasFailedInCalm;
        boolean hasServedInAnyCalm;

        Service(String node, String function) {
            this.node = node;
            this.function = function;
        }

        boolean isFailing() {
            return failureNs > answerNs;
        }

        boolean wasSteady() {
            return firstAnswerInCalmNs != NEVER && !hasFailedInCalm;
        }

        boolean servedInCalmAt(long timeNs) {
            return firstAnswerInCalmNs != NEVER
                    && firstAnswerInCalmNs <= timeNs
                    && (!isFailing() || answerNs >= timeNs);
        }
    }

    private final RunClock clock;
    private final long slowCallNs; // a quicker answer shows no outage, because a busy machine slows calls too
    private final Map<List<String>, Service> services = new LinkedHashMap<>();
    private final Map<String, Long> unreachableNs = new HashMap<>(); // by node
    private final Map<String, Long> servingNodeCounts = new TreeMap<>(); // by function: the most at once in a calm
    private long calmSinceNs; // NEVER between calms
    private long answeredCount;
    private long failedCount;

    Activity(RunClock clock, Duration timeout) {
        this.slowCallNs = Math.max(OUTAGE_NS_MIN, timeout.toNanos() / 2);
        this.clock = clock;
    }

    synchronized void noteCall(Node node, String function, long callNs, boolean isAnswered) {
        Service service =
                services.computeIfAbsent(List.of(node.name(), function), key -> new Service(node.name(), function));
        long nowNs = clock.nowNs();
        boolean isCalm = calmSinceNs != NEVER && callNs >= calmSinceNs;
        if (!isAnswered) {
            failedCount++;
            service.failureNs = nowNs;
            service.hasFailedInCalm |=
                    isCalm && service.firstAnswerInCalmNs != NEVER && callNs > service.firstAnswerInCalmNs;
            return;
        }
        answeredCount++;
        boolean hasFailed =
                Math.max(service.failureNs, unreachableNs.getOrDefault(node.name(), NEVER)) > service.answerNs;
        if (nowNs - service.answerNs >= OUTAGE_NS_MIN && (hasFailed || nowNs - callNs >= slowCallNs)) {
            service.returnNs = nowNs;
        }
        service.answerNs = nowNs;
        service.answeredCallNs = Math.max(service.answeredCallNs, callNs);
        if (isCalm && service.firstAnswerInCalmNs == NEVER) {
            service.firstAnswerInCalmNs = nowNs;
        }
    }

    /** A client could not connect, or has hung outside a call. */
    synchronized void noteUnreachable(Node node) {
        failedCount++;
        unreachableNs.put(node.name(), clock.nowNs());
    }

    synchronized Counts counts() {
        return new Counts(answeredCount, failedCount);
    }

    /** The first calm begins with the run. */
    synchronized void beginCalm() {
        calmSinceNs = clock.nowNs();
        for (Service service : services.values()) {
            service.firstAnswerInCalmNs = NEVER;
            service.hasFailedInCalm = false;
        }
    }

    synchronized void endCalm() {
        if (calmSinceNs == NEVER) {
            return;
        }
        calmSinceNs = NEVER;
        for (Service service : services.values()) {
            if (service.firstAnswerInCalmNs != NEVER) {
                service.hasServedInAnyCalm = true;
                long count = of(service.function)
                        .filter(other -> other.servedInCalmAt(service.firstAnswerInCalmNs))
                        .count();
                servingNodeCounts.merge(service.function, count, Math::max);
            }
        }
    }

    private Stream<Service> of(String function) {
        return services.values().stream().filter(service -> service.function.equals(function));
    }

    private Stream<Service> at(Collection<String> nodes) {
        return services.values().stream().filter(service -> nodes.contains(service.node));
    }

    /** Whether the node has answered a call that began at this time or later. */
    synchronized boolean hasAnswered(String node, long sinceNs) {
        return at(List.of(node)).anyMatch(service -> service.answeredCallNs >= sinceNs);
    }

    /**
     * Says for each function at which nodes it is missing, if fewer nodes serve it now than in a calm. Another node may
     * take the place of one, as in a system that answers only at its leader.
     */
    synchronized List<String> missingServices(long sinceNs) {
        List<String> missing = new ArrayList<>();
        servingNodeCounts.forEach((function, countBefore) -> {
            // A function that the clients do not call any more is not missing.
            Predicate<Service> serves = service -> service.answeredCallNs >= sinceNs
                    || (service.answerNs != NEVER && !service.isFailing() && hasAnswered(service.node, sinceNs));
            if (of(function).filter(serves).count() < countBefore) {
                missing.add(of(function)
                                .filter(service -> service.hasServedInAnyCalm && !serves.test(service))
                                .map(service -> service.node)
                                .sorted()
                                .collect(Collectors.joining(", "))
                        + " had answered '" + function + "' before a fault, but not");
            }
        });
        return missing;
    }

    /** Whether the node had answered in a calm, and has not since this time. */
    synchronized boolean hasFallenSilent(String node, long sinceNs) {
        return at(List.of(node)).anyMatch(service -> service.hasServedInAnyCalm) && !hasAnswered(node, sinceNs);
    }

    /** Whether these nodes together have answered each function since this time, and no steady one has failed. */
    synchronized boolean isServing(Collection<String> nodes, long faultNs, long sinceNs) {
        return answersEachFunction(nodes, faultNs, sinceNs)
                && at(nodes).filter(Service::wasSteady).noneMatch(service -> hasFailed(service, sinceNs));
    }

    /** An answer counts only if its call began after the fault. */
    synchronized boolean answersEachFunction(Collection<String> nodes, long faultNs, long sinceNs) {
        return servingNodeCounts.keySet().stream()
                .allMatch(function -> of(function)
                        .anyMatch(service -> nodes.contains(service.node)
                                && service.answerNs >= sinceNs
                                && service.answeredCallNs >= faultNs));
    }

    private boolean hasFailed(Service service, long sinceNs) {
        return Math.max(service.failureNs, unreachableNs.getOrDefault(service.node, NEVER)) >= sinceNs;
    }

    /** Whether the node has gone on to answer each function that it had answered in the last calm. */
    synchronized boolean isUndisturbed(String node, long sinceNs) {
        List<Service> before = at(List.of(node))
                .filter(service -> service.firstAnswerInCalmNs != NEVER)
                .toList();
        return !before.isEmpty()
                && before.stream()
                        .allMatch(service -> service.answeredCallNs >= sinceNs
                                && !(service.wasSteady() && hasFailed(service, sinceNs)));
    }

    /** Whether one of these nodes has had no answer since this time for a function that it served in the last calm. */
    synchronized boolean hasStoppedAnswering(Collection<String> nodes, long sinceNs) {
        return at(nodes)
                .anyMatch(service -> service.firstAnswerInCalmNs != NEVER
                        && service.answerNs < sinceNs
                        && !hasAnsweredOthersOnly(service, sinceNs));
    }

    /** Then the clients have just not called this function. */
    private boolean hasAnsweredOthersOnly(Service service, long sinceNs) {
        return !service.isFailing() && hasAnswered(service.node, sinceNs);
    }

    /** When some node has last answered a function again after an outage; negative if none has. */
    synchronized long lastReturnNs() {
        return services.values().stream()
                .mapToLong(service -> service.returnNs)
                .max()
                .orElse(NEVER);
    }
}
