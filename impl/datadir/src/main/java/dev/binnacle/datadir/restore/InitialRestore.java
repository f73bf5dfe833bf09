package dev.binnacle.datadir.restore;

import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.ReadOptions;
import dev.binnacle.backup.read.Run;
import dev.binnacle.backup.read.StateFinder;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.RestoreSource;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.statemachine.members.ClusterMember;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the backup means for a founding. After the loss of all volumes, it alone knows that there was a cluster. So a
 * cluster is founded only if its own backup is empty, or ends with the timeline that {@code --initial-restore} names.
 * A restored cluster begins a new timeline, so that the same value never restores twice.
 */
public final class InitialRestore implements InitialData {
    private static final Logger LOG = LoggerFactory.getLogger(InitialRestore.class);

    /** Clients outlive the cluster. They must never see a revision again, and their watches must end. */
    private static final SnapshotRestore.RevisionBump BUMP = new SnapshotRestore.RevisionBump(1_000_000_000, true);

    private final MemberConfig config;

    private final Clock clock;

    public InitialRestore(MemberConfig config, Clock clock) {
        this.config = config;

        this.clock = clock;
    }

    @Override
    public String source() {
        return config.cluster().restore().map(RestoreSource::text).orElse("");
    }

    @Override
    public Optional<String> obstacle() throws IOException {
        if (config.backup().isEmpty()) {
            return Optional.empty();
        }
        try (BackupTarget target = config.backup().get().url().open()) {
            return obstacleIn(target);
        }
    }

    private Optional<String> obstacleIn(BackupTarget target) throws IOException {
        List<String> timelines = Timeline.folderNames(target);
        if (timelines.isEmpty() || restoresLastOf(timelines)) {
            return Optional.empty();
        }

        return Optional.of("the backup at " + target.url() + " holds the data of a cluster"
                + (source().isEmpty() ? "" : " that --initial-restore does not name")
                + ". Bring its volumes back, or give the new cluster another --backup-url, or " + offerRestore(target));
    }

    private boolean restoresLastOf(List<String> timelines) throws IOException {
        RestoreSource source = config.cluster().restore().orElse(null);
        if (source == null || source.moment().isEmpty()) {
            return false;
        }
        try (BackupTarget target = BackupUrl.parse(source.location()).open()) {
            Timeline restored =
                    find(target, source.moment().get()).replay().run().folder().timeline();
            return timelines.contains(restored.name())
                    && restored.number() == Timeline.numberOf(timelines.get(timelines.size() - 1));
        }
    }

    private String offerRestore(BackupTarget target) {
        try {
            Run run = find(target, new Moment.Newest()).replay().run();
            return "restore its last state, " + run.last().describe() + ", with --initial-restore=" + target.url() + "@"
                    + Moment.AtPoint.of(run.folder(), run.last()).token();
        } catch (IOException e) {
            return "name a state of it with --initial-restore (" + e.getMessage() + ")";
        }
    }

    private StateFinder.Found find(BackupTarget target, Moment moment) throws IOException {
        BackupKey key = BackupKey.read(config.backup()
                .map(MemberConfig.BackupSettings::keyFile)
                .orElseGet(() -> config.cluster().restore().orElseThrow().keyFile()));
        return StateFinder.find(Catalog.read(target, key), moment, "", clock.wallTimeMs(), ReadOptions.ON_THIS_THREAD);
    }

    @Override
    public void restore(List<ClusterMember> members, DataDirRecord record) throws IOException {
        RestoreSource source = config.cluster().restore().orElseThrow();
        SnapshotRestore.Output output = contents -> SnapshotRestore.toDataDir(contents, config, members, record, BUMP);
        try {
            SnapshotRestore.Copied copied = source.moment().isPresent()
                    ? replay(source, output)
                    : output.write(new SnapshotFile(Path.of(source.location()), false));
            LOG.info(
                    "restored {} records of {}; the revision is now {}",
                    copied.recordCount(),
                    source.text(),
                    copied.revision());
        } catch (NoSuchFileException e) {
            throw new IOException("there is no file " + e.getFile(), e);
        } catch (StartException | IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private SnapshotRestore.Copied replay(RestoreSource source, SnapshotRestore.Output output)
            throws IOException, StartException {
        try (BackupTarget target = BackupUrl.parse(source.location()).open()) {
            StateFinder.Found found = find(target, source.moment().orElseThrow());
            found.warnings().forEach(LOG::warn);
            return new BackupContents(found.replay()).writeTo(output, LOG::warn);
        }
    }
}
