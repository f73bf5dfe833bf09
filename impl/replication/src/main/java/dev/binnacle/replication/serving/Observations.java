package dev.binnacle.replication.serving;

import static dev.binnacle.replication.serving.Evidence.when;

import dev.binnacle.replication.rules.Observation;
import java.util.Optional;

/** Says for each {@link Observation} whether it holds, and why. */
final class Observations {
    final FoundingObservations founding;
    private final StoreObservations store;
    private final RecoveryObservations recovery;
    private final LossObservations loss;
    private final Answers answers;

    Observations(Answers answers) {
        this.answers = answers;
        this.founding = new FoundingObservations(answers);
        this.store = new StoreObservations(answers);
        this.recovery = new RecoveryObservations(answers);
        this.loss = new LossObservations(answers);
    }

    Optional<Evidence> find(Observation observation) {
        return switch (observation) {
            case ANSWER_PENDING -> when(!answers.round.isComplete());
            case ATTEMPTS_LEFT -> when(founding.hasAttemptsLeft());
            case FOUNDER_MISSING -> founding.missingFounder();
            case FOUNDERS_CHANGED -> when(founding.haveFoundersChanged());
            case OTHER_FOUNDER_FIRST -> founding.earlierFounder();
            case RESTORED_PEER_SILENT -> founding.silentRestoredPeer();
            case KNOWN_WITH_OTHER_FILES -> answers.anyCluster(founding::isWitness);
            case OTHER_TOKEN -> answers.anyCluster(founding::isWitnessWithOtherToken);
            case ADDED -> answers.anyCluster(Answer::hasAdded);
            case RECORDED -> answers.anyCluster(Answer::hasRecorded);
            case AWAITED -> when(founding.awaiting().isPresent());
            case TWO_CLUSTERS -> answers.anyCluster(each -> !each.isSameCluster(answers.clusters.getFirst()));
            case OTHER_CLUSTER -> founding.otherCluster();
            case MEMBER_LIST_DIFFERS -> founding.differenceOfLists();
            case DATA_NEARBY ->
                founding.dataNearby().filter(_ -> founding.awaiting().isEmpty());
            case DATA_WAITS -> Evidence.first(answers.withData, "", each -> each.members.isEmpty());
            case BAD_RESTORE_FLAGS -> answers.situation.own().flaw().map(Evidence::of);
            case BACKUP_HAS_CLUSTER -> founding.clusterInBackup();
            case FLAGS_LIST_OTHERS -> when(store.doFlagsListOthers());
            case EXPECTED -> answers.anyCluster(store::expectsThis);
            case DATA_ELSEWHERE -> Evidence.first(answers.withData, "", store::shouldShareStore);
            case OWN_CLUSTER_CALLS -> answers.anyCluster(store::isOwnFormerCluster);
            case OUTVOTED -> store.outvotingCluster();
            case OTHER_LONE_STORE -> answers.anyCluster(store::isOtherLoneStore);
            case TWIN_POSSIBLE -> store.possibleTwin();
            case OUTGROWN -> answers.anyCluster(store::hasOutgrown);
            case RIVAL_ORDER -> answers.anyCluster(store::isRivalOrder);
            case FORMER_MEMBER_CALLS -> store.formerCaller();
            case REPLACED -> Evidence.first(answers.remembered, "", store::hasReplaced);
            case COMPLETES_MAJORITY -> answers.anyCluster(recovery::completesMajority);
            case PEER_IS_NEWER -> answers.anyCluster(recovery::isNewerPeer);
            case BACKUP_IS_NEWER -> recovery.laterBackup();
            case CAN_FOLLOW -> answers.anyCluster(recovery::canBeFollowed);
            case TOO_EARLY -> when(recovery.isTooEarly());
            case OTHERS_RUN -> recovery.running();
            case SURVIVOR_OUTDATED -> recovery.newerThanSurvivor();
            case SURVIVOR_EMPTY -> when(recovery.isSurvivorEmpty());
            case PARTICIPANT_MISSING ->
                founding.missingAmong(recovery.participants().keySet());
            case OTHER_SETS_ASIDE_FIRST -> recovery.earlierParticipant();
            case NO_SOURCE -> when(answers.situation.sources().isEmpty());
            case WITNESSES_SILENT -> when(answers.round.areSilent(answers.situation.witnesses()));
            case WITNESS_RETRACTED -> Evidence.first(answers.remembered, "", loss::hasRetracted);
            case ADDED_AGAIN -> answers.anyCluster(Answer::hasAddedAgain);
            case OTHERWISE -> loss.obstacleToHealing().or(() -> when(true));
        };
    }
}
