package dev.binnacle.server.threads;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.EntryBatch;
import dev.binnacle.wal.log.RecoveredLog;
import dev.binnacle.wal.log.WriteAheadLog;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A log that keeps only what was synced, for a member that is alone. Fray cannot instrument Chronicle Queue. */
final class LogInMemory implements WriteAheadLog {
    private final List<Entry> entries = new ArrayList<>();
    private HardState hardState = HardState.INITIAL;
    private RecoveredLog synced;

    private LogInMemory(WalIdentity identity) {
        synced = new RecoveredLog(hardState, new SnapshotMeta(0, 0, Membership.EMPTY), List.of(), identity);
    }

    /** The real files of a member, except for its log. */
    @SuppressWarnings("unchecked") // the database is that of the disk
    static MemberFiles<DurableBackend> besideFilesOf(MemberConfig config) {
        MemberFiles<DurableBackend> disk = new StoreFiles(config);
        List<LogInMemory> created = new ArrayList<>();
        return (MemberFiles<DurableBackend>) Proxy.newProxyInstance(
                MemberFiles.class.getClassLoader(), new Class<?>[] {MemberFiles.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("openLog") && created.isEmpty()) {
                        created.add(new LogInMemory((WalIdentity) arguments[0]));
                    }
                    Optional<LogInMemory> log = created.stream().findAny();
                    return switch (method.getName()) {
                        case "openLog" -> log.orElseThrow();
                        case "identityOfLog" -> log.map(existing -> existing.synced.identity());
                        default -> method.invoke(disk, arguments);
                    };
                });
    }

    @Override
    public RecoveredLog recovered() {
        return synced;
    }

    @Override
    public void append(@Nullable HardState next, EntryBatch batch) {
        hardState = next == null ? hardState : next;
        entries.addAll(batch.toList());
    }

    @Override
    public void flush() {}

    @Override
    public void force() {
        synced = new RecoveredLog(hardState, synced.snapshot(), List.copyOf(entries), synced.identity());
    }

    @Override
    public void recordSnapshot(SnapshotMeta snapshot, long deletableThroughIndex) {}

    @Override
    public void resetTo(SnapshotMeta snapshot) {
        throw new AssertionError("the database is ahead of the log that was synced");
    }

    @Override
    public List<Entry> read(long fromIndex, long throughIndex, int sizeBytesMax) {
        throw new AssertionError("the core has all entries in memory");
    }

    @Override
    public boolean verifyNext(int sizeBytesMax) {
        return true;
    }

    @Override
    public long writtenBytes() {
        return 0;
    }

    @Override
    public int segmentCount() {
        return 1;
    }

    @Override
    public void close() {
        hardState = synced.hardState();
        entries.subList(synced.entries().size(), entries.size()).clear();
    }
}
