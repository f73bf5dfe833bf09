package dev.binnacle.datadir.disk;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.ClosedDatabase;
import dev.binnacle.backend.DataFileReader;
import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.migration.EtcdGuard;
import dev.binnacle.datadir.migration.EtcdMigration;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.disk.DatabaseNames;
import dev.binnacle.replication.disk.DiskFiles;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.LogPosition;
import dev.binnacle.store.cluster.MemberJson;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The data dir of the store: its database is RocksDB, and it may have been etcd's. */
public final class StoreFiles extends DiskFiles<DurableBackend> {
    /** Small commits find their writes in the processor's cache, and leave the collector little to copy. */
    private static final int COMMIT_WRITES_MAX = 256;

    private static final DatabaseNames NAMES = new DatabaseNames(
            Pattern.compile("db-[0-9]{1,18}|data\\.mdb"), Pattern.compile("unfinished|lock\\.mdb|data\\.mdb-lock"));

    private final MemberConfig config;
    private final DataDir dataDir;
    private final ClosedDatabase database;

    public StoreFiles(MemberConfig config) {
        super(DataDir.of(config).paths(), NAMES);
        this.config = config;
        this.dataDir = DataDir.of(config);
        this.database = new ClosedDatabase(dataDir.database());
    }

    /** Also takes over the data if it is still etcd's. */
    @Override
    public void prepare() throws IOException, StartException {
        super.prepare();
        EtcdMigration.prepare(config, backendConfig(config));
    }

    /** Also keeps etcd from starting here, now that the member holds the lock of the log. */
    @Override
    public WriteAheadLog openLog(WalIdentity identity) throws IOException {
        WriteAheadLog log = super.openLog(identity);
        try {
            EtcdGuard.install(dataDir);
            dataDir.gatherFormerFiles();
            return log;
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }

    @Override
    public DurableBackend openDatabase() {
        return RocksBackend.open(dataDir.database(), backendConfig(config));
    }

    @Override
    public List<ClusterMember> readMembers() throws IOException {
        if (database.check().index() == 0 && !DataFileReader.accepts(dataDir.database())) {
            return List.of(); // a crash has interrupted its creation
        }
        List<ClusterMember> members = new ArrayList<>();
        try (DataFileReader reader = DataFileReader.open(dataDir.database())) {
            reader.forEach(
                    Table.MEMBERS.bucket(), (key, json) -> members.add(MemberJson.read(EtcdRecordCodec.text(json))));
        }
        return List.copyOf(members);
    }

    @Override
    protected LogPosition checkDatabase() throws IOException {
        return database.check().inLog();
    }

    @Override
    protected void deleteLeftovers(boolean isIntact) throws IOException {
        database.deleteLeftovers(isIntact);
    }

    public static BackendConfig backendConfig(MemberConfig config) {
        MemoryLimits limits = MemoryLimits.ofHeap(Runtime.getRuntime().maxMemory());
        return new BackendConfig(
                config.storage().commitIntervalMs(),
                Math.min(config.storage().commitCount(), COMMIT_WRITES_MAX),
                BackendConfig.DEFAULT.flushIntervalMs(),
                limits.writeBufferSizeBytesMax(),
                limits.cacheSizeBytes(),
                BackendConfig.DEFAULT.stallTimeoutMs());
    }
}
