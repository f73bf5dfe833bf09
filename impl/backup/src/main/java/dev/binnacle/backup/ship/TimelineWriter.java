package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.Heartbeat;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** What a member knows of one timeline, and the work beside its changes. Only the shipper's thread calls it. */
final class TimelineWriter {
    private static final long HEARTBEAT_MS = 10_000;
    private static final long BILLED_HEARTBEAT_MS = 180_000;

    private final ShippingContext context;
    private final TimelineChooser chooser;
    private final ShippingStatus status;
    private final ChangeMerger merger;
    private final ChangeChain chain;
    private final BaseWriter bases;
    private final HashWriter hashes;
    private final Housekeeping housekeeping;
    private boolean isDescriptionDue = true;
    private long nextHeartbeatMs;
    private long lastIndex = -1;

    TimelineWriter(
            ShippingContext context,
            TimelineFolder folder,
            TimelineChooser chooser,
            ShippingStatus status,
            Executor executor) {
        this.context = context;
        this.chooser = chooser;
        this.status = status;
        this.merger = new ChangeMerger(folder, context.policy());
        this.chain = new ChangeChain(context, folder, merger::add);
        this.bases = new BaseWriter(context, chain, executor);
        this.hashes = new HashWriter(context, chain, executor);
        this.housekeeping = new Housekeeping(context, folder, merger, status, executor);
        this.nextHeartbeatMs = context.nowMs();
    }

    TimelineFolder folder() {
        return chain.folder();
    }

    ChangeChain chain() {
        return chain;
    }

    BaseWriter bases() {
        return bases;
    }

    /** The head, if it can be restored. */
    BackupFile.@Nullable Changes restorableHead() {
        return bases.usable() == null ? null : chain.head();
    }

    /** Whether the first base or its hash is being written, for which people and tests wait. */
    boolean isStarting() {
        return bases.usable() == null && bases.isBusy();
    }

    /** The member begins or ceases to write. Another one may have written meanwhile. */
    void onRoleChange() {
        merger.clear();
        isDescriptionDue = true;
    }

    /** Must be called before anything else is written: it also reads the clock of the target. */
    void describeIfDue() throws IOException {
        if (isDescriptionDue) {
            chooser.describe(folder());
            isDescriptionDue = false;
        }
    }

    void onDescriptionMissing() {
        isDescriptionDue = true;
    }

    /** Also runs while nothing else works, because the target may be full. */
    void keepHouse(boolean isWriter) {
        long missingBefore = housekeeping.advance(isWriter, chooser);
        BackupFile.Base base = bases.usable();
        if (base != null && missingBefore > base.point().index()) {
            status.onLoss("files of changes");
            bases.replaceSoon();
        }
    }

    /** Takes the results of finished bases and hashes, and begins what is due if {@code isWriter}. */
    void advance(boolean isWriter, Point newest) throws IOException {
        boolean isAtRest = newest.index() == lastIndex;
        lastIndex = newest.index();
        if (hashes.writeIfReady(bases.usable())) {
            housekeeping.onHash();
        }
        if (bases.advance(isWriter && !hashes.isBusy(), newest)) {
            hashes.onBase();
            isDescriptionDue = true;
        }
        if (isWriter && bases.usable() != null) {
            if (!bases.isBusy()) {
                hashes.beginIfDue(newest, isAtRest);
            }
            if (context.nowMs() >= nextHeartbeatMs) {
                writeHeartbeat();
            }
        }
    }

    /** Does nothing unless the backup is known to have all changes. */
    void writeHeartbeat() throws IOException {
        long timeMs = context.clock().wallTimeMs();
        Point newest = context.journal().newest();
        BackupFile.Changes head = chain.head();
        if (head != null
                && newest != null
                && head.point().index() >= newest.index()
                && context.source().isCurrent()) {
            long intervalMs = context.target().isBilled() ? BILLED_HEARTBEAT_MS : HEARTBEAT_MS;
            Point point = context.target().check(new Point(newest.index(), newest.revision(), timeMs));
            long pauseMs = Math.max(intervalMs, context.policy().interval().toMillis());
            folder().writeHeartbeat(new Heartbeat(point, pauseMs));
            nextHeartbeatMs = context.nowMs() + intervalMs;
        }
    }
}
