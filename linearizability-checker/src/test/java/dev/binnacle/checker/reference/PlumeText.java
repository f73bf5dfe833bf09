package dev.binnacle.checker.reference;

import dev.binnacle.checker.cycles.ConsistencyModel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/** Histories in the text format of Plume, as lines of five fields: function, key, value, session and transaction. */
final class PlumeText {
    static final List<String> LEVELS = Arrays.stream(ConsistencyModel.values())
            .filter(model -> !model.implies(ConsistencyModel.STRONG_READ_COMMITTED))
            .map(ConsistencyModel::toString)
            .toList();

    private PlumeText() {}

    static List<List<Object>> generate(Random random) {
        List<List<Object>> lines = new ArrayList<>();
        List<Call> calls = RandomTransactions.generate(random, false, 0L);
        for (int number = 0; number < calls.size(); number++) {
            Call call = calls.get(number);
            for (Object each : (List<?>) Objects.requireNonNull(call.is("ok") ? call.result() : call.argument())) {
                List<?> step = (List<?>) each;
                lines.add(new ArrayList<>(List.of(
                        step.get(0),
                        (long) step.get(1).toString().charAt(0) - 'x',
                        step.get(2) == null ? 0L : step.get(2),
                        (long) call.interval().client(),
                        call.is("ok") ? (long) number : -1L)));
            }
        }
        return lines;
    }

    static byte[] write(List<List<Object>> lines) {
        return lines.stream()
                .map(line -> "%s(%s,%s,%s,%s)\n".formatted(line.toArray()))
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns empty if the lines are no history. */
    static Optional<Boolean> isValid(String level, List<List<Object>> lines) {
        Map<Object, List<List<Object>>> transactions = new LinkedHashMap<>();
        for (List<Object> line : lines) {
            if (!List.of("r", "w").contains(line.get(0))
                    || !line.stream().skip(1).allMatch(Long.class::isInstance)) {
                return Optional.empty();
            }
            transactions
                    .computeIfAbsent(line.get(4).equals(-1L) ? new Object() : line.get(4), each -> new ArrayList<>())
                    .add(line);
        }
        List<Call> calls = new ArrayList<>();
        for (List<List<Object>> own : transactions.values()) {
            int session = ((Long) own.get(0).get(3)).intValue();
            String outcome = own.get(0).get(4).equals(-1L) ? "fail" : "ok";
            if (own.stream().anyMatch(line -> !line.get(3).equals((long) session))) {
                return Optional.empty();
            }
            boolean statesInitialValues = own.stream()
                            .allMatch(line ->
                                    line.get(0).equals("w") && line.get(2).equals(0L))
                    && calls.stream()
                            .noneMatch(call -> call.is("ok") && call.interval().client() == session);
            List<List<Object>> steps =
                    own.stream().map(line -> line.subList(0, 3)).toList();
            if (!statesInitialValues) {
                calls.add(new Call(
                        new Call.Interval(session, 2L * calls.size(), 2L * calls.size() + 1),
                        null,
                        "txn",
                        steps,
                        steps,
                        outcome));
            }
        }
        return Optional.of(TransactionReference.isValid(level, false, 0L, calls));
    }
}
