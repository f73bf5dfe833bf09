package dev.binnacle.node.compaction;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes compactions ({@code --auto-compaction-mode}). Leader only. In the periodic mode it samples the revision ten
 * times per period and keeps what is younger than the retention; in the revision mode it keeps the newest revisions and
 * checks every five minutes.
 */
public final class AutoCompaction implements StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(AutoCompaction.class);
    private static final long HOUR_MS = 3_600_000L;
    private static final long REVISION_PERIOD_MS = 300_000L;
    private static final int SAMPLES_PER_PERIOD = 10;

    private final MemberConfig.AutoCompactionSettings config;
    private final BooleanSupplier isLeader;
    private final Consumer<Command> proposer;
    private final Deque<RevisionSample> samples = new ArrayDeque<>();
    private final long intervalNs;
    private long nextNs;
    private long lastCompactNs;

    public AutoCompaction(
            MemberConfig.AutoCompactionSettings config, BooleanSupplier isLeader, Consumer<Command> proposer) {
        this.config = config;
        this.isLeader = isLeader;
        this.proposer = proposer;
        long periodMs = config.isPeriodic() ? Math.min(config.retentionMs(), HOUR_MS) : REVISION_PERIOD_MS;
        this.intervalNs = TimeUnit.MILLISECONDS.toNanos(periodMs) / (config.isPeriodic() ? SAMPLES_PER_PERIOD : 1);
    }

    private boolean isEnabled() {
        return config.isPeriodic() ? config.retentionMs() > 0 : config.retentionRevisions() > 0;
    }

    @Override
    public void started(long nowNs) {
        lastCompactNs = nowNs;
        nextNs = nowNs + intervalNs;
    }

    @Override
    public void runPeriodic(long nowNs, View view) {
        nextNs = nowNs + intervalNs;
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
        if (isLeader.getAsBoolean() && revision > Math.max(0, view.compactRevision())) {
            LOG.atInfo().addKeyValue("revision", revision).log("starting auto compaction");
            proposer.accept(new Command.Compact(revision));
        }
    }

    @Override
    public long nextRunNs(long nowNs) {
        return isEnabled() ? nextNs : nowNs + NEVER_NS;
    }

    private record RevisionSample(long timeNs, long revision) {}
}
