package dev.binnacle.spec.smt;

import dev.binnacle.spec.smt.Expr.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Removes quantifiers, so that the solver always has an answer. For the solver, "for all" is an unknown truth value.
 * This class adds lemmas about it that are true in any case: it implies its body for some values, and it follows from
 * its body for a value about which nothing is known. A missing lemma can only make a proof fail.
 */
final class Instances {
    /** An instance has new applications, which trigger further instances. This limits the length of such a chain. */
    private static final int GENERATION_MAX = 3;

    /** An argument of a function. */
    private record Place(Symbol symbol, int position) {}

    private record Trigger(Expr quantifier, Expr application, Expr offset, int generation) {}

    private record Use(Expr application, int generation) {}

    /** A formula that is to be searched, and whether it is asserted or denied where it stands. */
    private record Occurrence(Expr expr, boolean isAsserted) {}

    private record Lemma(Expr formula, Occurrence body, int generation) {}

    private final Set<Occurrence> visited = new HashSet<>();
    private final Set<List<Expr>> instantiated = new HashSet<>();
    private final Map<Place, List<Trigger>> triggers = new HashMap<>();
    private final Map<Place, List<Use>> uses = new HashMap<>();
    private final Deque<Lemma> pending = new ArrayDeque<>();
    private int witnessCount;

    /** A copy for formulas that are asserted only for one question. */
    Instances copy() {
        Instances copy = new Instances();
        copy.visited.addAll(visited);
        copy.instantiated.addAll(instantiated);
        triggers.forEach((place, all) -> copy.triggers.put(place, new ArrayList<>(all)));
        uses.forEach((place, all) -> copy.uses.put(place, new ArrayList<>(all)));
        copy.witnessCount = witnessCount;
        return copy;
    }

    /** Returns the formula, and the lemmas that it triggers together with the earlier formulas. */
    List<Expr> add(Expr formula) {
        List<Expr> all = new ArrayList<>();
        pending.add(new Lemma(formula, new Occurrence(formula, true), 0));
        while (!pending.isEmpty()) {
            Lemma lemma = pending.remove();
            all.add(lemma.formula());
            visit(lemma.body().expr(), lemma.body().isAsserted(), lemma.generation());
        }
        return all;
    }

    private void visit(Expr expr, boolean isAsserted, int generation) {
        boolean hasSign = expr.kind() == Kind.NOT || expr.kind() == Kind.AND || expr.kind() == Kind.FOR_ALL;
        if (!visited.add(new Occurrence(expr, isAsserted || !hasSign))) {
            return;
        }
        if (expr.kind() != Kind.FOR_ALL) {
            expr.parts().forEach(part -> visit(part, isAsserted != (expr.kind() == Kind.NOT), generation));
            if (expr.kind() == Kind.APPLY) {
                addUse(new Use(expr, generation));
            }
        } else if (isAsserted) {
            Set<Expr> searched = new HashSet<>();
            expr.parts().stream().skip(2).forEach(part -> addTriggers(expr, part, searched, generation));
        } else {
            Expr witness = Symbol.integer("witness" + witnessCount++).of();
            Expr body = Exprs.replace(expr.part(1), expr.part(0), witness);
            pending.add(new Lemma(Exprs.implies(body, expr), new Occurrence(body, false), generation));
        }
    }

    private void addUse(Use use) {
        for (int i = 0; i < use.application().parts().size(); i++) {
            Place place = new Place(use.application().symbol(), i);
            uses.computeIfAbsent(place, any -> new ArrayList<>()).add(use);
            triggers.getOrDefault(place, List.of()).forEach(trigger -> instantiate(trigger, use, place));
        }
    }

    private void addTriggers(Expr quantifier, Expr expr, Set<Expr> searched, int generation) {
        Expr variable = quantifier.part(0);
        if (!expr.mentions(variable) || !searched.add(expr)) {
            return;
        }
        for (int i = 0; i < expr.parts().size(); i++) {
            if (expr.kind() != Kind.APPLY) {
                addTriggers(quantifier, expr.part(i), searched, generation);
            } else if (Exprs.minus(expr.part(i), variable).isClosed()) {
                Place place = new Place(expr.symbol(), i);
                Trigger trigger = new Trigger(quantifier, expr, Exprs.minus(expr.part(i), variable), generation);
                triggers.computeIfAbsent(place, any -> new ArrayList<>()).add(trigger);
                uses.getOrDefault(place, List.of()).forEach(use -> instantiate(trigger, use, place));
            }
        }
    }

    private void instantiate(Trigger trigger, Use use, Place place) {
        Expr quantifier = trigger.quantifier();
        Expr value = Exprs.minus(use.application().part(place.position()), trigger.offset());
        int generation = Math.max(use.generation() + 1, trigger.generation());
        if (generation <= GENERATION_MAX
                && isRelated(trigger, use, place)
                && instantiated.add(List.of(quantifier, value))) {
            Expr body = Exprs.replace(quantifier.part(1), quantifier.part(0), value);
            pending.add(new Lemma(Exprs.implies(quantifier, body), new Occurrence(body, true), generation));
        }
    }

    /** A short list is read at each of its positions. That is no reason to look at these positions of other lists. */
    private static boolean isRelated(Trigger trigger, Use use, Place place) {
        return !place.symbol().name().endsWith(".get")
                || !use.application().part(place.position()).isNumber()
                || use.application().part(0).equals(trigger.application().part(0));
    }
}
