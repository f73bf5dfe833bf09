package dev.binnacle.checker.etcd;

import dev.binnacle.checker.revisions.EtcdFinding;
import dev.binnacle.checker.revisions.RevisionChecker;
import dev.binnacle.history.History;

/**
 * An earlier name, kept for programs that use it.
 *
 * @deprecated use {@link RevisionChecker}
 */
@Deprecated
public final class RevisionJudge {

    /** See {@link RevisionChecker.RevisionCheckResult}. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Ruling(Finding finding, int[] place, int revisions) {}

    private RevisionJudge() {}

    public static Ruling judge(History history) {
        RevisionChecker.RevisionCheckResult result = RevisionChecker.check(history);
        EtcdFinding finding = result.finding();
        return new Ruling(
                new Finding(finding.verdict(), finding.name(), finding.sentences(), finding.operations()),
                result.positions(),
                result.revisions());
    }
}
