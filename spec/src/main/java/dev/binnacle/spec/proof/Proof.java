package dev.binnacle.spec.proof;

import dev.binnacle.spec.logic.ProofModel;
import java.util.List;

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
    public ProofReport prove() {
        return prove(read(".proof"));
    }

    /** As {@link #prove()}, with another text of the model. */
    ProofReport prove(String text) {
        ProofModel model = ProofModel.parse(text + read("-runs.proof"));
        List<String> runProblems = VacuityCheck.problemsOf(model);
        ProofReport report = Prover.prove(model, knownPremises());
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
