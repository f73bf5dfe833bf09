package dev.binnacle.spec.logic;

import dev.binnacle.spec.logic.Term.Variable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Checks that the relations and columns that only help the proof do not change what an action does to the servers. */
final class GhostRules {
    private final Vocabulary vocabulary;
    private final SExpression declaration;
    private final Action action;

    GhostRules(Vocabulary vocabulary, SExpression declaration, Action action) {
        this.vocabulary = vocabulary;
        this.declaration = declaration;
        this.action = action;
    }

    void check() {
        List<Term> ghosts = checkGuards();
        for (Update update : action.updates()) {
            if (!vocabulary.relation(update.relation()).isGhost()) {
                checkUpdate(update, ghosts);
            }
        }
    }

    /** Returns the variables that the guards take from ghost columns. */
    private List<Term> checkGuards() {
        List<Variable> occurrences = new ArrayList<>();
        List<Term> ghosts = new ArrayList<>();
        action.guards().stream().flatMap(Formula::all).forEach(formula -> {
            formula.terms().forEach(term -> term.addVariables(occurrences));
            if (formula instanceof Formula.Fact fact) {
                Vocabulary.Relation relation = vocabulary.relation(fact.relation());
                if (relation.isGhost()) {
                    throw declaration.error("a guard reads " + relation.name() + ", which only records history");
                }
                ghosts.addAll(fact.arguments()
                        .subList(relation.visibleCount(), relation.sorts().size()));
            }
        });
        for (Term ghost : ghosts) {
            if (!(ghost instanceof Variable) || Collections.frequency(occurrences, ghost) > 1) {
                throw declaration.error("a guard compares " + ghost + ", which only helps the proof");
            }
        }
        return ghosts;
    }

    private void checkUpdate(Update update, List<Term> ghosts) {
        Vocabulary.Relation updated = vocabulary.relation(update.relation());
        List<Variable> visible = new ArrayList<>();
        update.pattern().subList(0, updated.visibleCount()).forEach(term -> term.addVariables(visible));
        List<Variable> deciding = new ArrayList<>(visible);
        deciding.addAll(update.condition().freeVariables());
        deciding.retainAll(ghosts);
        if (!deciding.isEmpty()) {
            throw declaration.error("an update of " + updated.name() + " depends on " + deciding.get(0)
                    + ", which only helps the proof");
        }
        // History may supply the ghost columns of a fact whose other columns the action has already determined.
        boolean fillsOnlyGhostColumns = update.isAdding()
                && updated.visibleCount() < updated.sorts().size()
                && action.parameters().containsAll(visible);
        update.condition().all().forEach(formula -> {
            if (!fillsOnlyGhostColumns && formula instanceof Formula.Fact fact) {
                Vocabulary.Relation read = vocabulary.relation(fact.relation());
                if (read.visibleCount() < read.sorts().size()) {
                    throw declaration.error(
                            "an update of " + updated.name() + " reads " + read.name() + ", which records history");
                }
            }
        });
    }
}
