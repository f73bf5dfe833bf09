package dev.binnacle.spec.logic;

import dev.binnacle.spec.logic.Term.Variable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The declared names of a proof file. */
public final class Vocabulary {
    /**
     * A relation between values.
     *
     * @param sorts the sorts of its columns
     * @param visibleCount number of columns that guards may read; the others help the proof
     * @param meaning for readers of a counterexample
     */
    public record Relation(String name, List<String> sorts, int visibleCount, String meaning) {
        /** Whether it only records history, so that no guard may read it. */
        public boolean isGhost() {
            return visibleCount == 0;
        }
    }

    /** A function with one argument. */
    public record Function(String name, String argumentSort, String sort) {}

    /** An abbreviation. */
    private record Definition(List<Variable> parameters, Formula body) {}

    private final Set<String> sorts = new LinkedHashSet<>();
    private final Set<String> orderedSorts = new LinkedHashSet<>();
    private final Map<String, String> sortOfVariables = new HashMap<>();
    private final Map<String, Term.Constant> constants = new LinkedHashMap<>();
    private final Map<String, Function> functions = new LinkedHashMap<>();
    private final Map<String, Relation> fixed = new LinkedHashMap<>();
    private final Map<String, Relation> relations = new LinkedHashMap<>();
    private final Map<String, Integer> numbers = new LinkedHashMap<>();
    private final Map<String, QuorumSize> quorumSizes = new LinkedHashMap<>();
    private final Map<String, Definition> definitions = new HashMap<>();

    /** Reads a declaration; false if it is not one. */
    boolean declare(SExpression declaration) {
        List<SExpression> rest = declaration.rest();
        switch (declaration.head()) {
            case "sort" -> rest.forEach(name -> sorts.add(name.word()));
            case "order" -> rest.forEach(name -> orderedSorts.add(sort(name)));
            case "variables" ->
                rest.subList(1, rest.size()).forEach(name -> sortOfVariables.put(name.word(), sort(rest.get(0))));
            case "constant" ->
                constants.put(rest.get(0).word(), new Term.Constant(rest.get(0).word(), sort(rest.get(1))));
            case "function" ->
                functions.put(
                        rest.get(0).word(), new Function(rest.get(0).word(), sort(rest.get(1)), sort(rest.get(2))));
            case "fixed" -> fixed.put(rest.get(0).word(), relation(rest, false));
            case "size" -> addSize(declaration);
            case "relation" -> relations.put(rest.get(0).word(), relation(rest, false));
            case "ghost" -> relations.put(rest.get(0).word(), relation(rest, true));
            case "define" -> define(rest.get(0), rest.get(1));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void addSize(SExpression declaration) {
        QuorumSize size = QuorumSize.parse(declaration);
        Relation relation = fixed.get(size.relation());
        if (relation == null || !relation.sorts().equals(List.of("quorum", "config"))) {
            throw declaration.error(size.relation() + " is no fixed relation of a quorum and a config");
        }
        quorumSizes.put(size.relation(), size);
    }

    private String sort(SExpression name) {
        if (!sorts.contains(name.word())) {
            throw name.error("unknown sort " + name);
        }
        return name.word();
    }

    /** {@code NAME sort... (ghost sort...) "meaning"}; the ghost columns and the meaning may be missing. */
    private Relation relation(List<SExpression> parts, boolean isGhost) {
        List<String> columns = new ArrayList<>();
        int visibleCount = 0;
        String meaning = "";
        for (SExpression part : parts.subList(1, parts.size())) {
            if (part.isQuoted()) {
                meaning = part.word();
            } else if (part.startsWith("ghost")) {
                part.rest().forEach(column -> columns.add(sort(column)));
            } else {
                columns.add(sort(part));
                visibleCount = isGhost ? 0 : columns.size();
            }
        }
        numbers.put(parts.get(0).word(), numbers.size());
        return new Relation(parts.get(0).word(), List.copyOf(columns), visibleCount, meaning);
    }

    private void define(SExpression head, SExpression body) {
        List<Variable> parameters = head.rest().stream().map(this::variable).toList();
        definitions.put(head.head(), new Definition(parameters, formula(body)));
    }

    public Set<String> sorts() {
        return sorts;
    }

    public Set<String> orderedSorts() {
        return orderedSorts;
    }

    public Map<String, Term.Constant> constants() {
        return constants;
    }

    public Map<String, Function> functions() {
        return functions;
    }

    /** Relations that no action changes. */
    public Map<String, Relation> fixed() {
        return fixed;
    }

    /** The kinds of quorums, by the names of their relations. */
    public Map<String, QuorumSize> quorumSizes() {
        return quorumSizes;
    }

    /** The kind of each quorum that a formula mentions, in their order. */
    public List<QuorumSize> quorumsIn(Formula formula) {
        return formula.all()
                .map(part -> part instanceof Formula.Fact fact ? quorumSizes.get(fact.relation()) : null)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Relations that make up the state. */
    public Map<String, Relation> relations() {
        return relations;
    }

    /** The number of each relation, fixed or not, from 0. */
    public Map<String, Integer> numbers() {
        return numbers;
    }

    /** The relation of this name, fixed or not. */
    public Relation relation(String name) {
        return Objects.requireNonNull(relations.getOrDefault(name, fixed.get(name)), name);
    }

    /** A variable; its name without digits at the end determines the sort. */
    Variable variable(SExpression name) {
        if (term(name) instanceof Variable variable) {
            return variable;
        }
        throw name.error(name + " is not a variable");
    }

    Term term(SExpression expression) {
        if (expression instanceof SExpression.Items) {
            Function function = functions.get(expression.head());
            if (function == null || expression.rest().size() != 1) {
                throw expression.error("unknown function in " + expression);
            }
            Term argument = term(expression.rest().get(0));
            checkSort(expression, argument, function.argumentSort());
            return new Term.Application(function.name(), argument, function.sort());
        }
        String name = expression.word();
        Term.Constant constant = constants.get(name);
        String sort = sortOfVariables.get(name.replaceAll("[0-9]+$", ""));
        if (constant == null && sort == null) {
            throw expression.error(name + " is neither a variable nor a constant");
        }
        return constant != null ? constant : new Variable(name, Objects.requireNonNull(sort));
    }

    private static void checkSort(SExpression place, Term term, String sort) {
        if (!term.sort().equals(sort)) {
            throw place.error(term + " is a " + term.sort() + ", not a " + sort + ", in " + place);
        }
    }

    /** The conjunction of several formulas. */
    Formula all(Stream<SExpression> expressions) {
        List<Formula> parts = expressions.map(this::formula).toList();
        return parts.size() == 1 ? parts.get(0) : new Formula.And(parts);
    }

    Formula formula(SExpression expression) {
        List<SExpression> rest = expression.rest();
        return switch (expression.head()) {
            case "and" -> new Formula.And(rest.stream().map(this::formula).toList());
            case "or" -> new Formula.Or(rest.stream().map(this::formula).toList());
            case "not" -> new Formula.Not(formula(rest.get(0)));
            case "=>" -> new Formula.Implies(formula(rest.get(0)), formula(rest.get(1)));
            case "iff" -> new Formula.Iff(formula(rest.get(0)), formula(rest.get(1)));
            case "exists" -> new Formula.Exists(variables(rest.get(0)), formula(rest.get(1)));
            case "forall" -> new Formula.ForAll(variables(rest.get(0)), formula(rest.get(1)));
            case "=", "<", "<=" -> comparison(expression);
            default -> definitions.containsKey(expression.head()) ? expand(expression) : fact(expression);
        };
    }

    private List<Variable> variables(SExpression names) {
        return names.items().stream().map(this::variable).toList();
    }

    private Formula comparison(SExpression expression) {
        Term left = term(expression.rest().get(0));
        Term right = term(expression.rest().get(1));
        checkSort(expression, right, left.sort());
        if (expression.head().equals("=")) {
            return new Formula.Equal(left, right);
        } else if (!orderedSorts.contains(left.sort())) {
            throw expression.error("a " + left.sort() + " has no order, in " + expression);
        }
        return expression.head().equals("<") ? new Formula.Less(left, right) : new Formula.AtMost(left, right);
    }

    private Formula fact(SExpression expression) {
        if (!relations.containsKey(expression.head()) && !fixed.containsKey(expression.head())) {
            throw expression.error("unknown relation in " + expression);
        }
        Relation relation = relation(expression.head());
        List<Term> arguments = expression.rest().stream().map(this::term).toList();
        checkColumns(expression, relation, arguments);
        return new Formula.Fact(relation.name(), arguments);
    }

    void checkColumns(SExpression place, Relation relation, List<Term> arguments) {
        if (arguments.size() != relation.sorts().size()) {
            throw place.error(
                    relation.name() + " has " + relation.sorts().size() + " columns, not " + arguments.size());
        }
        for (int i = 0; i < arguments.size(); i++) {
            checkSort(place, arguments.get(i), relation.sorts().get(i));
        }
    }

    private Formula expand(SExpression expression) {
        Definition definition = Objects.requireNonNull(definitions.get(expression.head()));
        if (expression.rest().size() != definition.parameters().size()) {
            throw expression.error("wrong number of arguments in " + expression);
        }
        Map<Variable, Variable> arguments = new HashMap<>();
        for (int i = 0; i < definition.parameters().size(); i++) {
            arguments.put(
                    definition.parameters().get(i), variable(expression.rest().get(i)));
        }
        return definition.body().replace(arguments);
    }
}
