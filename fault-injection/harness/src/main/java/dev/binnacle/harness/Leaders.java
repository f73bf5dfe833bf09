package dev.binnacle.harness;

import java.util.List;

/** Asks nodes whether they lead, with the test's own code. */
final class Leaders {
    private final Plan<?> plan;
    private final NodeCluster cluster;
    private String lastError = "";

    Leaders(Plan<?> plan, NodeCluster cluster) {
        this.plan = plan;
        this.cluster = cluster;
    }

    /** Asks those of the nodes that run, all at once. Empty if the test cannot tell a leader. */
    List<String> claimantsAmong(List<String> nodes) {
        Call<Node, Boolean> isLeader = plan.isLeader;
        if (isLeader == null) {
            return List.of();
        }
        Answers answers = Answers.ask(cluster, nodes, isLeader, plan.timeout);
        lastError = answers.errors().values().stream().findFirst().orElse("");
        return answers.affirming();
    }

    /** Why some node has given no answer the last time; empty if all have. */
    String lastError() {
        return lastError;
    }
}
