package dev.binnacle.simulation.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.RestoredHistory;
import dev.binnacle.datadir.restore.SnapshotRestore;
import dev.binnacle.datadir.restore.SnapshotRestore.RevisionBump;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataDirRecord.Stage;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.MembershipCodec;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.spec.invariant.LogContents;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.RestoredRevision;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.wal.format.WalIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes the files of a restore or of a move from etcd, with a database in memory as the backup. */
final class SimulatedRestore {
    private SimulatedRestore() {}

    /** As {@code binnacle restore}. The data dir of {@code machine} must be empty, and no process may run. */
    static void toDataDir(
            MemoryBackend backup, Machine machine, List<Machine> all, boolean isForClients, SimulationRandom random) {
        InitialState state = stateOf(machine, all);
        machine.dataDir()
                .restore(
                        restored(contentsOf(backup), state.members(), isForClients),
                        DataDirRecord.create(random, 0, Origin.RESTORED, state.otherUrls()));
    }

    /** The only member gets the default name and URL. */
    static void withoutFlags(MemoryBackend backup, Machine machine, SimulationRandom random) {
        List<String> urls = List.of("http://localhost:2380");
        var member =
                new ClusterMember(ClusterIds.ofInitialMember(urls, "etcd-cluster"), "default", urls, List.of(), false);
        machine.dataDir()
                .restore(
                        restored(contentsOf(backup), List.of(member), true),
                        DataDirRecord.create(random, 0, Origin.RESTORED, List.of()));
    }

    /** etcdutl writes a log too, which begins anew in the first term, and it leaves the members without names. */
    static void asEtcdutl(
            MemoryBackend backup, Machine machine, List<Machine> all, boolean isForClients, SimulationRandom random) {
        InitialState state = stateOf(machine, all);
        List<ClusterMember> members = state.members().stream()
                .map(member -> member.published("", List.of()))
                .toList();
        SnapshotRestore.Contents contents = target -> {
            SnapshotRestore.Copied copied = contentsOf(backup).copyTo(target);
            RestoredRevision.markProvisional(target);
            return new SnapshotRestore.Copied(copied.recordCount(), copied.revision(), 0, 0);
        };
        MemoryBackend database = restored(contents, members, isForClients);
        var base = new SnapshotMeta(database.appliedIndex(), 1, MembershipCodec.membershipOf(members));
        DataDirRecord record = recordOfMove(Origin.RESTORED, RestoredHistory.of(database), state.otherUrls(), random);
        machine.dataDir().restore(database, record);
        var log = new LogContents(new HardState(1, HardState.NONE, base.index()), base, List.of());
        machine.dataDir().move(state.identity(), log, record);
    }

    /** The leaders of etcd write no marks, and its members know nothing about each other's data dirs. */
    static void asMovedFromEtcd(Machine machine, SimulationRandom random) {
        SimulatedDataDir dataDir = machine.dataDir();
        WalIdentity identity = dataDir.identity().orElseThrow();
        LogContents log = dataDir.logContents();
        List<Entry> entries = log.entries().stream()
                .map(entry -> entry.kind() == EntryKind.NOOP
                        ? new Entry(entry.index(), entry.term(), EntryKind.NOOP, new byte[0])
                        : entry)
                .toList();
        List<ClusterMember> members = KeySpace.open(dataDir.withWholeLog(), StoreConfig.DEFAULT)
                .view()
                .members();
        dataDir.move(
                identity,
                new LogContents(log.hardState(), log.base(), entries),
                recordOfMove(Origin.EARLIER, 0, DataDirRecord.urlsOfOthers(members, identity.memberId()), random));
    }

    private static DataDirRecord recordOfMove(Origin origin, long restoreId, List<URI> urls, SimulationRandom random) {
        return new DataDirRecord(
                random.nextLong() | 1, 0, origin, restoreId, Stage.LABELLING, 0, Map.of(), urls, Map.of());
    }

    private static InitialState stateOf(Machine machine, List<Machine> all) {
        try {
            List<Integer> listed = all.stream().map(Machine::number).toList();
            return InitialState.ofNewCluster(
                    machine.flags().config(listed, false).replica());
        } catch (StartException e) {
            throw new IllegalStateException("the list has this member", e);
        }
    }

    private static MemoryBackend restored(
            SnapshotRestore.Contents contents, List<ClusterMember> members, boolean isForClients) {
        try {
            return databaseOf(contents, members, new RevisionBump(0, isForClients));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static MemoryBackend databaseOf(SnapshotRestore.Contents contents, List<ClusterMember> members, RevisionBump bump)
            throws IOException {
        MemoryBackend database = new MemoryBackend();
        SnapshotRestore.fill(contents, database, members, bump);
        database.flush();
        return database;
    }

    /** Only the keys, because a story has neither leases nor users. */
    static SnapshotRestore.Contents contentsOf(MemoryBackend source) {
        return database -> {
            source.scan(0, Long.MAX_VALUE, (main, sub, record) -> {
                database.append(main, sub, record);
                return true;
            });
            long revision = KeySpace.open(source, StoreConfig.DEFAULT).view().revision();
            return new SnapshotRestore.Copied(0, revision, source.appliedIndex(), source.appliedTerm());
        };
    }

    /** The keys that were ever written. */
    static List<String> keysOf(MemoryBackend source) {
        List<String> keys = new ArrayList<>();
        source.scan(0, Long.MAX_VALUE, (main, sub, record) -> keys.add(new String(record.key(), UTF_8)));
        keys.removeIf(String::isEmpty); // the record of a raised revision
        return keys;
    }
}
