package dev.binnacle.node.membership;

import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Makes this member known to its cluster, and follows the list of members. */
public final class MemberList {
    private final MemberPublisher publisher;

    /**
     * @param onChange receives the members after each change, on the store thread
     * @param onRemoval runs when this member was removed and may stop
     */
    public MemberList(NodeContext node, Consumer<List<ClusterMember>> onChange, Runnable onRemoval) {
        StoreAgent store = node.store();

        List<String> clientUrls = node.config().urls().advertiseClient().stream()
                .map(Object::toString)
                .toList();
        var command = new Command.PublishMember(
                node.memberId(), node.config().cluster().memberName(), clientUrls);
        this.publisher = new MemberPublisher(command, node.consensus(), node.condition()::isHealing);
        store.addObserver(publisher);
        store.timers().repeat(MemberPublisher.RETRY, publisher::publish);

        Consumer<List<ClusterMember>> connect =
                members -> node.peers().setMembers(members, id -> store.view().isRemovedMember(id));
        store.addObserver(new MembershipMonitor(
                node.memberId(), node.state(), store.timers(), connect.andThen(onChange), onRemoval));
        store.addObserver(new StoreObserver() {
            @Override
            public void published(View view, long appliedTerm) {
                node.peers().forgetRemovedMembers();
            }
        });
    }

    /** Completes when the cluster knows this member and has decided its version, and the member has all its data. */
    public CompletionStage<Boolean> ready() {
        return publisher.ready();
    }
}
