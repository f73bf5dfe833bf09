package dev.binnacle.faults.injection;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.cluster.MemberBuilds;
import dev.binnacle.faults.cluster.MemberBuilds.BuildAge;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.TargetSelector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** What an operator does in a cluster with two builds. */
public final class BuildChanges {
    public static final String UPGRADE = "upgrade";
    public static final String ROLL_BACK = "roll-back";
    public static final String TRANSFER = "transfer-to-other-build";
    public static final List<String> NAMES = List.of(UPGRADE, ROLL_BACK, TRANSFER);

    private BuildChanges() {}

    /**
     * Restarts members with this build, one at a time, while clients write through the others. The target selects
     * among the members that run the other build.
     */
    static InjectableFault<CampaignCluster> change(BuildAge build, TargetSelector target) {
        return new AdminOperation(build == BuildAge.NEW ? UPGRADE : ROLL_BACK, context -> {
            CampaignCluster cluster = context.cluster();
            MemberBuilds builds = builds(cluster);
            List<String> others = runningMembersWithout(build, context);
            List<String> members = target.select(others, cluster.leader().orElse(""));
            return AdminOperations.restartOneByOne(cluster, members, member -> builds.set(member, build));
        });
    }

    static InjectableFault<CampaignCluster> transferToOtherBuild() {
        return new AdminOperation(TRANSFER, context -> {
            CampaignCluster cluster = context.cluster();
            String leader = cluster.leader().orElseThrow(() -> new IOException("the cluster has no leader"));
            return AdminOperations.transfer(
                    cluster,
                    leader,
                    runningMembersWithout(builds(cluster).of(leader), context).get(0));
        });
    }

    /** Returns at least one member, in a random order. */
    private static List<String> runningMembersWithout(BuildAge build, FaultContext<CampaignCluster> context)
            throws IOException {
        CampaignCluster cluster = context.cluster();
        MemberBuilds builds = builds(cluster);
        List<String> members = new ArrayList<>(cluster.members());
        members.removeIf(member -> builds.of(member) == build || !cluster.isRunning(member));
        if (members.isEmpty()) {
            throw new IOException("no running member has the other build");
        }
        Collections.shuffle(members, context.random());
        return members;
    }

    private static MemberBuilds builds(CampaignCluster cluster) throws IOException {
        return cluster.builds().orElseThrow(() -> new IOException("the campaign has only one build"));
    }
}
