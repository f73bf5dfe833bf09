package dev.binnacle.diagnosis;

import java.util.List;
import java.util.Set;

/**
 * What the rules say about a cluster.
 *
 * @param findings the most urgent first
 * @param notSeen sentences on what the rules could not judge
 * @param isComplete whether every member has shown its metrics twice
 * @param survivorId the member from which to recover if the majority is lost for good; empty if there is a majority
 */
public record Diagnosis(
        List<MemberSummary> members,
        List<ClusterFinding> findings,
        List<String> notSeen,
        boolean isComplete,
        String survivorId) {

    /** The answer in one word. */
    public enum Health {
        HEALTHY,
        FINDINGS,
        CANNOT_TELL
    }

    /**
     * One row of the table of members. A number that is not known is NaN.
     *
     * @param behindCount committed entries that the member had not applied one reading later
     */
    public record MemberSummary(
            String id,
            String name,
            String endpoint,
            String role,
            String release,
            double lastTerm,
            double lastIndex,
            double behindCount,
            double syncSeconds,
            double databaseBytes) {}

    public Health health() {
        if (!findings.isEmpty()) {
            return Health.FINDINGS;
        }
        return isComplete ? Health.HEALTHY : Health.CANNOT_TELL;
    }

    public Diagnosis without(Set<FindingKind> kinds) {
        List<ClusterFinding> kept = findings.stream()
                .filter(finding -> !kinds.contains(finding.kind()))
                .toList();
        return new Diagnosis(members, kept, notSeen, isComplete, survivorId);
    }
}
