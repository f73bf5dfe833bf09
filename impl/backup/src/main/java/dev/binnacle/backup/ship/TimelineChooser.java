package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides to which timeline a member writes. The id of a cluster does not tell: clusters with the same flags have the
 * same id. So each member enters the random id of its data dir into its timeline, and a timeline belongs to the cluster
 * if it has the id of this member or of one that it has met.
 */
final class TimelineChooser {
    private static final Logger LOG = LoggerFactory.getLogger(TimelineChooser.class);

    /** A timeline is in use if its last file is this new, or for a minute after it was seen to grow. */
    private static final long RECENT_MS = 5_000;

    private static final long IN_USE_MS = 60_000;

    private final ShippingContext context;
    private final Map<String, TimelineFolder> folders = new HashMap<>();
    private final Set<String> own = new HashSet<>();
    private final Set<String> foreign = new HashSet<>();
    private final Set<String> forked = new HashSet<>();
    private final Map<String, Point> foreignHeads = new HashMap<>();
    private List<TimelineFolder> all = List.of();
    private long inUseUntilMs;

    TimelineChooser(ShippingContext context) {
        this.context = context;
        this.inUseUntilMs = context.nowMs();
    }

    /** All timelines at the last {@link #find}, the oldest first. */
    List<TimelineFolder> all() {
        return all;
    }

    /** The timeline has a point that is not in the history of this member. */
    void onFork(Timeline timeline) {
        forked.add(timeline.name());
    }

    /**
     * The newest timeline that this member can continue, if there is one.
     *
     * @throws ForeignBackupException if another cluster is writing to an earlier one
     */
    Optional<TimelineFolder> find() throws IOException {
        List<TimelineFolder> found = new ArrayList<>();
        for (String name : Timeline.names(context.target())) {
            if (!folders.containsKey(name)) {
                folders.put(
                        name,
                        new TimelineFolder(
                                context.target(),
                                Timeline.read(context.target(), name),
                                context.setup().key()));
            }
            found.add(folders.get(name));
        }
        all = List.copyOf(found);
        TimelineFolder chosen = null;
        for (int i = all.size() - 1; i >= 0; i--) {
            TimelineFolder folder = all.get(i);
            Timeline timeline = folder.timeline();
            if (chosen == null
                    && isOwn(folder)
                    && timeline.keyId() == context.setup().key().id()
                    && !forked.contains(timeline.name())) {
                chosen = folder;
            } else if (chosen != null && (foreign.contains(timeline.name()) || !isOwn(folder))) {
                foreign.add(timeline.name());
                requireUnused(folder);
                break;
            }
        }
        return Optional.ofNullable(chosen);
    }

    private boolean isOwn(TimelineFolder folder) throws IOException {
        BackupSource.Identity identity = context.source().identity();
        if (!own.contains(folder.timeline().name()) && folder.timeline().clusterId() == identity.clusterId()) {
            Set<Long> writers = folder.writers();
            if (!Collections.disjoint(writers, identity.writerIds())) {
                if (!writers.contains(identity.writerId())) {
                    folder.writeEmpty(TimelineFolder.nameOfWriter(identity.writerId()), context.random());
                }
                own.add(folder.timeline().name());
            }
        }
        return own.contains(folder.timeline().name());
    }

    private void requireUnused(TimelineFolder other) throws IOException {
        Point known = foreignHeads.get(other.timeline().name());
        List<BackupFile.Changes> newer =
                known == null ? other.newestChanges() : other.listFrom(FileKind.CHANGES, known.index() + 1);
        Point head = newer.isEmpty() ? known : newer.get(newer.size() - 1).point();
        if (head != null) {
            foreignHeads.put(other.timeline().name(), head);
        }
        if (known != null && !newer.isEmpty()) {
            inUseUntilMs = context.nowMs() + IN_USE_MS;
        }
        boolean isRecent = head != null && Math.abs(context.clock().wallTimeMs() - head.timeMs()) < RECENT_MS;
        if (isRecent || context.nowMs() < inUseUntilMs) {
            throw new ForeignBackupException(
                    "another cluster is writing to timeline " + other.timeline().number() + " of "
                            + context.target().url() + "; stop that cluster, or give each its own URL");
        }
    }

    /** Begins a timeline, after {@link #find} has found none. */
    void create() throws IOException {
        BackupSource.Identity identity = context.source().identity();
        TimelineFolder last = all.isEmpty() ? null : all.get(all.size() - 1);
        if (last != null && !own.contains(last.timeline().name())) {
            boolean wasEtcd = last.timeline().isOfEtcd() && last.timeline().clusterId() == identity.clusterId();
            boolean wasOwn = all.stream()
                    .anyMatch(folder -> own.contains(folder.timeline().name()));
            if (!identity.isRestored() && !wasEtcd && !wasOwn) {
                throw new ForeignBackupException(context.target().url() + " has the backup of another cluster (id "
                        + Long.toHexString(last.timeline().clusterId()) + "); choose another URL, or "
                        + (identity.isEtcd()
                                ? "add --new-timeline if this cluster was restored from it"
                                : "restore this cluster from that backup"));
            }
            requireUnused(last);
        }
        List<String> names =
                all.stream().map(folder -> folder.timeline().name()).toList();
        Timeline timeline = new Timeline(
                Timeline.nameAfter(names, context.random()),
                identity.clusterId(),
                identity.isEtcd(),
                context.clock().wallTimeMs(),
                context.setup().key().id());
        TimelineFolder folder =
                new TimelineFolder(context.target(), timeline, context.setup().key());
        for (long id : new TreeSet<>(identity.writerIds())) {
            folder.writeEmpty(TimelineFolder.nameOfWriter(id), context.random());
        }
        timeline.write(context.target(), context.random());
        LOG.atInfo()
                .addKeyValue("url", context.target().url())
                .addKeyValue("timeline", timeline.number())
                .log("started a timeline of the backup");
    }
}
