package dev.binnacle.spec.smt;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Splits a formula about merged paths. In each case it is often the same formula as a premise, which the solver sees at
 * once, while it takes long to find these cases itself.
 */
public final class Cases {
    private static final int DEPTH_MAX = 7;

    /** A condition that decides so many values comes from paths that changed much of the memory. */
    private static final int CHOICE_COUNT_MIN = 8;

    private Cases() {}

    /** Formulas of which one is true exactly if this formula is. */
    public static List<Expr> of(Expr formula) {
        List<Expr> cases = new ArrayList<>();
        split(formula, List.of(), cases);
        return cases;
    }

    private static void split(Expr formula, List<Expr> decided, List<Expr> cases) {
        Map<Expr, Integer> counts = new LinkedHashMap<>();
        countChoices(formula, new HashSet<>(), counts);
        Map.Entry<Expr, Integer> best =
                counts.entrySet().stream().max(Map.Entry.comparingByValue()).orElse(Map.entry(Exprs.TRUE, 0));
        if (best.getValue() < CHOICE_COUNT_MIN || decided.size() == DEPTH_MAX) {
            cases.add(Exprs.and(Exprs.and(decided), formula));
            return;
        }
        for (Expr value : List.of(Exprs.TRUE, Exprs.FALSE)) {
            List<Expr> more = new ArrayList<>(decided);
            more.add(value.isTrue() ? best.getKey() : Exprs.not(best.getKey()));
            split(Exprs.replace(formula, best.getKey(), value), more, cases);
        }
    }

    private static void countChoices(Expr expr, Set<Expr> visited, Map<Expr, Integer> counts) {
        if (!visited.add(expr)) {
            return;
        }
        boolean isChoice = expr.kind() == Expr.Kind.IF;
        if (isChoice && expr.part(0).isClosed()) {
            counts.merge(expr.part(0), 1, Integer::sum);
        }
        expr.parts().stream().skip(isChoice ? 1 : 0).forEach(part -> countChoices(part, visited, counts));
    }
}
