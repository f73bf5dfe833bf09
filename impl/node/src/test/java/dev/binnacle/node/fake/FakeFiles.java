package dev.binnacle.node.fake;

import static java.util.Objects.requireNonNull;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.replication.fake.FakeLog;
import dev.binnacle.replication.storage.DiskSpace;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.replication.storage.MemberFiles.Part;
import dev.binnacle.replication.storage.SmallFile;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend.Size;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A data dir in memory. */
public final class FakeFiles implements MemberFiles<DurableBackend> {
    public DiskSpace diskSpace = new DiskSpace(1600L << 20, 1600L << 20);

    /** Thrown by each attempt to open the database. */
    public @Nullable RuntimeException databaseFailure;

    public @Nullable Size databaseSize;
    public Runnable onScan = () -> {};
    public boolean isUnreadable;
    public int prepareCount;
    public int setAsideCount;

    private final Map<Part, byte[]> smallFiles = new HashMap<>();

    private @Nullable FakeLog log;
    private @Nullable FakeDatabase database;

    /** The one that was opened last. */
    public FakeLog log() {
        return requireNonNull(log);
    }

    /** The one that was opened last. */
    public FakeDatabase database() {
        return requireNonNull(database);
    }

    /** Has the files of {@code other} from now on, as if its volume was mounted here. */
    public void mount(FakeFiles other) {
        smallFiles.clear();
        smallFiles.putAll(other.smallFiles);

        log = other.log;
        database = other.database;
    }

    public void deleteDatabase() {
        database = null;
    }

    public void deleteLog() {
        log = null;
    }

    @Override
    public void prepare() throws IOException {
        prepareCount++;
        if (isUnreadable) {
            throw new IOException("Input/output error");
        }
    }

    @Override
    public Optional<WalIdentity> identityOfLog() {
        return Optional.ofNullable(log).map(existing -> existing.recovered().identity());
    }

    @Override
    public WriteAheadLog openLog(WalIdentity identity) {
        log = log == null ? new FakeLog(identity) : new FakeLog(log.recovered());
        return log;
    }

    @Override
    public DurableBackend openDatabase() {
        if (databaseFailure != null) {
            throw databaseFailure;
        }
        FakeDatabase opened = new FakeDatabase(database == null ? new MemoryBackend() : database.contents);
        opened.statedSize = databaseSize;
        opened.onScan = onScan;
        database = opened;
        return opened;
    }

    @Override
    public List<ClusterMember> readMembers() {
        try (DurableBackend opened = openDatabase()) {
            return opened.applied().members();
        }
    }

    @Override
    public DiskSpace diskSpace() {
        return diskSpace;
    }

    @Override
    public SmallFile file(Part part) {
        return new SmallFile() {
            @Override
            public Optional<byte[]> read() {
                return Optional.ofNullable(smallFiles.get(part));
            }

            @Override
            public void write(byte[] bytes) {
                smallFiles.put(part, bytes);
            }
        };
    }

    @Override
    public void deleteSetAside() {}

    @Override
    public boolean hasDatabase() {
        return database != null;
    }

    @Override
    public void setAside(boolean keepsFiles) {
        setAsideCount++;
        smallFiles.clear();
        log = null;
        database = null;
        databaseFailure = null;
    }
}
