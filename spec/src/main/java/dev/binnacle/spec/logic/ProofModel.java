package dev.binnacle.spec.logic;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The content of a proof file: a model, its invariant, the safety properties and runs. */
public final class ProofModel {
    private static final Map<String, ProofModel> LOADED = new ConcurrentHashMap<>();

    private final Vocabulary vocabulary = new Vocabulary();
    private final Set<String> hidden = new LinkedHashSet<>();
    private final List<Conjunct> axioms = new ArrayList<>();
    private final List<Update> initialState = new ArrayList<>();
    private final Map<String, Action> actions = new LinkedHashMap<>();
    private final List<Conjunct> invariant = new ArrayList<>();
    private final List<Conjunct> safety = new ArrayList<>();
    private final List<Conjunct> corollaries = new ArrayList<>();
    private final List<ProofRun> runs = new ArrayList<>();
    private final List<SExpression> worlds = new ArrayList<>();

    private ProofModel() {}

    public static ProofModel parse(String text) {
        return parseWithout(SExpression.readAll(text), Set.of());
    }

    /** Leaves out the conjuncts of the invariant and the safety properties that have these names. */
    public static ProofModel parseWithout(List<SExpression> declarations, Set<String> names) {
        ProofModel model = new ProofModel();
        for (SExpression declaration : declarations) {
            try {
                if (!model.vocabulary.declare(declaration)) {
                    model.add(declaration);
                }
            } catch (IndexOutOfBoundsException e) {
                throw declaration.error("a part of this declaration is missing");
            }
        }
        model.invariant.removeIf(conjunct -> names.contains(conjunct.name()));
        model.safety.removeIf(property -> names.contains(property.name()));
        return model;
    }

    /**
     * The model of a proof, such as "raft".
     *
     * @throws IllegalArgumentException with the file and the line, if it has a mistake
     */
    public static ProofModel load(String name) {
        try {
            return LOADED.computeIfAbsent(name, any -> parse(read(name + ".proof")));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ".proof, " + e.getMessage(), e);
        }
    }

    /** The text of a file of the proofs. */
    public static String read(String name) {
        try (InputStream in = ProofModel.class.getResourceAsStream("/dev/binnacle/spec/proof/" + name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(SExpression declaration) {
        switch (declaration.head()) {
            case "hide" -> declaration.rest().forEach(name -> hidden.add(name.word()));
            case "axiom" -> axioms.add(conjunct(declaration));
            case "init" -> declaration.rest().forEach(update -> initialState.add(update(update)));
            case "action" -> addAction(declaration);
            case "invariant" -> invariant.add(conjunct(declaration));
            case "safety" -> safety.add(conjunct(declaration));
            case "corollary" -> corollaries.add(conjunct(declaration));
            case "world" -> worlds.add(declaration);
            case "run" -> runs.add(ProofRun.parse(declaration, this));
            default -> throw declaration.error("unknown declaration " + declaration.head());
        }
    }

    /** {@code (invariant NAME "meaning" (using OTHER...) formula...)}; the meaning and {@code using} may be missing. */
    private Conjunct conjunct(SExpression declaration) {
        String meaning = "";
        Set<String> using = new LinkedHashSet<>();
        List<SExpression> formulas = new ArrayList<>();
        for (SExpression part : declaration.rest().subList(1, declaration.rest().size())) {
            if (part.isQuoted()) {
                meaning = part.word();
            } else if (part.startsWith("using")) {
                part.rest().forEach(name -> using.add(name.word()));
            } else {
                formulas.add(part);
            }
        }
        return new Conjunct(declaration.rest().get(0).word(), meaning, vocabulary.all(formulas.stream()), using);
    }

    /** {@code (action NAME (parameter...) "meaning" (require ...) (lemma ...) (delete ...) (add ...))}. */
    private void addAction(SExpression declaration) {
        List<SExpression> rest = declaration.rest();
        String name = rest.get(0).word();
        String meaning = "";
        List<Formula> guards = new ArrayList<>();
        List<Conjunct> lemmas = new ArrayList<>();
        List<Update> updates = new ArrayList<>();
        for (SExpression part : rest.subList(2, rest.size())) {
            if (part.isQuoted()) {
                meaning = part.word();
                continue;
            }
            switch (part.head()) {
                case "require" -> part.rest().forEach(guard -> guards.add(vocabulary.formula(guard)));
                case "lemma" -> lemmas.add(conjunct(part));
                default -> updates.add(update(part));
            }
        }
        var parameters = rest.get(1).items().stream().map(vocabulary::variable).toList();
        Action action = new Action(name, parameters, meaning, guards, lemmas, updates);
        new GhostRules(vocabulary, declaration, action).check();
        actions.put(name, action);
    }

    /** {@code (add (relation column...) condition...)} or {@code (delete ...)}; the column {@code _} is any value. */
    private Update update(SExpression expression) {
        SExpression pattern = expression.rest().get(0);
        Vocabulary.Relation relation = vocabulary.relations().get(pattern.head());
        if (relation == null || !Set.of("add", "delete").contains(expression.head())) {
            throw expression.error("not an update of a relation: " + expression);
        }
        List<Term> columns = new ArrayList<>();
        for (SExpression column : pattern.rest()) {
            boolean isAny =
                    column instanceof SExpression.Word word && word.text().equals("_");
            int position = Math.min(columns.size(), relation.sorts().size() - 1);
            columns.add(
                    isAny
                            ? new Term.Variable(
                                    "any" + position, relation.sorts().get(position))
                            : vocabulary.term(column));
        }
        vocabulary.checkColumns(expression, relation, columns);
        Formula condition = vocabulary.all(expression.rest().stream().skip(1));
        return new Update(expression.head().equals("add"), relation.name(), columns, condition);
    }

    public Vocabulary vocabulary() {
        return vocabulary;
    }

    /** Whether a conjunct or lemma is a premise only where a proof names it. */
    public boolean isHidden(String name) {
        return hidden.contains(name);
    }

    public List<Conjunct> axioms() {
        return axioms;
    }

    public List<Update> initialState() {
        return initialState;
    }

    public Map<String, Action> actions() {
        return actions;
    }

    public List<Conjunct> invariant() {
        return invariant;
    }

    public List<Conjunct> safety() {
        return safety;
    }

    /** Consequences of the invariant that other proofs use. */
    public List<Conjunct> corollaries() {
        return corollaries;
    }

    /** Small clusters in which to search for counterexamples. */
    public List<SExpression> worlds() {
        return worlds;
    }

    public List<ProofRun> runs() {
        return runs;
    }
}
