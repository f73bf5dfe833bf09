package dev.binnacle.datadir.migration;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.serving.LocalFacts;
import dev.binnacle.replication.serving.Situation;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DiskSpace;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.FreeSpace;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.store.Alarm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;

/** What a start would do with the data dir of etcd. It reads what the move reads, and changes no file. */
public final class MoveForecast {
    /** A running etcd may begin or delete a file between two reads. */
    private static final int ATTEMPTS_WHILE_RUNNING = 3;

    /** A member keeps as much free as its database takes, but at most this, to rewrite files. */
    private static final long REWRITE_BYTES_MAX = 192L << 20;

    private final MemberConfig config;
    private final DataDir dataDir;
    private final Machine machine;
    private final List<String> facts = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();
    private List<URI> ownPeerUrls;
    private List<URI> otherPeerUrls;
    private Optional<Path> lockedFile = Optional.empty();
    private Optional<Situation> situation = Optional.empty();

    /** What the member would have. */
    public record Machine(long heapBytes, Function<Path, DiskSpace> diskSpace) {
        public static Machine ofThisProcess() {
            return new Machine(Runtime.getRuntime().maxMemory(), DiskSpace::of);
        }
    }

    public MoveForecast(MemberConfig config, Machine machine) {
        this.config = config;
        this.dataDir = DataDir.of(config);
        this.machine = machine;
        this.ownPeerUrls = config.urls().initialAdvertisePeer();
        this.otherPeerUrls = config.replica().cluster().otherUrls();
        try {
            if (EtcdMigration.isOfEtcd(dataDir)) {
                read();
            } else if (EtcdMigration.hasStarted(dataDir) || DurableFiles.exists(dataDir.database())) {
                obstacles.add(dataDir.root() + " already is a data dir of Binnacle, so there is nothing to move");
            } else {
                obstacles.add(
                        "there is no data of etcd in " + dataDir.root() + "; pass etcd's --data-dir and --wal-dir");
            }
        } catch (AccessDeniedException e) {
            obstacles.add("this user may not read " + e.getFile() + "; run the command as the user of etcd");
        } catch (StartException | IOException | RuntimeException e) { // the last if damaged data misleads a reader
            obstacles.add("cannot take over the data of etcd in " + dataDir.root() + ": " + e.getMessage());
        }
    }

    /** Lines of the form {@code subject: text}. */
    public List<String> facts() {
        return List.copyOf(facts);
    }

    /** Why the move would fail or leave a member that refuses writes, each with its remedy. */
    public List<String> obstacles() {
        return List.copyOf(obstacles);
    }

    /** What does not prevent the move, but an operator should know, such as the changes for clients. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Where the other members call this one. The data decides that; the flags count only if it cannot be read. */
    public List<URI> ownPeerUrls() {
        return ownPeerUrls;
    }

    /** As {@link #ownPeerUrls}, of all other members. */
    public List<URI> otherPeerUrls() {
        return otherPeerUrls;
    }

    /** A file of the log that the running etcd has open; nothing if etcd is stopped. */
    public Optional<Path> lockedFile() {
        return lockedFile;
    }

    /** The member after the move, if it is the only one of its cluster. Any other runs with its data. */
    public Optional<Situation> situation() {
        return situation;
    }

    /** A finding that stays the same in all attempts is not caused by the writes of a running etcd. */
    private void read() throws IOException {
        Set<String> findings = new HashSet<>();
        for (int attempt = 1; ; attempt++) {
            try (EtcdWalFiles wal = EtcdMigration.openWal(dataDir, EtcdWalFiles.Lock.NONE)) {
                lockedFile = wal.isInUse() ? Optional.of(wal.lastPath()) : Optional.empty();
                try (EtcdMemberData data = EtcdMemberData.read(config, wal)) {
                    describe(data, new MoveEstimate(data));
                    return;
                }
            } catch (IOException e) {
                findings.add(String.valueOf(e.getMessage()));
                if (lockedFile.isEmpty() || (attempt == ATTEMPTS_WHILE_RUNNING && findings.size() == 1)) {
                    throw e;
                } else if (attempt == ATTEMPTS_WHILE_RUNNING) {
                    throw new IOException(
                            e.getMessage() + ". etcd was writing its files, which may be the cause: stop it, and"
                                    + " repeat the dry run before you act on this finding",
                            e);
                }
            }
        }
    }

    private void describe(EtcdMemberData data, MoveEstimate estimate) throws IOException {
        List<Alarm> alarms = data.database().alarms();
        String version = data.database().clusterVersion().replaceFirst("^(\\d+\\.\\d+).*", " $1");
        facts.add(String.format(
                Locale.ROOT,
                "data: etcd%s, member %x of cluster %x, %,d revisions of keys",
                version,
                data.identity().memberId(),
                data.identity().clusterId(),
                estimate.recordCount()));
        long databaseBytes = estimate.dataBytes() + Math.min(estimate.dataBytes(), REWRITE_BYTES_MAX);
        if (DiskSpace.isShared(dataDir.member(), dataDir.wal())) {
            checkDisk(dataDir.member(), databaseBytes + estimate.logDiskBytes());
        } else {
            checkDisk(dataDir.member(), databaseBytes);
            checkDisk(dataDir.wal(), estimate.logDiskBytes());
        }
        checkPermissions();
        EtcdGuard.obstacle(dataDir).ifPresent(obstacles::add);
        checkHeap(estimate.heapBytes());
        long quotaBytes = config.storage().quotaBytes();
        if (quotaBytes > 0 && estimate.dataBytes() >= quotaBytes) {
            obstacles.add("the data takes up to " + mib(estimate.dataBytes())
                    + " MiB, and would fill the quota; raise --quota-backend-bytes");
        }
        alarms.forEach(this::describe);
        if (!config.auth().rootPassword().isEmpty()
                && !estimate.mayHaveAuthentication()
                && !data.database().clusterVersion().isEmpty()) {
            obstacles.add("--root-password would not be in force, because authentication is off in this cluster; run"
                    + " etcdctl auth enable first, or remove that setting");
        }
        ClientChange.since(data.database().clusterVersion(), estimate.mayHaveAuthentication())
                .forEach(change -> warnings.add(change.warning()));
        describeMembers(data);
        if (data.members().size() == 1 && otherPeerUrls.isEmpty()) {
            foresee(data, estimate.recordCount() > 0 || estimate.mayHaveAuthentication());
        }
        if (lockedFile.isPresent()) {
            facts.add("note: etcd is still running; stop all its members before the move");
        }
    }

    private void foresee(EtcdMemberData data, boolean hasWrites) {
        boolean isOrdered = data.isUnusedRestore() || config.storage().forcesNewCluster();
        var record = DataDirRecord.create(
                new SplittableRandom(0), 0, isOrdered ? Origin.RESTORED : Origin.EARLIER, List.of());
        Findings files = Findings.of(record, data.identity());
        var own = new LocalFacts(config.replica(), files, PeerAddresses.SYSTEM, InitialData.NONE, new SystemClock());
        var table = new MemberTable(data.members(), data.log().applied().removed());
        var position = new LogPosition(0, 0, Lineage.UNKNOWN, hasWrites ? 1 : 0);
        situation = Optional.of(Situation.lone(own, position, table));
    }

    private void describe(Alarm alarm) {
        warnings.add(String.format(
                Locale.ROOT,
                "member %x has the alarm %s, and the move keeps it. %s",
                alarm.memberId(),
                alarm.kind(),
                alarm.kind() == Alarm.Kind.NOSPACE
                        ? "That member ends it by itself when it starts and has enough space"
                        : "The cluster refuses writes until you remove its cause and run 'etcdctl alarm disarm'"));
    }

    private void describeMembers(EtcdMemberData data) {
        long memberId = data.identity().memberId();
        ClusterMember self = ClusterMember.find(data.members(), memberId);
        if (self != null) {
            ownPeerUrls = self.peerUrls().stream().map(URI::create).toList();
            otherPeerUrls = DataDirRecord.urlsOfOthers(data.members(), memberId);
        }
        if (data.log().applied().removed().contains(data.identity().memberId())) {
            obstacles.add("this member was removed from its cluster; move the other members");
        }
        if (data.isUnusedRestore()) {
            warnings.add("clients: this data was restored, so its first leader raises the revision by the clock, unless"
                    + " etcdutl had a --bump-revision below 1,000,000,000. The earlier revisions then count as"
                    + " compacted; to keep them, let etcd serve this data once before the move");
        }
        if (data.isUnusedRestore() && data.members().size() > 1) {
            facts.add("note: this member was restored, and has had no leader since. If the other members have had one,"
                    + " they will refuse it; in that case let it join them with etcd first");
        }
    }

    private void checkDisk(Path directory, long sizeBytes) throws IOException {
        DiskSpace space = machine.diskSpace.apply(directory);
        long neededBytes = sizeBytes + space.reserveBytes();
        facts.add("disk: needs up to " + mib(neededBytes) + " MiB in " + directory
                + (new FreeSpace(space.freeBytes()).isKnown()
                        ? ", and has " + mib(space.freeBytes()) + " MiB"
                        : ", whose file system reports no size"));
        if (space.freeBytes() < neededBytes) {
            obstacles.add(
                    "the disk is too full; free " + mib(neededBytes - space.freeBytes()) + " MiB in " + directory);
        }
    }

    /** The move creates files in these directories, and locks the log as etcd does. */
    private void checkPermissions() throws IOException {
        List<Path> written = new ArrayList<>(List.of(dataDir.root(), dataDir.member(), dataDir.wal()));
        written.addAll(EtcdWalFiles.list(dataDir.wal()));
        for (Path path : written) {
            try {
                path.getFileSystem().provider().checkAccess(path, AccessMode.WRITE);
            } catch (AccessDeniedException e) {
                obstacles.add("this user may not write to " + path + "; run the member as the owner of its data dir");
                return;
            } catch (NoSuchFileException e) {
                // etcd has just deleted this file of its log
            } catch (FileSystemException e) { // the operator may have chosen a read-only mount for the dry run alone
                facts.add("note: the move itself must write to " + e.getMessage());
                return;
            }
        }
    }

    private void checkHeap(long neededBytes) {
        facts.add("heap: needs up to " + mib(neededBytes) + " MiB, and has " + mib(machine.heapBytes) + " MiB");
        if (machine.heapBytes < neededBytes) {
            obstacles.add("the heap is too small; give the member more memory, or set BINNACLE_JAVA_OPTS=-Xmx"
                    + mib(neededBytes + neededBytes / 2) + "m");
        }
    }

    private static long mib(long bytes) {
        return -Math.floorDiv(-bytes, 1L << 20);
    }
}
