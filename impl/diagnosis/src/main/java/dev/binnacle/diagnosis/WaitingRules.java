package dev.binnacle.diagnosis;

import dev.binnacle.diagnosis.ClusterFacts.Reading;
import dev.binnacle.diagnosis.ClusterFinding.Severity;
import java.util.List;

/** Finds the endpoints at which a member waits that no running member lists. If all members wait, there is no list. */
record WaitingRules(ObservedCluster cluster, ClusterFacts facts) {
    List<ClusterFinding> findings() {
        List<String> evidence = facts.readings().stream()
                .filter(reading ->
                        reading.memberId().isEmpty() && reading.samples().has(DiagnosedMetric.WAITING))
                .filter(reading ->
                        cluster.where(member -> isSameMember(member, reading)).isEmpty())
                .map(reading -> "The member at " + reading.endpoint() + " says: " + reasonOf(reading) + ".")
                .toList();
        if (evidence.isEmpty()) {
            return List.of();
        }
        boolean doAllWait = cluster.where(ObservedMember::runs).isEmpty();
        String title =
                doAllWait ? "no client is served, because the members wait" : "a member waits outside this cluster";
        return List.of(ClusterFinding.of(FindingKind.MEMBER_HEALS, List.of(), title)
                .with(doAllWait ? Severity.CRITICAL : Severity.WARNING)
                .because(evidence)
                .advising(MemberRules.FOLLOW_THE_MEMBERS, ""));
    }

    /** A member that waits has no id, and may answer at a second port for its metrics. */
    private static boolean isSameMember(ObservedMember member, Reading reading) {
        return member.after().endpoint().equals(reading.endpoint())
                || member.explanation().equals(reasonOf(reading));
    }

    private static String reasonOf(Reading reading) {
        return reading.samples().label(DiagnosedMetric.WAITING, "reason");
    }
}
