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
        return fault.name() + " " + String.join(",", targets) + role();
    }

    private String role() {
        if (!dependsOnRoles()) {
            return "";
        }
        return !hitsLeader() ? " (follower)" : targets.size() == 1 ? " (leader)" : " (with the leader)";
    }

    /** Whether the leader was known, and the targets were not given by their names. */
    boolean dependsOnRoles() {
        return !leader.isEmpty() && !fault.target().isFixed();
    }

    boolean hitsLeader() {
        return targets.contains(leader);
    }
}
