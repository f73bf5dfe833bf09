package dev.binnacle.spec.replay;

import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.SExpression;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The guards of Raft's model in plain sentences, from the file {@code raft-guards.proof}. */
public final class GuardSentences {
    /** By the name of an action followed by a guard. */
    static final Map<String, String> ALL = load();

    private GuardSentences() {}

    private static Map<String, String> load() {
        Map<String, String> sentences = new LinkedHashMap<>();
        for (SExpression rule : SExpression.readAll(ProofModel.read("raft-guards.proof"))) {
            String sentence = rule.rest().get(0).word();
            rule.rest().stream().skip(1).forEach(guard -> sentences.put(rule.head() + " " + guard, sentence));
        }
        return Collections.unmodifiableMap(sentences);
    }

    /** @param guard as {@code raft.proof} has it, on one line */
    public static Optional<String> of(String action, String guard) {
        return Optional.ofNullable(ALL.getOrDefault(action + " " + guard, ALL.get(action + " _")));
    }
}
