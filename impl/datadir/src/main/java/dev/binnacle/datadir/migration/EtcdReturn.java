package dev.binnacle.datadir.migration;

import dev.binnacle.backend.DataFileReader;
import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.wal.format.WalIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Turns the data dir of a stopped member into one of etcd. Nothing is deleted: Binnacle's files are set aside.
 *
 * <p>First the files for etcd are prepared under other names. Once {@link DataDir#etcdSnapForReturn} exists, the return
 * is decided: Binnacle no longer starts, and {@link #finish} can be repeated after a crash. The {@link EtcdGuard} is
 * removed last.
 */
public final class EtcdReturn {
    private static final String FIRST_WAL_FILE = "0000000000000000-0000000000000000.wal";

    private final DataDir dataDir;

    /**
     * What Raft needs beside the database. The member keeps the index and the term of its last entry, so etcd elects a
     * leader that has every acknowledged write.
     *
     * @param termsOfEmptyEntries of the entries after the applied one
     */
    public record RaftState(
            WalIdentity identity,
            long term,
            long appliedIndex,
            long appliedTerm,
            List<Long> termsOfEmptyEntries,
            List<ClusterMember> members) {}

    public EtcdReturn(DataDir dataDir) {
        this.dataDir = dataDir;
    }

    /** Whether an earlier call was interrupted, and only {@link #finish} remains. */
    public boolean isUnfinished() {
        return Files.exists(dataDir.etcdSnapForReturn());
    }

    /** Gives etcd the contents of the member's database. */
    public void withLaterWrites(RaftState state) throws IOException {
        Path unfinished = dataDir.member().resolve("snap-for-etcd.unfinished");
        try (DataFileReader database = DataFileReader.open(dataDir.database())) {
            DirectoryTree.delete(unfinished);
            Files.createDirectory(unfinished, DurableFiles.OWNER_ONLY_DIRECTORY);
            EtcdMemberWriter writer = new EtcdMemberWriter(state);
            writer.writeSnap(database, unfinished);
            writer.writeWal(preparedWal());
            decide(unfinished);
        } finally {
            DirectoryTree.delete(unfinished);
        }
        finish();
    }

    /** Gives etcd the files that it had before the move. */
    public void withoutLaterWrites() throws IOException {
        if (!Files.exists(dataDir.migrationRecord())) {
            throw new IOException("this member was not taken over from etcd, so there is no earlier state");
        }
        Closeable lock = DataFileReader.lockMember(dataDir.database());
        try (lock) {
            EtcdGuard.install(dataDir);
            Path database = dataDir.etcdSnapBeforeMove().resolve(EtcdMemberData.DATABASE_FILE);
            if (!Files.exists(database) || EtcdWalFiles.list(dataDir.wal()).isEmpty()) {
                throw new IOException("etcd's old files are gone: it needs " + database + " and " + dataDir.wal()
                        + "/*.wal; if the member has --wal-dir, pass the same value");
            }
            Files.deleteIfExists(preparedWal());
            decide(dataDir.etcdSnapBeforeMove());
        }
        finish();
    }

    private Path preparedWal() {
        return dataDir.wal().resolve("wal-for-etcd");
    }

    private void decide(Path snap) throws IOException {
        DurableFiles.DISK.forceDirectory(dataDir.wal());
        DurableFiles.DISK.rename(snap, dataDir.etcdSnapForReturn());
        DurableFiles.DISK.forceDirectory(dataDir.member());
    }

    /** Sets Binnacle's files aside and puts the prepared ones in their places. */
    public void finish() throws IOException {
        Path wal = dataDir.wal().toAbsolutePath().normalize();
        if (Files.exists(preparedWal())) {
            List<Path> outdated = EtcdWalFiles.list(dataDir.wal());
            setAside(dataDir.wal(), path -> !isOfLog(path) && !outdated.contains(path));
            DurableFiles.DISK.rename(preparedWal(), dataDir.wal().resolve(FIRST_WAL_FILE));
            DurableFiles.DISK.forceDirectory(dataDir.wal());
        } else {
            setAside(dataDir.wal(), path -> !isOfLog(path));
        }
        setAside(
                dataDir.member(),
                path -> path.equals(dataDir.etcdSnap())
                        || path.equals(dataDir.etcdSnapForReturn())
                        || wal.startsWith(path.toAbsolutePath().normalize()));
        Files.deleteIfExists(dataDir.etcdSnap());
        DurableFiles.DISK.rename(dataDir.etcdSnapForReturn(), dataDir.etcdSnap());
        DurableFiles.DISK.forceDirectory(dataDir.member());
    }

    private boolean isOfLog(Path entry) {
        return DataDir.isOfLog(entry) || entry.equals(dataDir.walAfterMove());
    }

    private static void setAside(Path directory, Predicate<Path> stays) throws IOException {
        Path aside = DataDir.setAsideByReturn(directory);
        DurableFiles.DISK.createDirectories(aside, DurableFiles.OWNER_ONLY_DIRECTORY);
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                // A log on a file system of its own has lost+found beside it.
                if (!entry.equals(aside) && !entry.endsWith("lost+found") && !stays.test(entry)) {
                    DurableFiles.DISK.rename(entry, DirectoryTree.unusedName(aside.resolve(entry.getFileName())));
                }
            }
        }
        DurableFiles.DISK.forceDirectory(aside);
        DurableFiles.DISK.forceDirectory(directory);
    }
}
