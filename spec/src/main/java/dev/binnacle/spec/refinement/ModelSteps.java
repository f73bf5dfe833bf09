package dev.binnacle.spec.refinement;

import static dev.binnacle.spec.smt.Exprs.TRUE;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.forAll;
import static dev.binnacle.spec.smt.Exprs.implies;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.or;

import dev.binnacle.spec.bytecode.Conditions;
import dev.binnacle.spec.bytecode.State;
import dev.binnacle.spec.bytecode.Value;
import dev.binnacle.spec.logic.Action;
import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.logic.Term;
import dev.binnacle.spec.logic.Update;
import dev.binnacle.spec.logic.Vocabulary;
import dev.binnacle.spec.smt.Expr;
import dev.binnacle.spec.smt.Exprs;
import dev.binnacle.spec.smt.Symbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The two statements that use the model: {@code take} an action, and {@code use} a formula that is proved about it. */
final class ModelSteps {
    private static final Set<String> CLAUSES = Set.of("set", "each", "quorum");

    private final Specification specification;
    private final Evaluator evaluator;
    private final Conditions conditions;
    private final Map<Conditions.Condition, TakenAction> byGuard = new HashMap<>();

    ModelSteps(Specification specification, Evaluator evaluator, Conditions conditions) {
        this.specification = specification;
        this.evaluator = evaluator;
        this.conditions = conditions;
    }

    /** A statement with the values of its variables, for each value of the variable of its clause {@code each}. */
    private final class Instance {
        private final Scope outer;
        private final Scope scope;
        private final ModelFormulas formulas;
        private final Expr range;
        private final List<Expr> triggers;

        Instance(SExpression statement, Scope outer) {
            this.outer = outer;
            List<SExpression> each = Specification.clause(statement, "each"); // (each (variable trigger...) range)
            Scope inner = each.isEmpty() ? outer : outer.binding(each.get(0).head());
            this.range = each.isEmpty() ? TRUE : evaluator.formula(each.get(1), inner.signed(0));
            this.triggers =
                    each.isEmpty() ? List.of() : evaluator.triggers(each.get(0).rest(), inner);
            Map<String, Value> values = new HashMap<>();
            for (SExpression part : Specification.from(statement, 2)) {
                if (!CLAUSES.contains(part.head())) {
                    values.put(part.head(), evaluator.value(part.rest().get(0), inner.signed(0)));
                }
            }
            values.put("s", evaluator.call("self", List.of(), outer));
            this.scope = inner.withNames(values);
            List<SExpression> quorum = Specification.clause(statement, "quorum"); // (quorum variable condition)
            this.formulas = new ModelFormulas(
                    specification,
                    evaluator,
                    id -> evaluator.formula(
                            quorum.get(1), outer.with(quorum.get(0).word(), id)));
        }

        Expr forEach(Expr formula, List<Expr> moreTriggers) {
            List<Expr> all = triggers.isEmpty() ? moreTriggers : triggers;
            return scope.depth() == outer.depth()
                    ? formula
                    : forAll(outer.nextVariable(), implies(range, formula), all);
        }
    }

    /** Premises about messages must be proved; the others become conditions of the conclusion. */
    void use(SExpression statement, Scope outer) {
        String name = statement.rest().get(0).word();
        ProofModel model = specification.model();
        Formula formula = Stream.of(model.axioms(), model.invariant(), model.safety(), model.corollaries())
                .flatMap(List::stream)
                .filter(conjunct -> conjunct.name().equals(name))
                .findFirst()
                .orElseThrow(() -> statement.error("the model has no formula " + name))
                .formula();
        Instance instance = new Instance(statement, outer);
        List<Expr> premises = new ArrayList<>();
        while (formula instanceof Formula.And and && and.parts().size() == 1) {
            formula = and.parts().get(0);
        }
        if (formula instanceof Formula.Implies implication) {
            Formula all = implication.premise();
            for (Formula premise : all instanceof Formula.And ? all.parts() : List.of(all)) {
                if (premise instanceof Formula.Fact fact && specification.has("grows", fact.relation())) {
                    Expr isSent = instance.forEach(instance.formulas.of(premise, instance.scope), List.of());
                    conditions.prove(outer.state(), isSent, name + " needs " + premise, outer.frame());
                } else {
                    premises.add(instance.formulas.of(premise, instance.scope.signed(-1)));
                }
            }
            formula = implication.conclusion();
        }
        Expr conclusion = instance.formulas.of(formula, instance.scope);
        conditions.renew(
                outer.state(), instance.forEach(implies(and(premises), conclusion), List.of()), statement.toString());
    }

    /** The guards must hold, and the clauses {@code set} must have the effect that the action has. */
    void take(SExpression statement, Scope outer, Consumer<SExpression> assignment) {
        String name = statement.rest().get(0).word();
        Action action = specification.model().actions().get(name);
        if (action == null) {
            throw statement.error("the model has no action " + name);
        }
        State state = outer.state();
        Instance instance = new Instance(statement, outer.in(state.copy()));
        requireParameters(statement, action, instance.scope);
        proveGuards(action, instance, outer);
        conditions.reach(state, specification.actionNamed(name));
        statement.rest().stream().filter(part -> part.startsWith("set")).forEach(assignment);
        for (String kind : List.of("map", "map-part")) {
            for (SExpression mapping : specification.all(kind)) {
                String relation = mapping.rest().get(0).head();
                if (instance.scope.depth() > outer.depth()
                        && action.changedRelations().contains(relation)) {
                    throw statement.error("an action that is taken for each value may only send messages");
                }
                Expr isRight = hasEffect(action, mapping, instance, state);
                conditions.prove(state, isRight, name + " has the same effect on " + relation, outer.frame());
            }
        }
        for (Update update : action.updates()) {
            if (specification.has("grows", update.relation())) {
                conditions.assume(state, sentBy(update, instance));
            }
        }
    }

    private void proveGuards(Action action, Instance instance, Scope outer) {
        var taken = new TakenAction(action, argumentsOf(action, instance.scope), new ArrayList<>());
        for (Formula guard : action.guards()) {
            Expr holds = instance.forEach(instance.formulas.forAllValues(guard, instance.scope), List.of());
            int position = conditions.all().size();
            conditions.prove(outer.state(), holds, action.name() + " requires " + guard, outer.frame());
            if (position < conditions.all().size()) { // otherwise it is known to hold
                taken.guards().add(new TakenAction.Guard(guard, conditions.all().get(position)));
                byGuard.put(conditions.all().get(position), taken);
            }
        }
    }

    private Map<Term.Variable, Expr> argumentsOf(Action action, Scope scope) {
        Map<Term.Variable, Expr> arguments = new LinkedHashMap<>();
        for (Term.Variable parameter : action.parameters()) {
            Value value = scope.names().get(parameter.name());
            if (value != null && value.expr().isClosed()) {
                boolean isEntry = parameter.sort().equals("entry");
                arguments.put(parameter, (isEntry ? evaluator.call("termOf", List.of(value), scope) : value).expr());
            }
        }
        return arguments;
    }

    /** The action, if this goal is one of its guards. */
    Optional<TakenAction> actionOf(Conditions.Condition goal) {
        return Optional.ofNullable(byGuard.get(goal));
    }

    /** A parameter without a value would stand for all values in the guards, and for any value in the updates. */
    private void requireParameters(SExpression statement, Action action, Scope scope) {
        ModelFormulas formulas = new ModelFormulas(specification, evaluator, id -> TRUE);
        for (Formula guard : action.guards()) {
            List<Term.Variable> visible = new ArrayList<>();
            guard.all()
                    .forEach(part -> (part instanceof Formula.Fact fact
                                            && specification
                                                    .model()
                                                    .vocabulary()
                                                    .relations()
                                                    .containsKey(fact.relation())
                                    ? formulas.columnsOf(fact.relation(), fact.arguments())
                                    : part.terms())
                            .forEach(term -> term.addVariables(visible)));
            for (Term.Variable variable : visible) {
                if (action.parameters().contains(variable)
                        && !variable.sort().equals("quorum")
                        && !scope.names().containsKey(variable.name())) {
                    throw statement.error(action.name() + " needs a value for " + variable);
                }
            }
        }
    }

    private Expr hasEffect(Action action, SExpression mapping, Instance instance, State after) {
        SExpression head = mapping.rest().get(0);
        List<Expr> columns = head.rest().stream()
                .map(column -> Symbol.integer("any " + column.word()).of())
                .toList();
        Scope before = instance.scope;
        List<Expr> added = new ArrayList<>();
        List<Expr> deleted = new ArrayList<>();
        for (Update update : action.updates()) {
            if (update.relation().equals(head.head())) {
                (update.isAdding() ? added : deleted).add(matches(update, columns, instance));
            }
        }
        Expr inModel = or(or(added), and(instance.formulas.holds(head.head(), columns, before), not(or(deleted))));
        Expr inProof = instance.formulas.holds(head.head(), columns, before.in(after));
        Expr isRight = mapping.head().equals("map") ? equal(inProof, inModel) : implies(inProof, inModel);
        for (int i = 0; i < columns.size(); i++) {
            Expr variable = Exprs.variable(Long.SIZE - 1 - i);
            isRight = forAll(variable, Exprs.replace(isRight, columns.get(i), variable), List.of());
        }
        return isRight;
    }

    private Expr matches(Update update, List<Expr> columns, Instance instance) {
        Scope scope = instance.scope.signed(0);
        List<Expr> parts = new ArrayList<>();
        List<Term> pattern = instance.formulas.columnsOf(update.relation(), update.pattern());
        for (int i = 0; i < columns.size(); i++) {
            if (pattern.get(i) instanceof Term.Variable variable
                    && !scope.names().containsKey(variable.name())) {
                scope = scope.with(variable.name(), columns.get(i));
            } else {
                parts.add(equal(columns.get(i), instance.formulas.of(pattern.get(i), scope)));
            }
        }
        // History only supplies ghost columns, and the invariant of the model shows that it has values for them.
        Vocabulary vocabulary = specification.model().vocabulary();
        if (update.condition().relations().stream()
                .noneMatch(name -> vocabulary.relation(name).isGhost())) {
            parts.add(instance.formulas.of(update.condition(), scope));
        }
        return and(parts);
    }

    /** The messages that an update adds. It may have one variable besides the parameters. */
    private Expr sentBy(Update update, Instance instance) {
        List<Term.Variable> free = new ArrayList<>();
        instance.formulas.columnsOf(update.relation(), update.pattern()).forEach(term -> term.addVariables(free));
        free.removeIf(variable -> instance.scope.names().containsKey(variable.name()));
        Scope scope = free.isEmpty()
                ? instance.scope
                : instance.scope.binding(free.get(0).name());
        Expr fact = instance.formulas.of(new Formula.Fact(update.relation(), update.pattern()), scope);
        Expr sent = implies(instance.formulas.of(update.condition(), scope.signed(-1)), fact);
        return instance.forEach(
                free.isEmpty() ? sent : forAll(instance.scope.nextVariable(), sent, List.of(fact)), List.of(fact));
    }
}
