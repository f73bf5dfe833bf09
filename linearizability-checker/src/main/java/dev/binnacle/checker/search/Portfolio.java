package dev.binnacle.checker.search;

import dev.binnacle.checker.compiled.CompiledPart;
import dev.binnacle.checker.configuration.ConfigurationEncoding;

/** Runs both engines alternately on one thread, with growing step counts, until one of them decides. */
public final class Portfolio {
    private static final int STEPS_MIN = 1 << 10;
    private static final int FIRST_STEPS_PER_EVENT = 4;
    private static final int STEPS_MAX = 1 << 16;

    private final SearchContext context;
    private final Progress progress;
    private int furthestEvent; // the furthest event that any engine reached

    private Portfolio(SearchContext context, Progress progress) {
        this.context = context;
        this.progress = progress;
    }

    /** Searches until the part is decided, the budget is exhausted or no engine can continue. */
    public static SearchResult search(CompiledPart part, Reductions reductions, Budget budget, Progress progress) {
        ConfigurationEncoding encoding = new ConfigurationEncoding(part);
        LookaheadPruning lookahead = LookaheadPruning.of(part, encoding, reductions.lostStates);
        SearchContext context = new SearchContext(part, encoding, lookahead, reductions, budget);
        SearchResult result = new Portfolio(context, progress).run();
        return result instanceof SearchResult.Violation violation
                ? new SearchResult.Violation(Math.max(violation.event(), lookahead.violationEvent()))
                : result;
    }

    private SearchResult run() {
        DepthFirstSearch depthFirst = context.reductions().depthFirst ? new DepthFirstSearch(context) : null;
        FrontierSearch frontierSearch = null;
        SearchResult undecided = null; // the frontier search's result if it could not decide
        // Depth-first search needs one step per event in the best case and a few in
        // most others, so it starts with that many.
        int steps = Math.max(STEPS_MIN, FIRST_STEPS_PER_EVENT * context.part().events().length);
        while (!context.budget().isExhausted()) {
            if (depthFirst != null) {
                SearchResult result = depthFirst.advance(steps);
                reportProgress(depthFirst);
                if (result != null && isDefinite(result)) {
                    return result;
                }
                depthFirst = result == null ? depthFirst : null;
            }
            if (frontierSearch == null) {
                frontierSearch = new FrontierSearch(context);
                steps = STEPS_MIN;
            }
            SearchResult result = undecided == null ? frontierSearch.advance(steps) : undecided;
            reportProgress(frontierSearch);
            if (result != null && (isDefinite(result) || depthFirst == null)) {
                return result;
            }
            undecided = result;
            steps = Math.min(STEPS_MAX, steps * 2);
        }
        return new SearchResult.Undecided(context.budget().isCancelled() ? "cancelled" : "out of time", furthestEvent);
    }

    private static boolean isDefinite(SearchResult result) {
        return !(result instanceof SearchResult.Undecided);
    }

    private void reportProgress(SearchEngine engine) {
        int newEvents = Math.max(0, engine.furthestEvent() - furthestEvent);
        furthestEvent += newEvents;
        progress.advance(newEvents);
    }
}
