package dev.binnacle.spec.smt;

import dev.binnacle.spec.smt.Expr.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * Removes the quantifiers of one question, so that the solver always has an answer. For the solver, "for all" is an
 * unknown truth value. This class adds lemmas about it that are true in any case: it implies its body for some values,
 * and it follows from its body for a value about which nothing is known. A missing lemma can only make a proof fail.
 */
final class Instances {
    /**
     * An application triggers an instance, whose applications trigger further instances. These are the greatest lengths
     * of such a chain, by the place where it starts.
     */
    record Depths(int formula, int path, int premises) {}

    /** An argument of a function. */
    private record Place(Symbol symbol, int position) {}

    private record Trigger(Expr quantifier, Expr application, Expr offset) {}

    private record Use(Expr application, int depth) {}

    /** A formula that is to be searched, and whether it is asserted or denied where it stands. */
    private record Occurrence(Expr expr, boolean isAsserted) {}

    private record Search(Occurrence occurrence, int depth, int order) {}

    private final Map<List<Expr>, Expr> bodies;
    private final List<Expr> lemmas = new ArrayList<>();
    private final Set<Occurrence> visited = new HashSet<>();
    private final Set<List<Expr>> instantiated = new HashSet<>();
    private final Map<Place, List<Trigger>> triggers = new HashMap<>();
    private final Map<Place, List<Use>> uses = new HashMap<>();
    private final Queue<Search> pending = new PriorityQueue<>(
            Comparator.comparingInt(Search::depth).reversed().thenComparingInt(Search::order));
    private int searchCount;
    private int witnessCount;

    private Instances(Map<List<Expr>, Expr> bodies) {
        this.bodies = bodies;
    }

    /** {@code bodies} keeps the body of a quantifier for a value from one question to the next. */
    static List<Expr> lemmasFor(Question question, Depths depths, Map<List<Expr>, Expr> bodies) {
        Instances instances = new Instances(bodies);
        instances.search(question.formula(), true, depths.formula());
        instances.search(question.path(), true, depths.path());
        question.premises().forEach(premise -> instances.search(premise, true, depths.premises()));
        while (!instances.pending.isEmpty()) {
            Search next = instances.pending.remove();
            instances.visit(next.occurrence().expr(), next.occurrence().isAsserted(), next.depth());
        }
        return instances.lemmas;
    }

    private void search(Expr formula, boolean isAsserted, int depth) {
        pending.add(new Search(new Occurrence(formula, isAsserted), depth, searchCount++));
    }

    private void visit(Expr expr, boolean isAsserted, int depth) {
        boolean hasSign = expr.kind() == Kind.NOT || expr.kind() == Kind.AND || expr.kind() == Kind.FOR_ALL;
        if ((depth == 0 && !expr.hasQuantifier()) || !visited.add(new Occurrence(expr, isAsserted || !hasSign))) {
            return;
        }
        if (expr.kind() != Kind.FOR_ALL) {
            expr.parts().forEach(part -> visit(part, isAsserted != (expr.kind() == Kind.NOT), depth));
            if (expr.kind() == Kind.APPLY) {
                addUse(new Use(expr, depth));
            }
        } else if (isAsserted) {
            Set<Expr> searched = new HashSet<>();
            expr.parts().stream().skip(2).forEach(part -> addTriggers(expr, part, searched));
        } else {
            Expr body = bodyOf(expr, Symbol.integer("witness" + witnessCount++).of());
            lemmas.add(Exprs.implies(body, expr));
            search(body, false, depth);
        }
    }

    private Expr bodyOf(Expr quantifier, Expr value) {
        return bodies.computeIfAbsent(
                List.of(quantifier, value), any -> Exprs.replace(quantifier.part(1), quantifier.part(0), value));
    }

    private void addUse(Use use) {
        for (int i = 0; i < use.application().parts().size(); i++) {
            Place place = new Place(use.application().symbol(), i);
            uses.computeIfAbsent(place, any -> new ArrayList<>()).add(use);
            triggers.getOrDefault(place, List.of()).forEach(trigger -> instantiate(trigger, use, place));
        }
    }

    private void addTriggers(Expr quantifier, Expr expr, Set<Expr> searched) {
        Expr variable = quantifier.part(0);
        if (!expr.mentions(variable) || !searched.add(expr)) {
            return;
        }
        for (int i = 0; i < expr.parts().size(); i++) {
            if (expr.kind() != Kind.APPLY) {
                addTriggers(quantifier, expr.part(i), searched);
            } else if (Exprs.minus(expr.part(i), variable).isClosed()) {
                Place place = new Place(expr.symbol(), i);
                Trigger trigger = new Trigger(quantifier, expr, Exprs.minus(expr.part(i), variable));
                triggers.computeIfAbsent(place, any -> new ArrayList<>()).add(trigger);
                uses.getOrDefault(place, List.of()).forEach(use -> instantiate(trigger, use, place));
            }
        }
    }

    private void instantiate(Trigger trigger, Use use, Place place) {
        if (!isRelated(trigger, use, place)) {
            return;
        }
        Expr quantifier = trigger.quantifier();
        Expr value = Exprs.minus(use.application().part(place.position()), trigger.offset());
        if (instantiated.add(List.of(quantifier, value))) {
            Expr body = bodyOf(quantifier, value);
            lemmas.add(Exprs.implies(quantifier, body));
            search(body, true, use.depth() - 1);
        }
    }

    /** One function has the elements of all lists. A position in one list is no reason to look at it in another. */
    private static boolean isRelated(Trigger trigger, Use use, Place place) {
        return !place.symbol().name().endsWith(".get")
                || use.application().part(0).equals(trigger.application().part(0));
    }
}
