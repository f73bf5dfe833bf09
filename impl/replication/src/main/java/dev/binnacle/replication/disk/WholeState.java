package dev.binnacle.replication.disk;

import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.storage.LogPosition;
import dev.binnacle.wal.log.FoundLog;
import dev.binnacle.wal.log.RecoveredLog;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether a log and a database, each intact by itself, together are one state of a member. */
public final class WholeState {
    private static final Logger LOG = LoggerFactory.getLogger(WholeState.class);

    private WholeState() {}

    /**
     * If the data dir has files of several moments, this logs which state counts.
     *
     * @throws DataLostException if the two do not fit together
     */
    public static void require(FoundLog found, LogPosition database, MemberPaths dataDir) {
        RecoveredLog log = found.content();
        boolean isMixed = !found.staleFiles().isEmpty();
        String mixture = dataDir.root() + " has files of several copies of the data dir";
        if (database.index() < log.snapshot().index()) {
            throw DataLostException.ofOldDatabase(isMixed ? mixture + ", and " : "", database.index(), log);
        }
        if (!isMixed) {
            return;
        }
        // Otherwise a start resets such a log, because only a crash can then have caused the difference.
        if (!log.hasEntry(database.index(), database.term())) {
            throw DataLostException.ofFiles(
                    mixture + ", and the log lacks entry " + database.index() + ", with which the database ends");
        }
        LOG.warn(
                "{}; using the latest state, which ends with entry {}, and not the earlier copy ({}). To go back to an"
                        + " earlier copy, unpack it into an empty directory",
                mixture,
                log.lastIndex(),
                found.staleFiles().stream()
                        .map(file -> String.valueOf(file.getFileName()))
                        .collect(Collectors.joining(", ")));
    }
}
