package dev.binnacle.checker.parallel;

import dev.binnacle.checker.compiled.CompiledPart;
import dev.binnacle.checker.configuration.Linearization;
import dev.binnacle.checker.configuration.SearchPath;
import dev.binnacle.checker.fastpath.RandomizedBacktracking;
import dev.binnacle.checker.fastpath.SetCheck;
import dev.binnacle.checker.fastpath.ZoneChecker;
import dev.binnacle.checker.monitor.Decision;
import dev.binnacle.checker.monitor.Monitors;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.checker.search.Portfolio;
import dev.binnacle.checker.search.Progress;
import dev.binnacle.checker.search.Reductions;
import dev.binnacle.checker.search.SearchResult;
import dev.binnacle.checker.search.SplitHistory;
import dev.binnacle.history.History;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks one part at a time, by the cheapest method that can decide it. */
final class PartChecker {
    private final SplitHistory<?> split;
    private final Reductions reductions;
    private final Progress progress;
    private @Nullable RandomizedBacktracking backtracking; // created for the first part that needs it

    PartChecker(SplitHistory<?> split, Reductions reductions, Progress progress) {
        this.split = split;
        this.reductions = reductions;
        this.progress = progress;
    }

    PartVerdict check(int partIndex, Budget budget) {
        Optional<PartVerdict> ofCollection = reductions.greedyPass
                ? monitor(partIndex, budget).or(() -> SetCheck.check(split, partIndex, budget))
                : Optional.empty();
        if (ofCollection.isPresent()) {
            progress.advance(split.eventCount(partIndex));
            return ofCollection.get();
        }
        if (reductions.randomizedBacktracking) {
            Optional<int[]> order = backtracking().witness(partIndex, budget);
            if (order.isPresent()) {
                progress.advance(split.eventCount(partIndex));
                return new PartVerdict.Linearizable(partIndex, order.get());
            }
        }
        CompiledPart part = split.compile(partIndex, reductions);
        SearchResult result = search(part, budget);
        if (result instanceof SearchResult.Linearizable linearizable) {
            int[] order = Linearization.order(part, SearchPath.toEntries(linearizable.path()));
            return new PartVerdict.Linearizable(partIndex, order);
        }
        if (result instanceof SearchResult.Violation violation) {
            return new PartVerdict.Violation(partIndex, operationAt(part, violation.event()));
        }
        SearchResult.Undecided undecided = (SearchResult.Undecided) result;
        int reached = part.events().length == 0
                ? -1
                : operationAt(part, Math.min(undecided.event(), part.events().length - 1));
        return new PartVerdict.Undecided(partIndex, undecided.cause(), reached);
    }

    private Optional<PartVerdict> monitor(int part, Budget budget) {
        History history = split.compiledHistory().history();
        return Monitors.decide(history, split.specification(), split.operations(part), split.events(part), budget)
                .map(decision -> switch (decision) {
                    case Decision.Order order -> new PartVerdict.Linearizable(part, order.operations());
                    case Decision.Refutation refutation -> new PartVerdict.Violation(part, refutation.failing());
                });
    }

    private RandomizedBacktracking backtracking() {
        RandomizedBacktracking created = backtracking;
        if (created == null) {
            created = new RandomizedBacktracking(split);
            backtracking = created;
        }
        return created;
    }

    private SearchResult search(CompiledPart part, Budget budget) {
        if (reductions.zones) {
            Optional<SearchResult> zoneResult = ZoneChecker.check(part);
            if (zoneResult.isPresent()) {
                progress.advance(part.events().length);
                return zoneResult.get();
            }
        }
        return Portfolio.search(part, reductions, budget, progress);
    }

    private static int operationAt(CompiledPart part, int event) {
        return part.operations().ids()[History.operationOf(part.events()[event])];
    }
}
