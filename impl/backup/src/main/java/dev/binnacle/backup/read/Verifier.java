package dev.binnacle.backup.read;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.DamagedBackupException;
import dev.binnacle.backup.format.EffectReader;
import dev.binnacle.backup.format.EffectVisitor;
import dev.binnacle.backup.format.FileKind;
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
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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
        verifier.findMissing(hashes, sinceMs);
        for (Run run : catalog.runsOf(folder)) {
            verifier.verify(run, hashes, sinceMs);
        }
        return new Result(List.copyOf(verifier.problems), verifier.matches, verifier.read.size());
    }

    private void findMissing(List<BackupFile.Hash> hashes, long sinceMs) {
        catalog.unreadable().stream()
                .filter(damage -> damage.fileName().equals(folder.timeline().fileName()))
                .forEach(damage -> problems.add(String.valueOf(damage.getMessage())));
        List<Run> runs = catalog.runsOf(folder);
        runs.stream()
                .filter(run -> run.first().timeMs() >= sinceMs)
                .forEach(run -> run.missingFiles().ifPresent(problems::add));
        Set<Long> baseIndexes = runs.stream()
                .flatMap(run -> run.bases().stream())
                .map(base -> base.point().index())
                .collect(Collectors.toSet());
        for (BackupFile.Hash hash : hashes) {
            if (hash.point().timeMs() >= sinceMs && !baseIndexes.contains(hash.baseIndex())) {
                problems.add(folder.pathOf(FileKind.BASES.prefix(hash.baseIndex())) + "_* is missing");
            }
        }
        catalog.missingEnd(folder).ifPresent(problems::add);
    }

    private void verify(Run run, List<BackupFile.Hash> hashes, long sinceMs) throws IOException {
        List<BackupFile> files = new ArrayList<>();
        for (int i = 0; i < run.bases().size(); i++) {
            BackupFile.Base base = run.bases().get(i);
            boolean isLast = i == run.bases().size() - 1;
            Point end = isLast ? run.last() : run.bases().get(i + 1).point();
            if (end.timeMs() >= sinceMs || isLast) {
                compare(
                        run,
                        base,
                        hashes.stream()
                                .filter(hash ->
                                        hash.point().index() >= base.point().index()
                                                && hash.point().index() < end.index() + (isLast ? 1 : 0))
                                .toList());
                files.add(base);
                files.addAll(new Replay(run, base, end, options).changes());
            }
        }
        readRemaining(files);
    }

    /** With the newest of these hashes whose state can be read. */
    private void compare(Run run, BackupFile.Base base, List<BackupFile.Hash> hashes) throws IOException {
        long indexMax = Long.MAX_VALUE;
        for (int i = hashes.size() - 1; i >= 0; i--) {
            BackupFile.Hash file = hashes.get(i);
            if (file.point().index() > indexMax) {
                continue;
            }
            try {
                StateHash recorded = folder.readHash(file);
                Replay replay = new Replay(run, base, recorded.point(), options);
                if (scratch.withDatabase(database -> hasHash(replay, recorded, database))) {
                    matches.add(recorded.point());
                } else {
                    problems.add("the state at " + recorded.point().describe() + ", restored from "
                            + folder.pathOf(base.name()) + ", has not the hash in " + folder.pathOf(file.name()));
                }
                read.add(base);
                read.addAll(replay.changes());
                return;
            } catch (DamagedBackupException e) {
                problems.add(String.valueOf(e.getMessage()));
            } catch (ReplayException e) {
                problems.add(String.valueOf(e.getMessage()));
                read.add(e.file());
                indexMax = e.file() instanceof BackupFile.Changes changes ? changes.fromIndex() : -1;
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

    private void readRemaining(List<BackupFile> files) throws IOException {
        List<BackupFile> unread =
                files.stream().distinct().filter(file -> !read.contains(file)).toList();
        EffectReader reader = options.reader(
                folder,
                options.progress()
                        .begin(
                                "reading",
                                unread.stream().mapToLong(EffectReader::sizeOf).sum()));
        int[] next = {0};
        while (next[0] < unread.size()) {
            try {
                reader.read(unread.subList(next[0], unread.size()), EffectVisitor.NONE, file -> next[0]++);
            } catch (DamagedBackupException e) {
                problems.add(String.valueOf(e.getMessage()));
                next[0]++;
            }
        }
        read.addAll(unread);
    }
}
