package dev.binnacle.harness;

import java.util.List;

/**
 * One time at which a fault of the test hits its targets.
 *
 * @param leader the leader before the fault; empty if it is unknown
 * @param beginNs from when on the fault was in effect
 */
record Injection(Fault fault, List<String> targets, String leader, long beginNs) {
    Fault.Kind kind() {
        return fault.kind();
    }

    Injection begunAt(long timeNs) {
        return new Injection(fault, targets, leader, timeNs);
    }

    /** Such as {@code kill n2 (leader)}. */
    String label() {
        return fault.name() + " " + String.join(",", targets)
                + (fault.needsLeader() ? " (" + fault.target().expression() + ")" : role());
    }

    private String role() {
        return leader.isEmpty() || !fault.leavesChoice() ? "" : hitsLeader() ? " (leader)" : " (follower)";
    }

    boolean hitsLeader() {
        return targets.contains(leader);
    }
}
