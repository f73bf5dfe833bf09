package dev.binnacle.spec.proof;

import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.smt.Export;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A proof in the resources of this package: {@code NAME.proof} has the model with its invariant,
 * {@code NAME-runs.proof} runs that must be possible, {@code NAME-mutants.proof} mistakes that must be found, and
 * {@code NAME.premises} what {@link KnownPremises} says.
 */
public final class Proof {
    private static final List<String> NAMES = List.of("raft", "keyspace", "watch", "lease", "founding", "permissions");

    private final String name;

    private Proof(String name) {
        this.name = name;
    }

    public static List<Proof> all() {
        return NAMES.stream().map(Proof::new).toList();
    }

    public String name() {
        return name;
    }

    private String read(String suffix) {
        return ProofModel.read(name + suffix);
    }

    /** The model without its runs. */
    public ProofModel model() {
        return ProofModel.load(name);
    }

    /** Proves every check, and plays the runs that show that the model allows what it should. */
    public ProofReport prove(Export export) {
        var _ = model(); // so that a mistake in this file is not taken for one in the runs
        return prove(read(".proof"), export);
    }

    /** As {@link #prove(Export)}, with another text of the model. */
    ProofReport prove(String text, Export export) {
        List<SExpression> declarations = new ArrayList<>(SExpression.readAll(text));
        ProofModel model;
        try {
            declarations.addAll(SExpression.readAll(read("-runs.proof")));
            model = ProofModel.parseWithout(declarations, Set.of());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + "-runs.proof, " + e.getMessage(), e);
        }
        List<String> runProblems = VacuityCheck.problemsOf(model);
        ProofReport report =
                Prover.prove(model, knownPremises(), (step, script) -> export.write(name + "-" + step, script));
        export.writeOtherFailures(name, runProblems);
        return new ProofReport(report.checks(), report.trivialCount(), runProblems, report.durationMs());
    }

    KnownPremises knownPremises() {
        return KnownPremises.parse(read(".premises"));
    }

    public List<ProofMutant> mutants() {
        return ProofMutant.parseAll(read("-mutants.proof"), read(".proof"));
    }

    @Override
    public String toString() {
        return name;
    }
}
