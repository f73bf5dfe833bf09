package dev.binnacle.harness;

import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The rates and the latencies of the calls over time, as the charts of {@code timeaxis.js} take them. */
final class CallCharts {
    static final String ALL = "all calls";

    private static final long STEP_NS_MIN = 1_000_000_000;
    private static final int STEPS_MAX = 600;
    private static final int FUNCTIONS_MAX = 20;

    private final Failures failures;
    private final long stepNs;
    private final int stepCount;
    private final Map<String, int[]> answeredCounts = new TreeMap<>(); // by node
    private final int[] unknownCounts;
    private final Map<String, Map<Integer, LongStream.Builder>> latenciesUs = new TreeMap<>(); // by tag and step

    /** An answer counts at its return, and a call without one at its start. */
    CallCharts(History history, Failures failures, long endNs) {
        this.failures = failures;
        this.stepNs = STEP_NS_MIN * (endNs / STEP_NS_MIN / STEPS_MAX + 1);
        this.stepCount = (int) (endNs / stepNs + 1);
        this.unknownCounts = new int[stepCount];
        Map<Integer, String> nodes = new HashMap<>(); // by client
        for (int call = 0; call < history.size(); call++) {
            int known = call;
            Shape shape = history.shape(call);
            if (shape.outcome() == Outcome.UNKNOWN) {
                unknownCounts[stepOf(history.callNs(call))]++;
            } else if (shape.outcome() == Outcome.OK || !shape.function().equals("txn")) { // or else it has failed
                String node = nodes.computeIfAbsent(history.client(call), _ -> nodeOf(history, known));
                addAnswer(node, shape.function(), history.callNs(call), history.returnNs(call));
            }
        }
    }

    /** The node at which the client of a call has begun. */
    static String nodeOf(History history, int call) {
        return history.clientName(call).replaceAll("^client |/.*", "");
    }

    private int stepOf(long atNs) {
        return Math.clamp(atNs / stepNs, 0, stepCount - 1);
    }

    private void addAnswer(String node, String function, long callNs, long returnNs) {
        int step = stepOf(returnNs);
        answeredCounts.computeIfAbsent(node, _ -> new int[stepCount])[step]++;
        boolean hasRoom = latenciesUs.size() <= answeredCounts.size() + FUNCTIONS_MAX;
        for (String tag : List.of(ALL, node, function)) {
            if (!tag.equals(function) || hasRoom || latenciesUs.containsKey(tag)) {
                latenciesUs
                        .computeIfAbsent(tag, _ -> new HashMap<>())
                        .computeIfAbsent(step, _ -> LongStream.builder())
                        .add(Math.max(1, (returnNs - callNs) / 1_000));
            }
        }
    }

    private double[] middles() {
        return IntStream.range(0, stepCount)
                .mapToDouble(step -> (step + 0.5) * stepNs / 1e9)
                .toArray();
    }

    private double[] rates(int[] counts) {
        return IntStream.of(counts).mapToDouble(count -> count * 1e9 / stepNs).toArray();
    }

    Map<String, Object> throughput() {
        int[] failedCounts = IntStream.range(0, stepCount)
                .map(step -> failures.countWithoutEffect(step * stepNs, (step + 1) * stepNs))
                .toArray();
        return Map.of(
                "at", middles(),
                "workloads", List.copyOf(answeredCounts.keySet()),
                "ok", answeredCounts.values().stream().map(this::rates).toList(),
                "fail", rates(failedCounts),
                "info", rates(unknownCounts));
    }

    /** Percentiles in microseconds, of all calls, of each node and of each function. It can be called once. */
    Map<String, Object> latency() {
        Map<String, Object> byTag = new LinkedHashMap<>();
        byTag.put(ALL, percentiles(Map.of()));
        latenciesUs.forEach((tag, byStep) -> byTag.put(tag, percentiles(byStep)));
        return byTag;
    }

    private Map<String, Object> percentiles(Map<Integer, LongStream.Builder> byStep) {
        List<@Nullable Long> medians = new ArrayList<>();
        List<@Nullable Long> tails = new ArrayList<>();
        List<@Nullable Long> maxima = new ArrayList<>();
        for (int step = 0; step < stepCount; step++) {
            long[] sorted = byStep.getOrDefault(step, LongStream.builder())
                    .build()
                    .sorted()
                    .toArray();
            medians.add(percentile(sorted, 0.5));
            tails.add(percentile(sorted, 0.99));
            maxima.add(percentile(sorted, 1));
        }
        return Map.of("at", middles(), "p50", medians, "p99", tails, "max", maxima);
    }

    private static @Nullable Long percentile(long[] sorted, double share) {
        return sorted.length == 0 ? null : Long.valueOf(sorted[(int) Math.ceil(share * sorted.length) - 1]);
    }
}
