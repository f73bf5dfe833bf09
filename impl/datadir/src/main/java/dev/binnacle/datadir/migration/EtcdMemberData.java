package dev.binnacle.datadir.migration;

import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.datadir.migration.LogTranslator.TranslatedLog;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.wal.format.WalIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The data of a member of etcd: its database, and the log that continues it. Reading verifies the whole log.
 *
 * @param members at the last entry that the database has
 */
record EtcdMemberData(WalIdentity identity, EtcdDatabase database, TranslatedLog log, List<ClusterMember> members)
        implements Closeable {
    static final String DATABASE_FILE = "db";

    /**
     * What the reader takes from the flags of the member.
     *
     * @param learnersMax as etcd, which refuses more of them when it applies a change
     * @param catchUpCount entries before the last applied one that are kept for slow followers
     */
    record Settings(int learnersMax, long catchUpCount, RequestTranslator.Settings requests) {}

    /** @param directory with the database and the snapshots */
    static EtcdMemberData read(Path directory, EtcdWalFiles wal, Settings settings) throws IOException {
        EtcdDatabase main = openDatabase(directory.resolve(DATABASE_FILE));
        try {
            for (Path file : snapshotFiles(directory)) {
                Optional<SnapshotPosition> snapshot = SnapshotPosition.read(file, settings.learnersMax);
                Optional<EtcdMemberData> data =
                        snapshot.isEmpty() ? Optional.empty() : read(directory, main, wal, snapshot.get(), settings);
                if (data.isPresent()) {
                    return data.get();
                }
            }
            SnapshotPosition start =
                    wal.isComplete() ? SnapshotPosition.none(settings.learnersMax) : positionOf(main, settings);
            return read(directory, main, wal, start, settings)
                    .orElseThrow(() -> new IOException("the write-ahead log does not belong to the database in "
                            + directory + "; restore the whole data dir from a backup"));
        } catch (IOException | RuntimeException e) {
            main.close();
            throw e;
        }
    }

    private static EtcdDatabase openDatabase(Path file) throws IOException {
        try {
            EtcdDatabase database = new EtcdDatabase(new BoltReader(file, Files.size(file)));
            try {
                database.requireKnownFormat();
                return database;
            } catch (IOException | RuntimeException e) {
                database.close();
                throw e;
            }
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /** Newest first. The names have term and index of the snapshot. */
    private static List<Path> snapshotFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches("[0-9a-f]{16}-[0-9a-f]{16}\\.snap"))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    /** etcd 3.7 starts without snapshot files, because its database also has the members. */
    private static SnapshotPosition positionOf(EtcdDatabase database, Settings settings) throws IOException {
        if (database.appliedTerm() == 0) {
            throw new IOException(
                    "it has no usable snapshot (member/snap/*.snap), and the write-ahead log does not have"
                            + " all entries; restore the whole data dir from a backup");
        }
        EtcdMembers members = new EtcdMembers(settings.learnersMax);
        database.loadMembers(members);
        return new SnapshotPosition(database.appliedIndex(), database.appliedTerm(), members, true, Set.of());
    }

    /** Returns nothing if there is no database for the snapshot, or if the log does not continue it. */
    private static Optional<EtcdMemberData> read(
            Path directory, EtcdDatabase main, EtcdWalFiles wal, SnapshotPosition snapshot, Settings settings)
            throws IOException {
        EtcdDatabase database = main;
        if (main.appliedIndex() < snapshot.index()) {
            // The leader has sent a database, and etcd stopped before it replaced its own.
            Path received = directory.resolve(String.format(Locale.ROOT, "%016x.snap.db", snapshot.index()));
            if (!Files.exists(received)) {
                return Optional.empty();
            }
            database = openDatabase(received);
        }
        Optional<EtcdMemberData> data = Optional.empty();
        try {
            data = read(database, wal, snapshot, settings);
            return data;
        } finally {
            if (database != main) {
                (data.isPresent() ? main : database).close();
            }
        }
    }

    private static Optional<EtcdMemberData> read(
            EtcdDatabase database, EtcdWalFiles wal, SnapshotPosition snapshot, Settings settings) throws IOException {
        long appliedIndex = database.appliedIndex();
        long startIndex = Math.max(0, appliedIndex - settings.catchUpCount);
        Optional<EtcdLog> log = EtcdLog.read(wal, snapshot, startIndex);
        if (log.isEmpty()) {
            return Optional.empty();
        }
        WalIdentity identity = log.get().identity();
        RequestTranslator requests = new RequestTranslator(settings.requests, identity.clusterId());
        TranslatedLog translated =
                new LogTranslator(snapshot, log.get(), requests, appliedIndex, startIndex).translate();
        EtcdMembers stored = new EtcdMembers(settings.learnersMax);
        database.loadMembers(stored);
        List<ClusterMember> members = stored.withAttributes(translated.applied().members());
        return Optional.of(new EtcdMemberData(identity, database, translated, members));
    }

    @Override
    public void close() throws IOException {
        database.close();
    }
}
