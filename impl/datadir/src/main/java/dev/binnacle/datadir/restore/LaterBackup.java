package dev.binnacle.datadir.restore;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.ScratchFolder;
import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataDirRecord;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the closed files of a survivor with its own backup. Clusters with the same flags have the same id, so a
 * timeline counts only if this data dir has written it, or one that it has met. Only the names of files are needed.
 */
record LaterBackup(MemberConfig config, BackupUrl url) {
    private static final Logger LOG = LoggerFactory.getLogger(LaterBackup.class);

    /** The disaster may have taken the target too, and a call on a dead mount never returns. */
    private static final long TIMEOUT_SECONDS = 30;

    /** Says what the backup has beyond the whole log of the member. Is empty also if that cannot be told. */
    Optional<String> finding(DataDirRecord record) {
        FutureTask<Optional<Point>> search = new FutureTask<>(() -> lastPoint(record));
        Thread.ofPlatform().daemon().name("backup-comparison").start(search);
        try {
            Point last = search.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).orElse(null);
            if (last == null) {
                return Optional.empty();
            }
            long revision = revisionOfMember();
            return last.revision() <= revision
                    ? Optional.empty()
                    : Optional.of("the backup has later writes than this member: it ends with " + last.describe()
                            + ", and this member with revision " + revision + ". Restore the backup instead: on each"
                            + " member, move the data dir away, and run binnacle restore " + url + " with its"
                            + " --data-dir, --name, --initial-cluster and --initial-advertise-peer-urls");
        } catch (IOException | StartException | ExecutionException | TimeoutException e) {
            LOG.warn("this member goes on, although it cannot compare its data with its backup: {}", e.toString());
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the comparison with the backup was interrupted", e);
        } finally {
            search.cancel(true);
        }
    }

    private long revisionOfMember() throws IOException, StartException {
        try (ScratchFolder scratch = new ScratchFolder(config.directories().dataDir())) {
            return StoppedMember.read(
                    config, scratch.path(), member -> member.view().revision());
        }
    }

    /** The cluster has left its earlier timelines, so only the newest one counts. */
    private Optional<Point> lastPoint(DataDirRecord record) throws IOException {
        Set<Long> ids = new HashSet<>(Set.of(record.id()));
        record.peers().values().forEach(peer -> ids.add(peer.id()));
        try (BackupTarget target = url.open()) {
            List<String> names = Timeline.folderNames(target);
            for (int i = names.size() - 1; i >= 0; i--) {
                TimelineFolder folder = TimelineFolder.open(target, names.get(i), BackupKey.NONE, damage -> {});
                if (!Collections.disjoint(folder.writers(), ids)) {
                    return folder.last(FileKind.BASES, 0).isPresent()
                            ? folder.newestChanges().map(BackupFile.Changes::point)
                            : Optional.empty();
                }
            }
            return Optional.empty();
        }
    }
}
