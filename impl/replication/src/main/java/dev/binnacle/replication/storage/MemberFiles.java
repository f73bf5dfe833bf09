package dev.binnacle.replication.storage;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The data dir of a member. Log and database throw their own exceptions; see {@link MemberStorage}. */
public interface MemberFiles<D extends DurableState> {
    /** The {@link DataDirRecord}, the lineage of the compacted entries, and the two parts with a {@link Label}. */
    enum Part {
        RECORD,
        LINEAGE,
        LOG,
        DATABASE
    }

    /** Creates the directories. Comes first. */
    void prepare() throws IOException, StartException;

    /** Whose log this is; empty if there is no log. */
    Optional<WalIdentity> identityOfLog() throws IOException;

    /** Opens the log, or creates it. If it finds that data is lost, it has changed no file. */
    WriteAheadLog openLog(WalIdentity identity) throws IOException;

    /** The index of the last entry in the existing log, which must be closed; 0 if it has none. Changes no file. */
    default long readLastIndex(WalIdentity identity) throws IOException {
        try (WriteAheadLog log = openLog(identity)) {
            return log.recovered().lastIndex();
        }
    }

    /** Opens the database, or creates it. */
    D openDatabase();

    /** The members in the existing database. Changes no file. */
    List<ClusterMember> readMembers() throws IOException;

    /** Of the disk of the log or that of the database, whichever is fuller. Thread-safe. */
    DiskSpace diskSpace();

    /** For the log and the database this is their label, which may come before them. Thread-safe. */
    SmallFile file(Part part);

    /** Whether {@link #setAside} could keep the files, as far as the disk tells. They may be open. */
    default boolean hasRoomToSetAside() {
        return true;
    }

    /** Deletes what an earlier {@link #setAside} has kept of each part that exists again. */
    void deleteSetAside() throws IOException;

    /** Whether there are files of a database, whatever they contain. */
    boolean hasDatabase() throws IOException;

    /**
     * Takes log and database out of use, so that new ones can be created. Nothing may be open. Can be repeated after a
     * failure.
     *
     * @param keepsFiles whether they are kept, if the disk has the room
     */
    void setAside(boolean keepsFiles) throws IOException;
}
