package dev.binnacle.datadir.restore;

import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.ReadOptions;
import dev.binnacle.backup.read.StateFinder;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.RestoreSource;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.disk.OtherData;
import dev.binnacle.datadir.disk.StoppedFiles;
import dev.binnacle.datadir.disk.UnusableLogException;
import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.rules.Rescue;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.ClusterMember;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the backup means for a founding. After the loss of all volumes, it alone knows that there was a cluster. So a
 * cluster is founded only if its own backup is empty, or ends with the timeline that {@code --initial-restore} names.
 * A restored cluster begins a new timeline, so that the same value never restores twice.
 */
public final class InitialRestore implements InitialData {
    private static final Logger LOG = LoggerFactory.getLogger(InitialRestore.class);

    private final MemberConfig config;
    private final Clock clock;
    private final @Nullable OutdatedFiles outdated;
    private final Map<Path, Boolean> areUnused = new HashMap<>();

    public InitialRestore(MemberConfig config, Clock clock) {
        this.config = config;
        this.clock = clock;
        RestoreSource source = config.cluster().restore().orElse(null);
        Instant time = source == null ? null : source.decidedAt().orElse(null);
        this.outdated = source == null || time == null
                ? null
                : new OutdatedFiles(config, new Rescue(source.location(), time.toEpochMilli()));
    }

    @Override
    public String source() {
        return config.cluster().restore().map(RestoreSource::text).orElse("");
    }

    @Override
    public Optional<Rescue> rescue() {
        return Optional.ofNullable(outdated).map(OutdatedFiles::order);
    }

    @Override
    public void setAsideForRescue() throws IOException {
        Objects.requireNonNull(outdated).setAside();
    }

    @Override
    public void resumeRescue() throws IOException {
        if (outdated != null) {
            outdated.resume();
        }
    }

    /** A restore names the data that is meant, and the former files may be kept on the same volume. */
    @Override
    public Optional<String> otherData() {
        if (config.cluster().restore().isPresent()) {
            return Optional.empty();
        }
        Path dataDir = config.directories().dataDir();
        return OtherData.near(dataDir, config.cluster().state() == ClusterState.AUTO)
                .filter(folder -> !areUnused.computeIfAbsent(folder, any -> OtherData.isUnused(folder, dataDir)))
                .map(Path::toString)
                .findFirst();
    }

    @Override
    public Optional<String> obstacle() throws IOException {
        if (outdated != null && outdated.unfinished().isPresent()) {
            return Optional.empty();
        }
        String none =
                "--initial-restore asks for the data of this member, which has none. Mount its volume, or change that flag";
        return obstacleOfBackup().or(() -> rescue().map(order -> none));
    }

    @Override
    public Optional<String> laterBackup(DataDirRecord record) {
        return config.backup().flatMap(backup -> new LaterBackup(config, backup.url()).finding(record));
    }

    private Optional<String> obstacleOfBackup() throws IOException {
        if (config.backup().isEmpty()) {
            return Optional.empty();
        }
        try (BackupTarget target = config.backup().get().url().open()) {
            List<String> timelines = Timeline.folderNames(target);
            if (timelines.isEmpty() || restoresLastOf(timelines)) {
                return Optional.empty();
            }
            return Optional.of("the backup at " + target.url() + " holds the data of a cluster"
                    + (source().isEmpty() ? "" : " that --initial-restore does not name")
                    + ". Bring its volumes back, or give the new cluster another --backup-url, or "
                    + (config.cluster().state() == ClusterState.AUTO ? "" : "set --initial-cluster-state=auto, and ")
                    + offerRestore(target));
        }
    }

    private boolean restoresLastOf(List<String> timelines) throws IOException {
        RestoreSource source = config.cluster().restore().orElse(null);
        if (source == null || source.moment().isEmpty()) {
            return false;
        }
        try (BackupTarget target = BackupUrl.parse(source.location()).open()) {
            StateFinder.Found found = find(catalogOf(target), source.moment().get());
            Timeline restored = found.replay().run().folder().timeline();
            return timelines.contains(restored.name())
                    && (restored.number() == Timeline.numberOf(timelines.getLast())
                            || areLaterOnesOfOtherClusters(restored, timelines, target));
        }
    }

    /** A restore with these flags would have begun a timeline with their id. */
    private boolean areLaterOnesOfOtherClusters(Timeline restored, List<String> timelines, BackupTarget target)
            throws IOException {
        long clusterId = clusterIdOfFlags();
        if (restored.clusterId() != clusterId) {
            return false;
        }
        List<String> ofOthers = catalogOf(target).timelines().stream()
                .map(TimelineFolder::timeline)
                .filter(timeline -> timeline.isDescribed() && timeline.clusterId() != clusterId)
                .map(Timeline::name)
                .toList();
        return timelines.stream()
                .filter(name -> Timeline.numberOf(name) > restored.number())
                .allMatch(ofOthers::contains);
    }

    private long clusterIdOfFlags() {
        return InitialState.ofFlags(config.replica()).identity().clusterId();
    }

    private String offerRestore(BackupTarget target) {
        try {
            return new RestoreAdvice(catalogOf(target), clusterIdOfFlags(), clock.wallTimeMs()).text();
        } catch (IOException e) {
            return "name a state of it with --initial-restore (" + e.getMessage() + ")";
        }
    }

    private StateFinder.Found find(Catalog catalog, Moment moment) throws IOException {
        return StateFinder.find(catalog, moment, "", clock.wallTimeMs(), ReadOptions.ON_THIS_THREAD);
    }

    private Catalog catalogOf(BackupTarget target) throws IOException {
        BackupKey key = BackupKey.read(config.backup()
                .map(MemberConfig.BackupSettings::keyFile)
                .orElseGet(() -> config.cluster().restore().orElseThrow().keyFile()));
        return Catalog.read(target, key);
    }

    @Override
    public void restore(List<ClusterMember> members, DataDirRecord record) throws IOException {
        RestoreSource source = config.cluster().restore().orElseThrow();
        SnapshotRestore.Output output = contents ->
                SnapshotRestore.toDataDir(contents, config, members, record, SnapshotRestore.RevisionBump.NONE);
        try {
            SnapshotRestore.Copied copied =
                    source.moment().isPresent() ? replay(source, output) : output.write(contentsOfFiles(source));
            long revision = copied.revision();
            LOG.info("restored {} records of {}; the revision is now {}", copied.recordCount(), source(), revision);
        } catch (NoSuchFileException e) {
            throw new IOException("there is no file " + e.getFile(), e);
        } catch (UnusableLogException e) {
            String remedy =
                    "write a snapshot with 'binnacle export' or 'binnacle restore --snapshot-file', and name that";
            throw new IOException(e.getMessage() + "; " + remedy, e);
        } catch (StartException | IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private SnapshotRestore.Contents contentsOfFiles(RestoreSource source) throws IOException {
        var contents = outdated == null ? contentsAt(Path.of(source.location())) : outdated;
        // If the clock has stepped back, the data of a rescue must still not count as outdated.
        return SnapshotRestore.atTime(contents, Math.max(clock.wallTimeMs(), rescuedAtMs()), 0);
    }

    private SnapshotRestore.Contents contentsAt(Path path) throws IOException {
        Path scratch = DataDir.of(config).whileRestoring().root();
        return StoppedFiles.at(path, null)
                .<SnapshotRestore.Contents>map(files -> new StoppedContents(files, scratch, true))
                .orElseGet(() -> new SnapshotFile(path, false));
    }

    private SnapshotRestore.Copied replay(RestoreSource source, SnapshotRestore.Output output)
            throws IOException, StartException {
        try (BackupTarget target = BackupUrl.parse(source.location()).open()) {
            Catalog catalog = catalogOf(target);
            StateFinder.Found found = find(catalog, source.moment().orElseThrow());
            found.warnings().forEach(LOG::warn);
            long usedRevision = catalog.timelines().stream()
                    .flatMap(folder -> catalog.runsOf(folder).stream())
                    .mapToLong(run -> run.last().revision())
                    .max()
                    .orElse(0);
            SnapshotRestore.Output raised =
                    state -> output.write(SnapshotRestore.atTime(state, clock.wallTimeMs(), usedRevision));
            return new BackupContents(found.replay()).writeTo(raised, LOG::warn);
        }
    }
}
