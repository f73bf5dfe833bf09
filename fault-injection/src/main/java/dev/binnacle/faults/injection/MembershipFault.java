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

/** Adds a voter or a learner for some time, removes a member for some time, or replaces one permanently. */
final class MembershipFault implements InjectableFault<CampaignCluster> {
    /** The change; healing reverts it, except for a replacement. */
    enum Change {
        GROW,
        /** Adds a member without a vote. */
        LEARNER,
        SHRINK,
        REPLACE
    }

    private final Change change;
    private final TargetSelector target;
    private String added = "";
    private String removed = "";

    MembershipFault(Change change, TargetSelector target) {
        this.change = change;
        this.target = target;
    }

    @Override
    public String name() {
        return change.name().toLowerCase(java.util.Locale.ROOT);
    }

    @Override
    public Set<Capability> requiredCapabilities() {
        return Set.of(Capability.MEMBERSHIP, Capability.PROCESSES);
    }

    @Override
    public List<String> inject(FaultContext<CampaignCluster> context) throws IOException {
        MembershipClient membership = new MembershipClient(context.cluster());
        if (change == Change.SHRINK || change == Change.REPLACE) {
            String chosen = target.select(context).get(0);
            membership.remove(chosen);
            removed = chosen;
        }
        added = switch (change) {
            case GROW, REPLACE -> membership.addVoter(context.random().nextBoolean());
            case LEARNER -> membership.addLearner();
            case SHRINK -> "";
        };
        List<String> affected = new ArrayList<>(List.of(removed, added));
        affected.removeIf(String::isEmpty);
        return affected;
    }

    @Override
    public Verification verifyInjected(FaultContext<CampaignCluster> context) throws IOException {
        return verifyMemberList(context, removed, added);
    }

    @Override
    public void heal(FaultContext<CampaignCluster> context) throws IOException {
        MembershipClient membership = new MembershipClient(context.cluster());
        if (change == Change.SHRINK) {
            added = membership.addVoter(false);
        } else if (change != Change.REPLACE) {
            membership.remove(added);
            removed = added;
            added = "";
        }
    }

    @Override
    public Verification verifyHealed(FaultContext<CampaignCluster> context) throws IOException {
        return verifyMemberList(context, removed, added);
    }

    private static Verification verifyMemberList(
            FaultContext<CampaignCluster> context, String removedMember, String addedMember) throws IOException {
        MembershipClient membership = new MembershipClient(context.cluster());
        boolean isRemoved = removedMember.isEmpty() || !membership.isListed(removedMember);
        boolean isAdded = addedMember.isEmpty() || membership.isListed(addedMember);
        return Verification.of(
                isRemoved && isAdded,
                "member list " + (addedMember.isEmpty() ? "" : "with " + addedMember)
                        + (removedMember.isEmpty() ? "" : " without " + removedMember));
    }
}
