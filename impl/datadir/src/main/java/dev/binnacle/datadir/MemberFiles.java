package dev.binnacle.datadir;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.config.StartException;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.util.Optional;

/** The data dir of a member. Log and database throw their own exceptions; see {@link MemberStorage}. */
public interface MemberFiles {
    /** Creates the directories, deletes leftovers, and takes over the data if it is still etcd's. Comes first. */
    void prepare() throws IOException, StartException;

    /** Whose log this is; empty if there is no log. */
    Optional<WalIdentity> identityOfLog();

    /** Opens the log, or creates it. */
    WriteAheadLog openLog(WalIdentity identity) throws IOException;

    /** Opens the database, or creates it. */
    DurableBackend openDatabase();

    /** Of the disk of the log or that of the database, whichever is fuller. Thread-safe. */
    DiskSpace diskSpace();

    /** The bytes of the {@link DataDirRecord}; empty if there is none. */
    Optional<byte[]> readRecord() throws IOException;

    /** Replaces the record atomically and durably. Thread-safe. */
    void writeRecord(byte[] bytes) throws IOException;

    /** Whether there are files of a database, whatever they contain. */
    boolean hasDatabase();

    /**
     * Takes log and database out of use, so that new ones can be created. Nothing may be open.
     *
     * @param keepsFiles whether they are kept in place of those that were set aside before, if the disk has the room
     */
    void setAside(boolean keepsFiles) throws IOException;
}
