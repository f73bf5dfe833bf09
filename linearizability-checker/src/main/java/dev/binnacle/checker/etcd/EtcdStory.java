package dev.binnacle.checker.etcd;

import dev.binnacle.checker.report.Story;
import dev.binnacle.checker.revisions.EtcdReport;
import dev.binnacle.history.History;

/**
 * An earlier name, kept for programs that use it.
 *
 * @deprecated use {@link dev.binnacle.checker.revisions.EtcdReport}
 */
@Deprecated
public final class EtcdStory {
    private EtcdStory() {}

    public static Story of(History history) {
        return Story.of(EtcdReport.of(history));
    }
}
