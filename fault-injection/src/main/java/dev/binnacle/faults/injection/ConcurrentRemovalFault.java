package dev.binnacle.faults.injection;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.TargetSelector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Requests the removal of several members at once, without waiting for the responses. Their processes keep running
 * until the fault is healed; then new members replace the removed ones.
 */
final class ConcurrentRemovalFault implements InjectableFault<CampaignCluster> {
    private final TargetSelector target;
    private final List<String> requested = new ArrayList<>();
    private int missingCount;

    ConcurrentRemovalFault(TargetSelector target) {
        this.target = target;
    }

    @Override
    public String name() {
        return "shrink concurrently";
    }

    @Override
    public Set<Capability> requiredCapabilities() {
        return Set.of(Capability.MEMBERSHIP, Capability.PROCESSES);
    }

    @Override
    public List<String> inject(FaultContext<CampaignCluster> context) throws IOException {
        requested.addAll(target.select(context));
        String leader = context.leader().get().orElseThrow(() -> new IOException("the cluster has no leader"));
        new MembershipClient(context.cluster()).requestRemovals(leader, requested);
        return List.copyOf(requested);
    }

    /** Does not check the member list: the next fault may have to start before the responses arrive. */
    @Override
    public Verification verifyInjected(FaultContext<CampaignCluster> context) {
        return Verification.verified("requested " + requested.size() + " removals without waiting");
    }

    @Override
    public void heal(FaultContext<CampaignCluster> context) throws IOException {
        MembershipClient membership = new MembershipClient(context.cluster());
        while (!requested.isEmpty()) {
            if (!membership.isListed(requested.get(0))) {
                context.cluster().stopRemovedMember(requested.get(0));
                missingCount++;
            }
            requested.remove(0);
        }
        // A new member refuses to start unless its flags name exactly the present members. So all removals are known
        // first, and each promotion shows that a member has started before the next is added.
        while (missingCount > 0) {
            missingCount--;
            membership.addVoter(true);
        }
    }

    @Override
    public Verification verifyHealed(FaultContext<CampaignCluster> context) throws IOException {
        MembershipClient membership = new MembershipClient(context.cluster());
        List<String> unlisted = new ArrayList<>(context.cluster().members());
        for (String member : context.cluster().members()) {
            if (membership.isListed(member)) {
                unlisted.remove(member);
            }
        }
        return Verification.of(unlisted.isEmpty(), "members missing in the member list: " + unlisted);
    }
}
