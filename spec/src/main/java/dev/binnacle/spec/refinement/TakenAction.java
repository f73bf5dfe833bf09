package dev.binnacle.spec.refinement;

import dev.binnacle.spec.bytecode.Conditions;
import dev.binnacle.spec.logic.Action;
import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.Term;
import dev.binnacle.spec.smt.Expr;
import java.util.List;
import java.util.Map;

/**
 * An action of the model at one place in the code.
 *
 * @param arguments by the names of the parameters; an entry is given by its term
 * @param guards the goals that its guards have become, in their order
 */
record TakenAction(Action action, Map<Term.Variable, Expr> arguments, List<Guard> guards) {
    record Guard(Formula formula, Conditions.Condition goal) {}
}
