package dev.binnacle.spec.smt;

import java.util.List;

/**
 * Whether a formula can be true on a path of the code.
 *
 * @param premises those premises of the solver whose quantifiers are worth using for this question
 */
public record Question(Expr formula, Expr path, List<Expr> premises) {}
