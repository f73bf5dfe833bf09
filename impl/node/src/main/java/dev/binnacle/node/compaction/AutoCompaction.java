package dev.binnacle.node.compaction;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes compactions ({@code --auto-compaction-mode}). Leader only. In the periodic mode it samples the revision ten
 * times per period and keeps what is younger than the retention; in the revision mode it keeps the newest revisions and
 * checks every five minutes.
 */
final class AutoCompaction {
    private static final Logger LOG = LoggerFactory.getLogger(AutoCompaction.class);
    private static final long HOUR_MS = 3_600_000L;
    private static final long REVISION_PERIOD_MS = 300_000L;
    private static final int SAMPLES_PER_PERIOD = 10;

    private final MemberConfig.AutoCompactionSettings config;
    private final NodeContext node;
    private final Deque<RevisionSample> samples = new ArrayDeque<>();
    private long lastCompactNs;

    private AutoCompaction(NodeContext node) {
        this.node = node;
        this.config = node.config().autoCompaction();
        this.lastCompactNs = node.clock().nowNs();
    }

    static void start(NodeContext node) {
        new AutoCompaction(node).schedule();
    }

    private void schedule() {
        Duration interval = config.isPeriodic()
                ? Duration.ofMillis(Math.min(config.retentionMs(), HOUR_MS)).dividedBy(SAMPLES_PER_PERIOD)
                : Duration.ofMillis(REVISION_PERIOD_MS);
        if (config.isPeriodic() ? config.retentionMs() > 0 : config.retentionRevisions() > 0) {
            node.store()
                    .timers()
                    .every(
                            interval,
                            () -> check(node.clock().nowNs(), node.store().view()));
        }
    }

    private void check(long nowNs, View view) {
        if (config.isPeriodic()) {
            samples.add(new RevisionSample(nowNs, view.revision()));
            compactByAge(nowNs, view);
        } else {
            compactTo(view.revision() - config.retentionRevisions(), view);
        }
    }

    private void compactByAge(long nowNs, View view) {
        long retentionNs = TimeUnit.MILLISECONDS.toNanos(config.retentionMs());
        long periodNs = TimeUnit.MILLISECONDS.toNanos(Math.min(config.retentionMs(), HOUR_MS));
        long revision = 0;
        while (!samples.isEmpty() && nowNs - samples.element().timeNs >= retentionNs) {
            revision = samples.remove().revision;
        }
        if (revision > 0) {
            // Compactions are one period apart: before that, the revision is kept for a later one.
            if (nowNs - lastCompactNs >= periodNs) {
                lastCompactNs = nowNs;
                compactTo(revision, view);
            } else {
                samples.addFirst(new RevisionSample(nowNs - retentionNs, revision));
            }
        }
    }

    private void compactTo(long revision, View view) {
        if (node.state().isLeader() && revision > Math.max(0, view.compactRevision())) {
            LOG.atInfo().addKeyValue("revision", revision).log("starting auto compaction");
            node.proposeAsRoot(new Command.Compact(revision));
        }
    }

    private record RevisionSample(long timeNs, long revision) {}
}
