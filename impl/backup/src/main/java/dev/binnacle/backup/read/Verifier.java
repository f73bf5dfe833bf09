package dev.binnacle.backup.read;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.ChangesVisitor;
import dev.binnacle.backup.format.DamagedBackupException;
import dev.binnacle.backup.format.EffectReader;
import dev.binnacle.backup.format.EffectVisitor;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.MissingFileException;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Verifies a timeline. It reads every file, restores each base with the changes up to the last hash before the next
 * base, and compares the result with that hash.
 */
public final class Verifier {
    private final Catalog catalog;
    private final TimelineFolder folder;
    private final Scratch scratch;
    private final ReadOptions options;
    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<BackupFile> read = new HashSet<>();
    private final Map<BackupFile.Hash, StateHash> contents = new HashMap<>();
    private final List<Point> matches = new ArrayList<>();

    /** Lends an empty database. */
    public interface Scratch {
        <T> T withDatabase(Use<T> use) throws IOException;
    }

    /** What is done with it. */
    public interface Use<T> {
        T apply(StorageBackend database) throws IOException;
    }

    /**
     * @param problems each names a file
     * @param matches the points that had the recorded hash, in ascending order
     */
    public record Result(List<String> problems, List<Point> matches, int fileCount) {}

    private Verifier(Catalog catalog, TimelineFolder folder, Scratch scratch, ReadOptions options) {
        this.catalog = catalog;
        this.folder = folder;
        this.scratch = scratch;
        this.options = options;
    }

    /** @param sinceMs what no state from this time on needs is left out */
    public static Result verify(
            Catalog catalog, TimelineFolder folder, long sinceMs, Scratch scratch, ReadOptions options)
            throws IOException {
        folder.requireKey();
        List<BackupFile.Hash> hashes = catalog.hashesOf(folder);
        Verifier verifier = new Verifier(catalog, folder, scratch, options);
        verifier.readNewestHash(hashes);
        verifier.findMissing(sinceMs);
        for (Run run : catalog.runsOf(folder)) {
            verifier.verify(run, hashes, sinceMs);
        }
        return new Result(List.copyOf(verifier.problems), verifier.matches, verifier.read.size());
    }

    private void findMissing(long sinceMs) {
        catalog.unreadable().stream()
                .filter(damage -> damage.fileName().equals(folder.timeline().fileName()))
                .forEach(damage -> problems.add(String.valueOf(damage.getMessage())));
        List<Run> runs = catalog.runsOf(folder);
        runs.stream()
                .filter(run -> run.first().timeMs() >= sinceMs)
                .forEach(run -> run.missingFiles().ifPresent(problems::add));
        for (BackupFile.Hash hash : catalog.hashesWithoutBase(folder)) {
            if (hash.point().timeMs() >= sinceMs) {
                problems.add(folder.pathOf(FileKind.BASES.prefix(hash.baseIndex())) + "_* is missing");
            }
        }
        catalog.missingEnd(folder).ifPresent(problems::add);
    }

    private void verify(Run run, List<BackupFile.Hash> hashes, long sinceMs) throws IOException {
        for (int i = 0; i < run.bases().size(); i++) {
            BackupFile.Base base = run.bases().get(i);
            boolean isLast = i == run.bases().size() - 1;
            Point end = isLast ? run.last() : run.bases().get(i + 1).point();
            if (end.timeMs() >= sinceMs || isLast) {
                List<BackupFile.Hash> own = hashes.stream()
                        .filter(hash -> hash.point().index() >= base.point().index()
                                && hash.point().index() <= end.index())
                        .toList();
                Replay whole = new Replay(run, base, end, options);
                readRemaining(whole, compare(run, base, own), end.index());
                read.add(base);
                read.addAll(whole.changes());
            }
        }
    }

    /** With the newest of these hashes whose state can be read. Returns the index of that state, or -1. */
    private long compare(Run run, BackupFile.Base base, List<BackupFile.Hash> hashes) throws IOException {
        long indexMax = Long.MAX_VALUE;
        for (int i = hashes.size() - 1; i >= 0; i--) {
            BackupFile.Hash file = hashes.get(i);
            if (file.point().index() > indexMax) {
                continue;
            }
            try {
                StateHash recorded = contents.containsKey(file) ? contents.get(file) : folder.readHash(file);
                Replay replay = new Replay(run, base, recorded.point(), options);
                if (!scratch.withDatabase(database -> hasHash(replay, recorded, database))) {
                    problems.add("the state at " + recorded.point().describe() + ", restored from "
                            + folder.pathOf(base.name()) + ", has not the hash in " + folder.pathOf(file.name()));
                } else if (!matches.contains(recorded.point())) {
                    matches.add(recorded.point());
                }
                return recorded.point().index();
            } catch (MissingFileException e) {
                // A member has deleted it for a newer hash, so the one before it is taken.
            } catch (DamagedBackupException e) {
                problems.add(String.valueOf(e.getMessage()));
            } catch (ReplayException e) {
                problems.add(String.valueOf(e.getMessage()));
                indexMax = e.file() instanceof BackupFile.Changes changes ? changes.fromIndex() : -1;
            }
        }
        return -1;
    }

    /** A busy cluster replaces its newest hash long before a large backup is read. */
    private void readNewestHash(List<BackupFile.Hash> hashes) throws IOException {
        if (!hashes.isEmpty()) {
            try {
                contents.put(hashes.getLast(), folder.readHash(hashes.getLast()));
            } catch (DamagedBackupException e) {
                contents.clear(); // the comparison reports it
            }
        }
    }

    private static boolean hasHash(Replay replay, StateHash recorded, StorageBackend database) throws IOException {
        replay.passOn(new StateBuilder(database));
        boolean isOfEtcd = recorded.tableHash() == StateHash.UNKNOWN;
        byte[] compaction = database.get(Table.META, EtcdRecordCodec.text(TableChange.COMPACTION));
        // The hash may know of a later compaction: one that began meanwhile, or any of etcd, of which no watch tells.
        if (recorded.compactRevision() > (compaction == null ? 0 : EtcdRecordCodec.mainRevision(compaction))) {
            new StateBuilder(database).onTableChange(TableChange.ofCompaction(0, 0, recorded.compactRevision()));
        }
        database.markApplied(0, 0);
        KeySpace restored = KeySpace.open(database, StoreConfig.DEFAULT);
        StateHash actual = StateHash.of(restored.view(), 0).orElseThrow();
        return actual.point().revision() == recorded.point().revision()
                && actual.keyHash() == recorded.keyHash()
                && (isOfEtcd || actual.tableHash() == recorded.tableHash());
    }

    /** Reads what the comparison has not: all after {@code comparedIndex}, or all if that is -1. */
    private void readRemaining(Replay whole, long comparedIndex, long endIndex) throws IOException {
        EffectReader reader = options.reader(
                folder, comparedIndex < 0 ? options.progress().begin("reading", whole.sizeBytes()) : sizeBytes -> {});
        try {
            if (comparedIndex < 0) {
                reader.readBase(whole.base(), EffectVisitor.NONE);
            }
        } catch (DamagedBackupException e) {
            addUnlessKnown(e);
        }
        Position position =
                new Position(Math.max(comparedIndex, whole.base().point().index()), endIndex);
        List<BackupFile.Changes> files = whole.changes();
        while (true) {
            try {
                reader.readChanges(files, position.index, position);
                return;
            } catch (DamagedBackupException e) {
                addUnlessKnown(e);
                position.skipDamaged(files);
            }
        }
    }

    private void addUnlessKnown(DamagedBackupException damage) {
        if (problems.stream().noneMatch(problem -> problem.startsWith(damage.fileName() + " "))) {
            problems.add(String.valueOf(damage.getMessage()));
        }
    }

    /** How far files of changes were read. */
    private static final class Position implements ChangesVisitor {
        private final long endIndex;
        private long index;

        Position(long index, long endIndex) {
            this.index = index;
            this.endIndex = endIndex;
        }

        @Override
        public boolean onFile(BackupFile.Changes file) {
            return index < endIndex;
        }

        @Override
        public void onFinished(BackupFile.Changes file) {
            index = file.point().index();
        }

        void skipDamaged(List<BackupFile.Changes> files) {
            index = files.stream()
                    .mapToLong(file -> file.point().index())
                    .filter(end -> end > index)
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
        }
    }
}
