package dev.binnacle.checker.workload;

import dev.binnacle.checker.model.Values;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Shape;
import dev.binnacle.history.SkippedInput;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Transfers between accounts must never change their total, which every {@code read} shows, and no balance may become
 * negative. Without a given total, reads can only be compared with each other.
 */
final class BankCheck {

    private static final int SHOWN_MAX = 3;

    private BankCheck() {}

    static Optional<WorkloadResult> check(History history, int[] operations, Object total) {
        if (total != Nil.NIL && !(Values.canonical(total) instanceof Long)) {
            throw new IllegalArgumentException("the total of a bank is a whole number, not " + total);
        }
        Map<Integer, Long> totals = new LinkedHashMap<>(); // by read
        for (int operation : operations) {
            if (Workload.isOk(history, operation, "read")) {
                Collection<?> balances = balances(history.shape(operation));
                if (balances.stream().anyMatch(each -> !(each instanceof Long amount) || amount < 0)) {
                    return Optional.of(WorkloadResult.violation(
                            List.of(shows(history, operation, "a balance that is negative or missing")),
                            List.of(operation)));
                }
                totals.put(
                        operation, balances.stream().mapToLong(Long.class::cast).sum());
            }
        }
        if (totals.size() < (total == Nil.NIL ? 2 : 1)) {
            return Optional.empty();
        }
        long expected = Values.canonical(total) instanceof Long given
                ? given
                : totals.values().iterator().next();
        List<Integer> different = totals.entrySet().stream()
                .filter(each -> each.getValue() != expected)
                .map(Map.Entry::getKey)
                .toList();
        if (different.isEmpty()) {
            return findStrayAccount(history, operations, totals.keySet())
                    .or(() -> Optional.of(WorkloadResult.valid(
                            "Each of the reads, " + totals.size() + " in all, shows a total of " + expected + ".",
                            totals.size())));
        }
        return Optional.of(
                total == Nil.NIL
                        ? disagreement(history, totals, different)
                        : wrongReads(history, totals, different, expected));
    }

    /** Only a transfer can open or close an account, so every read must show the same other accounts. */
    private static Optional<WorkloadResult> findStrayAccount(History history, int[] operations, Set<Integer> reads) {
        Set<String> named = new HashSet<>();
        for (int operation : operations) {
            Shape shape = history.shape(operation);
            if (shape.function().equals("transfer")) {
                if (!(shape.argument() instanceof Map<?, ?> transfer)
                        || !transfer.containsKey("from")
                        || !transfer.containsKey("to")
                        || transfer.containsValue(Nil.NIL)) {
                    return Optional.empty(); // it may have opened any account
                }
                named.addAll(List.of(String.valueOf(transfer.get("from")), String.valueOf(transfer.get("to"))));
            }
        }
        int first = reads.iterator().next();
        Set<String> expected = otherAccounts(history.shape(first), named);
        return reads.stream()
                .filter(read -> !otherAccounts(history.shape(read), named).equals(expected))
                .findFirst()
                .map(read -> WorkloadResult.violation(
                        List.of(
                                "Two reads differ in accounts that no transfer can have opened or closed:",
                                "  " + shows(history, first, "these accounts"),
                                "  " + shows(history, read, "these accounts")),
                        List.of(first, read)));
    }

    /** Accounts are compared as text, because the keys of JSON are text. Those of a list are its positions. */
    private static Set<String> otherAccounts(Shape read, Set<String> named) {
        Stream<?> accounts = read.result() instanceof Map<?, ?> map
                ? map.keySet().stream()
                : IntStream.range(0, balances(read).size()).boxed();
        return accounts.map(String::valueOf)
                .filter(account -> !named.contains(account))
                .collect(Collectors.toSet());
    }

    private static Collection<?> balances(Shape read) {
        Object result = Values.canonical(read.result());
        if (result instanceof Map<?, ?> byAccount) {
            return byAccount.values();
        }
        if (result != Nil.NIL && !(result instanceof List)) {
            throw new IllegalArgumentException("a read of a bank returns a map or a list of balances, not " + result);
        }
        return result instanceof List<?> list ? list : List.of(Nil.NIL);
    }

    private static WorkloadResult wrongReads(
            History history, Map<Integer, Long> totals, List<Integer> wrong, long expected) {
        List<Integer> shown = wrong.subList(0, Math.min(SHOWN_MAX, wrong.size()));
        List<String> sentences = new ArrayList<>();
        shown.forEach(read ->
                sentences.add(shows(history, read, "a total of " + totals.get(read) + " instead of " + expected)));
        if (wrong.size() > SHOWN_MAX) {
            sentences.add(
                    "The total is also wrong in " + SkippedInput.count(wrong.size() - SHOWN_MAX, "later read") + ".");
        }
        return WorkloadResult.violation(sentences, shown);
    }

    /** Money that is lost stays lost, so the more frequent total need not be the right one. */
    private static WorkloadResult disagreement(History history, Map<Integer, Long> totals, List<Integer> different) {
        List<Integer> pair = List.of(totals.keySet().iterator().next(), different.get(0));
        List<String> sentences = new ArrayList<>();
        sentences.add("The total changes. In " + different.size() + " of " + totals.size()
                + " reads it differs from that of the first read:");
        pair.forEach(read -> sentences.add("  " + shows(history, read, "a total of " + totals.get(read))));
        sentences.add("Name the right total with --initial to see which reads are wrong.");
        return WorkloadResult.violation(sentences, pair);
    }

    private static String shows(History history, int read, String what) {
        return "A read by " + Workload.subject(history, read) + " shows " + what + ": "
                + Shape.text(history.shape(read).result()) + ".";
    }
}
