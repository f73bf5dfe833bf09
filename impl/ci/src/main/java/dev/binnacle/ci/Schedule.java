package dev.binnacle.ci;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which check starts next. The checks that can share the machine come first, so that they keep it busy. Each
 * kind keeps the order of the table.
 */
final class Schedule {
    private final int runningMax;
    private final List<Check> waiting;
    private final List<Check> running = new ArrayList<>();
    private final Set<String> passed = new HashSet<>();
    private final Set<String> notPassed = new HashSet<>();

    /** @param checks with all that they need, in the order of the table */
    Schedule(List<Check> checks, int runningMax) {
        this.waiting = new ArrayList<>(checks);
        this.runningMax = runningMax;
    }

    /** Returns a check that the caller must start now. */
    Optional<Check> startNext() {
        if (running.size() >= runningMax || running.stream().anyMatch(Check::runsAlone)) {
            return Optional.empty();
        }
        List<Check> ready = waiting.stream()
                .filter(check -> passed.containsAll(check.needs()))
                .toList();
        Optional<Check> next = ready.stream()
                .filter(check -> !check.runsAlone())
                .findFirst()
                .or(() -> running.isEmpty() ? ready.stream().findFirst() : Optional.empty());
        next.ifPresent(check -> {
            waiting.remove(check);
            running.add(check);
        });
        return next;
    }

    /** Returns this result, followed by those of the checks that now cannot run. */
    List<Result> end(Result result) {
        running.remove(result.check());
        (result.hasPassed() ? passed : notPassed).add(result.check().name());
        List<Result> results = new ArrayList<>(List.of(result));
        for (Check check : List.copyOf(waiting)) {
            check.needs().stream().filter(notPassed::contains).findFirst().ifPresent(need -> {
                waiting.remove(check);
                notPassed.add(check.name());
                results.add(Result.notRun(check, "it needs " + need));
            });
        }
        return results;
    }

    List<Check> running() {
        return List.copyOf(running);
    }
}
