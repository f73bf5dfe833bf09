package dev.binnacle.diagnosis;

import java.util.List;

/**
 * One problem of a cluster.
 *
 * @param members the ids of the members that have the problem. A problem of links names a member only if all of that
 *     member's links have it.
 * @param evidence sentences with the figures from which the problem follows
 * @param command what to run next; empty if there is only advice
 */
public record ClusterFinding(
        FindingKind kind,
        Severity severity,
        List<String> members,
        List<MemberPair> links,
        String title,
        List<String> evidence,
        String advice,
        String command) {

    /** How urgent a finding is, the most urgent first. */
    public enum Severity {
        /** Requests of clients fail now. */
        CRITICAL,
        /** The cluster serves, but slowly, or it is at risk. */
        WARNING,
        /** There are days to act. */
        NOTICE
    }

    /** The link between two members, in both directions. */
    public record MemberPair(String one, String other) {
        public boolean has(String memberId) {
            return one.equals(memberId) || other.equals(memberId);
        }
    }

    /** A warning that has still to get its evidence and its advice. */
    static ClusterFinding of(FindingKind kind, List<ObservedMember> members, String title) {
        List<String> ids = members.stream().map(ObservedMember::id).toList();
        return new ClusterFinding(kind, Severity.WARNING, ids, List.of(), title, List.of(), "", "");
    }

    ClusterFinding because(List<String> sentences) {
        return new ClusterFinding(kind, severity, members, links, title, sentences, advice, command);
    }

    ClusterFinding advising(String sentences, String nextCommand) {
        return new ClusterFinding(kind, severity, members, links, title, evidence, sentences, nextCommand);
    }

    ClusterFinding with(Severity other) {
        return new ClusterFinding(kind, other, members, links, title, evidence, advice, command);
    }

    ClusterFinding withoutMembers() {
        return new ClusterFinding(kind, severity, List.of(), links, title, evidence, advice, command);
    }

    ClusterFinding on(List<MemberPair> pairs) {
        return new ClusterFinding(kind, severity, members, pairs, title, evidence, advice, command);
    }
}
