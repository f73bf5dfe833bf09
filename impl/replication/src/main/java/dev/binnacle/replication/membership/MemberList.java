package dev.binnacle.replication.membership;

import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Makes this member known to its cluster, and follows the list of members. */
public final class MemberList {
    private final MemberPublisher publisher;

    /**
     * @param onChange receives the members after each change, on the store thread
     * @param onRemoval runs when this member was removed and may stop
     */
    public MemberList(
            ReplicaContext<?> node,
            BooleanSupplier isServiceReady,
            Consumer<List<ClusterMember>> onChange,
            Runnable onRemoval) {
        ApplyAgent<?> applier = node.applier();

        List<String> clientUrls =
                node.config().clientUrls().stream().map(Object::toString).toList();
        var command = new MemberCommand.PublishMember(
                node.memberId(), node.config().cluster().memberName(), clientUrls);
        this.publisher = new MemberPublisher(
                callback -> node.consensus().publishMember(command, callback),
                () -> isServiceReady.getAsBoolean() && !node.condition().isHealing());
        applier.addObserver(publisher);
        applier.timers().repeat(MemberPublisher.RETRY, publisher::publish);

        Consumer<List<ClusterMember>> connect = members ->
                node.peers().setMembers(members, id -> applier.applied().isRemovedMember(id));
        applier.addObserver(new MembershipMonitor(
                node.memberId(), node.state(), applier.timers(), connect.andThen(onChange), onRemoval));
        applier.addObserver(applied -> node.peers().forgetRemovedMembers());
    }

    /** Completes when the cluster knows this member, the member has all its data, and its service is ready. */
    public CompletionStage<Boolean> ready() {
        return publisher.ready();
    }
}
