package dev.binnacle.node.membership;

import dev.binnacle.etcd.rpc.MembershipApi;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Makes this member known to its cluster, follows the list of members, and serves the requests that change it. */
public final class MemberList {
    private final MembershipRequests requests;
    private final MemberPublisher publisher;

    /**
     * @param onChange receives the members after each change, on the store thread
     * @param onRemoval runs when this member was removed and may stop
     */
    public MemberList(NodeContext node, Consumer<List<ClusterMember>> onChange, Runnable onRemoval) {
        StoreAgent store = node.store();
        this.requests = new MembershipRequests(node);

        List<String> clientUrls = node.config().urls().advertiseClient().stream()
                .map(Object::toString)
                .toList();
        var command = new Command.PublishMember(
                node.memberId(), node.config().cluster().memberName(), clientUrls);
        this.publisher = new MemberPublisher(command, node.consensus(), node.condition()::isHealing);
        store.addObserver(publisher);
        store.timers().repeat(MemberPublisher.RETRY, publisher::publish);

        ClusterVersionProposer version = new ClusterVersionProposer(node.state(), node::proposeAsRoot);
        store.addObserver(version);
        store.timers().repeat(ClusterVersionProposer.RETRY, () -> version.propose(store.view()));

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

    public MembershipApi requests() {
        return requests;
    }

    /** Completes when the cluster knows this member and has decided its version, and the member has all its data. */
    public CompletionStage<Boolean> ready() {
        return publisher.ready();
    }
}
