package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.FileKind;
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

    private final ShippingContext context;
    private final Map<String, TimelineFolder> folders = new HashMap<>();
    private final Set<String> own = new HashSet<>();

    private final Set<String> forked = new HashSet<>();
    private final Map<String, ForeignTimeline> foreign = new HashMap<>();
    private List<String> describedNames = List.of();
    private List<TimelineFolder> all = List.of();

    TimelineChooser(ShippingContext context) {
        this.context = context;
    }

    /** All timelines at the last {@link #find}, the oldest first. */
    List<TimelineFolder> all() {
        return all;
    }

    /** The names of those that this cluster has written. */
    Set<String> ownNames() {
        return Set.copyOf(own);
    }

    /** The timeline has a point that is not in the history of this member. */
    void onFork(Timeline timeline) {
        forked.add(timeline.name());
    }

    /**
     * The newest timeline that this member can continue, if there is one.
     *
     * @throws RefusedTargetException if another cluster is writing to an earlier one, if the target has lost this one,
     *     or if the backup is encrypted and this member has no key
     */
    Optional<TimelineFolder> find() throws IOException {
        readTimelines();
        Optional<String> known = context.setup().known().read(identity().writerId(), url());
        known.ifPresent(own::add);
        TimelineFolder chosen = null;
        boolean hasOwn = false;
        for (int i = all.size() - 1; i >= 0; i--) {
            TimelineFolder folder = all.get(i);
            Timeline timeline = folder.timeline();
            ForeignTimeline other = foreign.get(timeline.name());
            boolean isSettled = other != null
                    && (chosen != null || known.isPresent())
                    && Collections.disjoint(other.writers(), identity().writerIds());
            if (!isSettled && isOwn(folder)) {
                hasOwn = true;
                foreign.remove(timeline.name());
                if (chosen == null && timeline.keyId() == keyId() && !forked.contains(timeline.name())) {
                    chosen = folder;
                }
            } else {
                foreign.computeIfAbsent(timeline.name(), name -> new ForeignTimeline(context, folder));
            }
        }
        if (known.isPresent() && !hasOwn) {
            throw new RefusedTargetException(
                    RefusedTargetException.Reason.LOST,
                    url() + " has lost the timeline " + known.get() + " of this cluster; mount the target again or"
                            + " bring its files back, and if they are gone for good, give the members another URL");
        }
        // Where this cluster has a timeline, that of a drill must not stop it.
        boolean isAnyRelevant = chosen == null;
        if (keyId() == 0
                && all.stream()
                        .map(TimelineFolder::timeline)
                        .anyMatch(each -> each.keyId() != 0 && (isAnyRelevant || own.contains(each.name())))) {
            throw lackOfKey("the backup at " + url() + " is encrypted");
        }
        if (chosen != null) {
            requireEarlierClustersStopped();
        }
        return Optional.ofNullable(chosen);
    }

    /**
     * The cluster that was first at the URL keeps it, also after it has begun another timeline. So a drill never stops
     * the backup of production.
     */
    private void requireEarlierClustersStopped() throws IOException {
        Set<Long> earlierWriters = new HashSet<>();
        boolean isEarlier = true;
        for (TimelineFolder folder : all) {
            ForeignTimeline other = foreign.get(folder.timeline().name());
            isEarlier &= other != null;
            if (other != null && isEarlier) {
                earlierWriters.addAll(other.writers());
                other.requireUnused();
            } else if (other != null
                    && !earlierWriters.isEmpty()
                    && !Collections.disjoint(earlierWriters, other.writers())) {
                other.requireUnused();
            }
        }
    }

    static RefusedTargetException lackOfKey(String evidence) {
        return new RefusedTargetException(
                RefusedTargetException.Reason.NO_KEY,
                evidence + ", but this process has no --backup-key-file; give it the key. To end the encryption, give"
                        + " all members a new URL and no key");
    }

    private BackupSource.Identity identity() {
        return context.source().identity();
    }

    private String url() {
        return context.target().url();
    }

    private long keyId() {
        return context.setup().key().id();
    }

    /** A folder with neither a description nor a base is no timeline: it is being created, or nothing is left of it. */
    private void readTimelines() throws IOException {
        List<String> described = Timeline.describedNames(context.target());
        if (described.equals(describedNames) && !all.isEmpty() && all.size() == described.size()) {
            return;
        }
        Set<String> names = new TreeSet<>(described);
        names.addAll(Timeline.folderNames(context.target()));
        folders.keySet().retainAll(names);
        foreign.keySet().retainAll(names);
        own.retainAll(names);

        List<TimelineFolder> found = new ArrayList<>();
        for (String name : names) {
            TimelineFolder folder = folders.get(name);
            if (folder == null || (!folder.timeline().isDescribed() && !own.contains(name))) {
                folder = TimelineFolder.open(
                        context.target(),
                        name,
                        context.setup().key(),
                        damage -> LOG.warn("the backup has a damaged file: {}", damage.getMessage()));
                folders.put(name, folder);
            }
            if (described.contains(name) || folder.last(FileKind.BASES, 0).isPresent()) {
                found.add(folder);
            }
        }
        all = List.copyOf(found);
        describedNames = described;
    }

    /** Whether the description of this timeline was missing at the last {@link #find}. */
    boolean lacksDescription(TimelineFolder folder) {
        return !describedNames.contains(folder.timeline().name());
    }

    /** Notes that the target has a base of this timeline. */
    void remember(TimelineFolder folder) throws IOException {
        context.setup().known().write(folder.timeline().name(), identity().writerId(), url());
    }

    /** Writes the writers and the description, also again, so that no lifecycle rule expires them. */
    void describe(TimelineFolder folder) throws IOException {
        BackupSource.Identity identity = identity();
        for (long id : new TreeSet<>(identity.writerIds())) {
            folder.writeEmpty(TimelineFolder.nameOfWriter(id));
        }
        Timeline timeline = folder.timeline();
        if (!timeline.isDescribed()) {
            long createdAtMs = folder.list(FileKind.BASES).stream()
                    .mapToLong(base -> base.point().timeMs())
                    .min()
                    .orElse(0);
            timeline = new Timeline(timeline.name(), identity.clusterId(), identity.isEtcd(), createdAtMs, keyId());
        }
        timeline.write(context.target());
    }

    private boolean isOwn(TimelineFolder folder) throws IOException {
        BackupSource.Identity identity = context.source().identity();
        boolean mayBeOwn = !folder.timeline().isDescribed() || folder.timeline().clusterId() == identity.clusterId();
        if (mayBeOwn && !own.contains(folder.timeline().name())) {
            Set<Long> writers = folder.writers();
            if (!Collections.disjoint(writers, identity.writerIds())) {
                if (!writers.contains(identity.writerId())) {
                    folder.writeEmpty(TimelineFolder.nameOfWriter(identity.writerId()));
                }
                own.add(folder.timeline().name());
            }
        }
        return own.contains(folder.timeline().name());
    }

    /** Begins a timeline, after {@link #find} has found none. */
    void create() throws IOException {
        BackupSource.Identity identity = context.source().identity();
        TimelineFolder last = all.isEmpty() ? null : all.getLast();
        if (last != null && !own.contains(last.timeline().name())) {
            boolean wasEtcd = last.timeline().isOfEtcd() && last.timeline().clusterId() == identity.clusterId();
            boolean wasOwn = all.stream()
                    .anyMatch(folder -> own.contains(folder.timeline().name()));
            // If a lifecycle rule has expired the writers, nothing tells whose backup it is.
            if (!identity.isRestored() && !wasEtcd && !wasOwn && !last.writers().isEmpty()) {
                throw new RefusedTargetException(
                        RefusedTargetException.Reason.FOREIGN,
                        context.target().url() + " has the backup of another cluster (id "
                                + Long.toHexString(last.timeline().clusterId()) + "); choose another URL, or "
                                + (identity.isEtcd()
                                        ? "add --new-timeline if this cluster was restored from it"
                                        : "restore this cluster from that backup"));
            }
        }
        requireEarlierClustersStopped();
        List<String> names =
                all.stream().map(folder -> folder.timeline().name()).toList();
        Timeline timeline = new Timeline(
                Timeline.nameAfter(names, context.random()),
                identity.clusterId(),
                identity.isEtcd(),
                context.clock().wallTimeMs(),
                context.setup().key().id());
        describe(new TimelineFolder(context.target(), timeline, context.setup().key()));
        LOG.atInfo()
                .addKeyValue("url", context.target().url())
                .addKeyValue("timeline", timeline.number())
                .log("started a timeline of the backup");
    }
}
