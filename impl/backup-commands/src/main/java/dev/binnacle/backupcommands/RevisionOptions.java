package dev.binnacle.backupcommands;

import dev.binnacle.datadir.restore.SnapshotRestore.RevisionBump;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.store.mvcc.RestoredRevision;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code restore} that decide with which revision the restored cluster goes on. */
final class RevisionOptions {
    @Option(
            names = "--keep-history",
            description = "Keep the revision and all earlier ones that are not compacted. The cluster then uses"
                    + " revisions again that clients may have seen, so restart all clients.")
    private boolean keepsHistory;

    @Option(
            names = "--bump-revision",
            paramLabel = "<n>",
            description = "Raise the revision by this number. With a billion or more, a data dir still takes its"
                    + " revision from the clock, unless it keeps its history.")
    private String revisionCount = "0";

    @Option(
            names = "--mark-compacted",
            description = "As for etcdutl, and the default. Alone with --snapshot-file, it takes the revision from"
                    + " the clock; without it, that file has a revision that is higher by a billion.")
    private @Nullable Boolean marksCompacted;

    /**
     * Members that are restored one by one must agree. Those of Binnacle take their revision from their first leader,
     * but etcd takes it from the file, so by default the file does not depend on the clock.
     */
    RevisionBump bump(boolean writesSnapshot) throws StartException {
        if (!revisionCount.matches("[0-9]{1,18}")) {
            throw new StartException("--bump-revision takes a number of revisions, not '" + revisionCount + "'");
        }
        if (keepsHistory && Boolean.TRUE.equals(marksCompacted)) {
            throw new StartException("give either --keep-history or --mark-compacted");
        }
        long count = Long.parseLong(revisionCount);
        if (keepsHistory || Boolean.FALSE.equals(marksCompacted)) {
            return new RevisionBump(count, false);
        }
        boolean isDefaultFile = writesSnapshot && count == 0 && marksCompacted == null;
        return new RevisionBump(isDefaultFile ? RestoredRevision.USUAL_BUMP : count, true);
    }

    /** What the operator must know about a restore with this bump. */
    static Optional<String> noteOn(RevisionBump bump, boolean writesSnapshot) {
        if (bump.revisionCount() > 0 && (writesSnapshot || !bump.followsClock())) {
            return Optional.of("a second restore of this state would use the same revisions again;"
                    + " --mark-compacted without --bump-revision never does");
        }
        return writesSnapshot && bump.followsClock()
                ? Optional.of("the revision is from the clock, so restore all members of etcd from this one file")
                : Optional.empty();
    }
}
