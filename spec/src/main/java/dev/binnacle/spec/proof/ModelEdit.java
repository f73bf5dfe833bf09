package dev.binnacle.spec.proof;

import dev.binnacle.spec.logic.SExpression;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code (drop NAME part)} or {@code (replace NAME part other...)}: changes one part of the action, axiom or definition
 * with this name. If the part occurs several times there, the outermost one is meant, and then the first. So an edit
 * does not depend on the layout of the model, or on its other parts.
 */
record ModelEdit(String name, SExpression part, List<SExpression> replacement) {
    static boolean isEdit(SExpression clause) {
        return clause.startsWith("drop") || clause.startsWith("replace");
    }

    static ModelEdit parse(SExpression clause) {
        List<SExpression> rest = clause.rest();
        return new ModelEdit(rest.get(0).word(), rest.get(1), rest.subList(2, rest.size()));
    }

    /** @throws IllegalArgumentException if the model lacks the part */
    List<SExpression> applyTo(List<SExpression> declarations) {
        Deque<SExpression> places = new ArrayDeque<>();
        declarations.stream().filter(this::hasName).forEach(places::add);
        while (!places.isEmpty()) {
            SExpression place = places.remove();
            if (place.toString().equals(part.toString())) {
                return declarations.stream()
                        .flatMap(each -> replaced(each, place))
                        .toList();
            } else if (place instanceof SExpression.Items) {
                places.addAll(place.items());
            }
        }
        throw part.error(name + " has no part " + part);
    }

    private boolean hasName(SExpression declaration) {
        return declaration.items().stream()
                .limit(2)
                .anyMatch(word -> word.toString().equals(name) || word.startsWith(name));
    }

    @SuppressWarnings("ReferenceEquality") // equal parts may stand elsewhere
    private Stream<SExpression> replaced(SExpression expression, SExpression place) {
        if (expression == place) {
            return replacement.stream();
        } else if (!(expression instanceof SExpression.Items)) {
            return Stream.of(expression);
        }
        List<SExpression> items = new ArrayList<>();
        expression.items().forEach(item -> replaced(item, place).forEach(items::add));
        return Stream.of(new SExpression.Items(items, expression.line()));
    }
}
