package dev.binnacle.checker.reference;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Small histories of each workload, with results that are often wrong. */
final class RandomWorkloads {
    private RandomWorkloads() {}

    static List<Call> generate(Random random, String workload) {
        Recorder recorder = new Recorder(random);
        boolean readsSeveral = random.nextBoolean();
        for (int count = 2 + random.nextInt(7); count > 0; count--) {
            add(recorder, workload, readsSeveral);
        }
        return recorder.calls();
    }

    private static void add(Recorder recorder, String workload, boolean readsSeveral) {
        Object key = recorder.key();
        Long number = recorder.pick(1L, 2L, 2L, 13L);
        Object numberOrNil = recorder.pick(true, false, false) ? null : number;
        boolean isRead = recorder.pick(true, true, false, !workload.equals("causal") && !workload.equals("set-full"));
        String outcome = recorder.outcome();
        if (!isRead) {
            switch (workload) {
                case "bank" ->
                    recorder.add(key, "transfer", Map.of("from", "x", "to", "y", "amount", number), null, outcome);
                case "long-fork" ->
                    recorder.add(key, "write", List.of(List.of("w", recorder.pick("x", "y", "z"), 1L)), null, outcome);
                default ->
                    recorder.add(
                            key,
                            workload.equals("set-full")
                                    ? recorder.pick("add", "broadcast")
                                    : workload.equals("eventual-counter") ? "add" : "write",
                            number,
                            null,
                            outcome);
            }
        } else if (workload.equals("long-fork") || (workload.equals("monotonic") && readsSeveral)) {
            List<String> keys = recorder.pick(
                    List.of("x", "y"),
                    List.of("y", "x", "z"),
                    List.of("y", "z"),
                    List.of("x"),
                    recorder.pick(List.of("x", "y"), List.of("x", "y", "x")));
            Long value =
                    workload.equals("long-fork") && recorder.pick(true, true, true, true, true, false) ? 1L : number;
            recorder.add(
                    key,
                    "read",
                    keys.stream().map(each -> Arrays.asList("r", each, null)).toList(),
                    keys.stream()
                            .map(each -> Arrays.asList("r", each, recorder.pick(true, false) ? value : null))
                            .toList(),
                    outcome);
        } else {
            Object result = switch (workload) {
                case "bank" ->
                    recorder.pick(true, true, true, false)
                            ? recorder.pick(true, true, true, true, false)
                                    ? Map.of("x", 4L, "y", 6L)
                                    : Map.of("x", 4L, "y", 6L, "z", 0L)
                            : numberOrNil == null ? null : Map.of("x", number, "y", recorder.pick(10 - number, 9L));
                case "set-full" ->
                    numberOrNil == null
                            ? null
                            : recorder.pick(Set.of(), Set.of(number), Set.of(1L, 2L), List.of(2L, number));
                default -> numberOrNil;
            };
            recorder.add(key, "read", null, result, outcome);
        }
    }
}
