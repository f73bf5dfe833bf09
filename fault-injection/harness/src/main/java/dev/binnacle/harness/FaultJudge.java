package dev.binnacle.harness;

import dev.binnacle.harness.cluster.Verification;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the faults of a run have tested what they were meant to. Each fault is judged by its own injections,
 * so that another fault cannot vouch for it.
 */
final class FaultJudge {
    private static final String REMEDY = "; raise reactionTimeout if the system notices a fault only later, or add"
            + " expectNoReaction() to the fault if it rightly does not react";

    /**
     * What one injection has shown.
     *
     * @param hasMissedClients whether it has failed only because its targets had no clients
     * @param healed null for an action
     */
    record Trial(
            Injection injection,
            Verification happened,
            boolean hasMissedClients,
            @Nullable Verification healed,
            Reaction.Finding reaction) {}

    private FaultJudge() {}

    static void judge(List<Trial> trials, Evidence evidence) {
        Map<Fault, List<Trial>> byFault = trials.stream()
                .collect(Collectors.groupingBy(
                        trial -> trial.injection().fault(), LinkedHashMap::new, Collectors.toList()));
        boolean hasEverReacted = trials.stream().anyMatch(found(Reaction.Finding.REACTED));
        byFault.forEach((fault, own) -> {
            boolean hasHappened =
                    own.stream().anyMatch(trial -> trial.happened().isVerified());
            own.stream()
                    .filter(trial -> !(hasHappened && trial.hasMissedClients()))
                    .forEach(trial -> judge(trial, evidence));
            boolean isUnnoticed = own.stream().anyMatch(found(Reaction.Finding.UNNOTICED))
                    && own.stream().noneMatch(found(Reaction.Finding.REACTED));
            if (isUnnoticed || (!hasEverReacted && own.stream().anyMatch(found(Reaction.Finding.NO_MAJORITY)))) {
                evidence.addProblem("the system has not reacted to '" + fault + "'" + REMEDY);
            }
        });
    }

    private static Predicate<Trial> found(Reaction.Finding finding) {
        return trial -> trial.reaction() == finding;
    }

    private static void judge(Trial trial, Evidence evidence) {
        String label = "'" + trial.injection().label() + "'";
        Verification healed = trial.healed();
        if (!trial.happened().isVerified()) {
            evidence.addProblem("nothing shows that " + label + " has happened: "
                    + trial.happened().evidence());
        } else if (healed != null && !healed.isVerified()) {
            evidence.addProblem(label + " has not ended as it should: " + healed.evidence());
        } else if (trial.reaction() == Reaction.Finding.NO_FAILOVER) {
            String lack = trial.injection().leader().isEmpty()
                    ? "the other nodes have not taken over"
                    : "no other node became the leader";
            evidence.addProblem(lack + " during " + label + REMEDY);
        }
    }
}
