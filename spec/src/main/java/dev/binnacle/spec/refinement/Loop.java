package dev.binnacle.spec.refinement;

import dev.binnacle.spec.bytecode.Annotations;
import dev.binnacle.spec.bytecode.Frame;
import dev.binnacle.spec.bytecode.State;
import dev.binnacle.spec.bytecode.UnknownCodeException;
import dev.binnacle.spec.logic.SExpression;
import java.util.List;
import java.util.function.Function;

/** The invariant of one loop, and the value that shows that the loop ends. */
final class Loop implements Annotations.LoopInvariant {
    private static final List<SExpression> OF_FOR_EACH = SExpression.readAll("(<= 0 iterator)");

    private final SExpression declaration;
    private final List<SExpression> lemmas;
    private final Frame frame;
    private final Statements statements;
    private final Function<State, Scope> scopes;

    /** {@code lemmas} are further formulas of the invariant, which the lemmas of progress need. */
    Loop(
            SExpression declaration,
            List<SExpression> lemmas,
            Frame frame,
            Statements statements,
            Function<State, Scope> scopes) {
        this.declaration = declaration;
        this.lemmas = lemmas;
        this.frame = frame;
        this.statements = statements;
        this.scopes = scopes;
    }

    @Override
    public void enter(State at) {
        if (!frame.isAtForEach()
                && Specification.clause(declaration, "decreases").isEmpty()) {
            throw new UnknownCodeException("the loop in " + frame.trace().get(0) + " needs a declaration (loop "
                    + frame.method().name() + " NUMBER (decreases VALUE)) in core.proof");
        }
        statements.run(Specification.clause(declaration, "first"), scopes.apply(at));
    }

    @Override
    public void prove(State at) {
        statements.prove(frame.isAtForEach() ? OF_FOR_EACH : List.of(), scopes.apply(at));
        statements.proveClauses(declaration, "holds", scopes.apply(at));
        statements.proveLemmas(lemmas, scopes.apply(at));
    }

    @Override
    public void assume(State at) {
        statements.assume(frame.isAtForEach() ? OF_FOR_EACH : List.of(), scopes.apply(at));
        statements.assumeClauses(declaration, "holds", scopes.apply(at));
        statements.assume(lemmas, scopes.apply(at));
    }

    @Override
    public void beginRound(State at) {
        statements.run(Specification.clause(declaration, "round"), scopes.apply(at));
    }

    @Override
    public void endRound(State start, State end) {
        Specification.clause(declaration, "decreases")
                .forEach(value -> statements.proveDecrease(value, scopes.apply(start), scopes.apply(end)));
    }
}
