package dev.binnacle.node;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.apply.StoreMetrics;
import dev.binnacle.node.auth.AuthChanges;
import dev.binnacle.node.compaction.RevisionCompactor;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.leases.Leases;
import dev.binnacle.node.maintenance.Maintenance;
import dev.binnacle.node.space.SpaceLimits;
import dev.binnacle.node.watch.Watches;
import dev.binnacle.replication.leadership.Leadership;
import dev.binnacle.replication.membership.MembershipRequests;

/** A {@link BareNode} with the features behind its client port. */
public record ServingNode(BareNode node, MemberApi member) {
    public static ServingNode start(BareNode node) {
        NodeContext context = node.context;
        SpaceLimits space = SpaceLimits.register(context, node.environment.files);
        LocalMember member = new LocalMember(
                context,
                new Leases(context),
                new MembershipRequests(node.replica),
                new Maintenance(context, space::quotaBytes),
                space,
                new Watches(context),
                new RevisionCompactor(context),
                new Leadership(node.replica),
                new StoreMetrics(context.metrics(), context.store()),
                new AuthChanges(context));
        node.start();
        node.inbox.proposals.clear();
        return new ServingNode(node, member);
    }
}
