package dev.binnacle.replication.serving;

import static dev.binnacle.replication.serving.Evidence.when;

import java.util.Optional;

/** What a member that has lost data observes: whether the loss still stands, and why its healing takes long. */
final class LossObservations {
    private final Answers answers;
    private final LocalFacts own;

    LossObservations(Answers answers) {
        this.answers = answers;
        this.own = answers.situation.own();
    }

    /** The witness was emptied or restored, or an empty member finds a restored cluster of which that is no part. */
    boolean hasRetracted(Answer last) {
        if (!answers.situation.witnesses().contains(last.url)) {
            return false;
        } else if (answers.present.contains(last) && (last.isEmpty() || !last.members.isEmpty()) && !last.knowsThis()) {
            return last.self == null || last.obstacleToHealing().isEmpty();
        }
        return own.files.isEmpty() && answers.isSuperseded(last, each -> each.self != null && !each.knowsThis());
    }

    /** Decides nothing, and only chooses the words. */
    Optional<Evidence> obstacleToHealing() {
        if (!answers.situation.hasLost()) {
            return Optional.empty();
        }
        return answers.remembered.stream()
                .filter(each ->
                        !each.members.isEmpty() && !each.obstacleToHealing().isEmpty())
                .findFirst()
                .map(each -> new Evidence(each.obstacleToHealing(), each, ""))
                .or(() -> when(answers.round.isRunningElsewhere, "running", ""))
                .or(() -> when(own.files.isEmpty() && own.listedUrls.isEmpty(), "alone", ""));
    }
}
