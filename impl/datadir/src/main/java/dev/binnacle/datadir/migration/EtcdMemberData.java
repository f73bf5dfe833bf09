package dev.binnacle.datadir.migration;

import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.backend.bolt.LiveBoltReader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.ReturnNote;
import dev.binnacle.datadir.migration.LogTranslator.TranslatedLog;
import dev.binnacle.raft.Entry;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.wal.format.WalIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The data of a member of etcd: its database, and the log that continues it. Reading verifies the whole log.
 */
record EtcdMemberData(EtcdDatabase database, LogTranslator.Source source, TranslatedLog log) implements Closeable {
    static final String DATABASE_FILE = "db";

    /** A start loads the whole new log. A follower that lags further gets a snapshot. */
    static final long LOG_HEAP_BYTES_MAX = 8L << 20;

    /** {@code wal} must stay open while the result is used. */
    static EtcdMemberData read(MemberConfig config, EtcdWalFiles wal) throws IOException {
        Path directory = DataDir.of(config).etcdSnap();
        EtcdDatabase main = openDatabase(directory.resolve(DATABASE_FILE), wal);
        try {
            for (Path file : snapshotFiles(directory)) {
                Optional<SnapshotPosition> snapshot =
                        SnapshotPosition.read(file, config.cluster().learnersMax());
                Optional<EtcdMemberData> data =
                        snapshot.isEmpty() ? Optional.empty() : read(directory, main, wal, snapshot.get(), config);
                if (data.isPresent()) {
                    return data.get();
                }
            }
            SnapshotPosition start =
                    wal.isComplete() ? SnapshotPosition.none(config.cluster().learnersMax()) : positionOf(main, config);
            return read(directory, main, wal, start, config)
                    .orElseThrow(() -> new IOException("the write-ahead log does not belong to the database in "
                            + directory + "; restore the whole data dir from a backup"));
        } catch (IOException | RuntimeException e) {
            main.close();
            throw e;
        }
    }

    private static EtcdDatabase openDatabase(Path file, EtcdWalFiles wal) throws IOException {
        try {
            EtcdDatabase database =
                    new EtcdDatabase(wal.isInUse() ? new LiveBoltReader(file) : new BoltReader(file, Files.size(file)));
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

    /** etcd 3.7 starts without snapshot files, because its database also has the members. That of 3.5 may not. */
    private static SnapshotPosition positionOf(EtcdDatabase database, MemberConfig config) throws IOException {
        if (database.appliedTerm() == 0 || database.clusterVersion().startsWith("3.5.")) {
            throw new IOException(
                    "it has no usable snapshot (member/snap/*.snap), and the write-ahead log does not have"
                            + " all entries; restore the whole data dir from a backup");
        }
        EtcdMembers members = new EtcdMembers(config.cluster().learnersMax());
        database.loadMembers(members);
        return new SnapshotPosition(database.appliedIndex(), database.appliedTerm(), members, true, new V2Keys());
    }

    /** Returns nothing if there is no database for the snapshot, or if the log does not continue it. */
    private static Optional<EtcdMemberData> read(
            Path directory, EtcdDatabase main, EtcdWalFiles wal, SnapshotPosition snapshot, MemberConfig config)
            throws IOException {
        EtcdDatabase database = main;
        if (main.appliedIndex() < snapshot.index()) {
            // The leader has sent a database, and etcd stopped before it replaced its own.
            Path received = directory.resolve(String.format(Locale.ROOT, "%016x.snap.db", snapshot.index()));
            if (!DurableFiles.exists(received)) {
                return Optional.empty();
            }
            database = openDatabase(received, wal);
        }
        Optional<EtcdMemberData> data = Optional.empty();
        try {
            data = read(database, wal, snapshot, config);
            return data;
        } finally {
            if (database != main) {
                (data.isPresent() ? main : database).close();
            }
        }
    }

    private static Optional<EtcdMemberData> read(
            EtcdDatabase database, EtcdWalFiles wal, SnapshotPosition snapshot, MemberConfig config)
            throws IOException {
        long appliedIndex = database.appliedIndex();
        Optional<EtcdLog> log = EtcdLog.read(wal, snapshot);
        if (log.isEmpty()) {
            return Optional.empty();
        }
        long startIndex = appliedIndex - config.storage().catchUpCount();
        if (snapshot.term() == LogTranslator.FOUNDING_TERM) {
            // An empty member has the same first entries as a restored one. It must get a snapshot, and not the log.
            startIndex = Math.max(startIndex, Math.min(appliedIndex, snapshot.index() + 1));
        }
        snapshot.members().loadGenerations(database.generations());
        var requests = new RequestTranslator(
                new RequestTranslator.Settings(
                        config.timing().leaseTtlSecondsMin(), config.auth().bcryptCost()),
                log.get().identity().clusterId());
        var source =
                new LogTranslator.Source(snapshot, log.get(), requests, appliedIndex, startIndex, LOG_HEAP_BYTES_MAX);
        return Optional.of(new EtcdMemberData(database, source, new LogTranslator(source).translate(entry -> {})));
    }

    WalIdentity identity() {
        return source.log().identity();
    }

    /** At the last entry that the database has. */
    List<ClusterMember> members() {
        return log.applied().members();
    }

    /** Whether these are the files of {@code etcdutl snapshot restore}, to which no leader has added an entry. */
    boolean isUnusedRestore() {
        return source.snapshot().index() > 0 && log.lastTerm() == LogTranslator.FOUNDING_TERM;
    }

    /** A return begins a new term, which older or restored files do not have. */
    boolean continues(ReturnNote note) {
        return note.memberId() == identity().memberId() && log.hardState().term() > note.term();
    }

    /** Reads the committed entries that the database lacks, and for which {@link #log} has no room. */
    void forEachEntryBeforeLog(EntryConsumer<Entry> consumer) throws IOException {
        if (log.start().index() > log.applied().index()) {
            new LogTranslator(source).translate(entry -> {
                if (entry.index() <= log.start().index()) {
                    consumer.accept(entry);
                }
            });
        }
    }

    @Override
    public void close() throws IOException {
        database.close();
    }
}
