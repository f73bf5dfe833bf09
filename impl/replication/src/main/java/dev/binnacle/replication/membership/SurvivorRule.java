package dev.binnacle.replication.membership;

import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.peer.PeerClient.Answers;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.ClusterMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when a member sets outdated data aside for a {@link SurvivorRestore}. All initial members must wait with the
 * same flags, so none of them serves. The others go first, and only while the survivor shows that it has data. When
 * the survivor has followed, all are empty, and {@code FoundingRules} takes over.
 */
final class SurvivorRule {
    private final SurvivorRestore restore;
    private final InitialState ofFlags;
    private final boolean isSurvivor;
    private final Sender own;

    /** @param source as {@link InitialData#source} */
    SurvivorRule(ReplicaConfig config, InitialState ofFlags, SurvivorRestore restore, String source) {
        this.restore = restore;
        this.ofFlags = ofFlags;
        this.isSurvivor = restore.names(config);
        this.own = new Sender(ofFlags.identity().memberId(), ClusterIds.ofPlan(ofFlags.members(), source), Map.of());
    }

    /** What this member answers meanwhile. It names no data dir, so that no founder counts it as empty. */
    Sender own() {
        return own;
    }

    /**
     * Whether the others can acknowledge writes without the survivor. It then runs too, and so is the last to stop:
     * writes that are newer than the order are part of its data.
     */
    boolean mustFollow(Answers answers, Findings files) {
        List<ClusterMembers> running = answers.clusters().values().stream()
                .filter(cluster -> cluster.restoreId() == files.restoreId())
                .toList();
        return isSurvivor
                && running.stream()
                        .map(cluster -> cluster.members().stream()
                                .filter(member -> !member.isLearner())
                                .count())
                        .anyMatch(voterCount -> 2L * running.size() > voterCount);
    }

    /** Why the member must keep its files where they are, with the remedy. */
    Optional<String> obstacle(Answers answers, long wallTimeMs) {
        if (wallTimeMs < restore.decidedAt().toEpochMilli()) {
            return Optional.of("That time has not come by the clock of this member. Correct the time or the clock");
        }
        if (!answers.clusters().isEmpty()) {
            return Optional.of(
                    "The member at " + answers.clusters().firstKey() + " runs. Restart it with the same"
                            + " flag. If that member has the restored data already, empty the data dir of this member. If that member has"
                            + " healed since that time, give all members the present time. If no rescue is needed, remove the flag");
        }
        Map<Long, Sender> waiting = new HashMap<>();
        answers.replies().values().stream()
                .filter(ClusterMembers::isOfEmptyMember)
                .map(ClusterMembers::sender)
                .filter(sender -> sender.plan() == own.plan())
                .forEach(sender -> waiting.put(sender.memberId(), sender));
        return ofFlags.members().stream()
                .filter(member -> member.memberId() != own.memberId())
                .flatMap(member -> obstacleOf(member, waiting).stream())
                .findFirst();
    }

    private Optional<String> obstacleOf(ClusterMember member, Map<Long, Sender> waiting) {
        Sender sender = waiting.get(member.memberId());
        if (sender == null) {
            return Optional.of(
                    "This member needs an answer from " + member.name() + ". Start that member with the same"
                            + " --initial-restore, --initial-cluster and token, and with an empty data dir if its files are damaged");
        }
        boolean hasData = sender.dataDirs().isEmpty();
        if (member.name().equals(restore.survivorName()) && !hasData) {
            return Optional.of(
                    "The survivor " + member.name() + " has no data. Mount its volume, or name another member");
        }
        return isSurvivor && hasData
                ? Optional.of(
                        "The member " + member.name() + " has not set its own data aside yet, and its log says why")
                : Optional.empty();
    }
}
