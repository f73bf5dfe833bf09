package dev.binnacle.faults.injection;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.MemberFault;
import dev.binnacle.harness.injection.TargetSelector;
import java.util.Set;

/** Disconnects a member from the network, for peers and for clients. */
final class NetworkDisconnectFault {
    private NetworkDisconnectFault() {}

    static InjectableFault<CampaignCluster> of(TargetSelector target) {
        return new MemberFault<>(
                "disconnect",
                Set.of(Capability.LINK_DOWN),
                target,
                new MemberFault.FaultProcedure<>(
                        (cluster, member) -> cluster.network().setLinkUp(member, false),
                        (cluster, member) -> Verification.verifiedUnless(
                                cluster.network().verifyLinkUp(member, false), "the link is down"),
                        (cluster, member) -> cluster.network().setLinkUp(member, true),
                        (cluster, member) -> Verification.verifiedUnless(
                                cluster.network().verifyLinkUp(member, true), "the link is up")));
    }
}
