package dev.binnacle.simulation.machine;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.MemoryTarget;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.ReadOptions;
import dev.binnacle.backup.read.Replay;
import dev.binnacle.backup.read.Run;
import dev.binnacle.backup.read.StateBuilder;
import dev.binnacle.backup.read.StateFinder;
import dev.binnacle.backup.read.Verifier;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * BackupIsExact: whichever way a user selects a state, a restore gives it as the cluster had it, or refuses for a
 * reason. A file that is damaged or missing never leads to another state, and a verification names it.
 */
final class BackupRestores {
    private static final String PROPERTY = "BackupIsExact";
    private static final int RESTORE_COUNT = 5;

    /** In a healthy cluster, the members apply an entry within this time of each other. */
    private static final int APPLY_SPREAD_MS = 200;

    private final MemoryTarget files;
    private final BackupKey key;
    private final ReplicatedState state;
    private final SimulationRandom random;
    private final long nowMs;

    /** @param nowMs the latest time of any member's clock */
    BackupRestores(MemoryTarget files, BackupKey key, ReplicatedState state, SimulationRandom random, long nowMs) {
        this.files = files;
        this.key = key;
        this.state = state;
        this.random = random;
        this.nowMs = nowMs;
    }

    /** @param isHealthy whether no member has lagged behind the others while it wrote the backup */
    void check(boolean isHealthy) throws IOException {
        Catalog catalog = Catalog.read(files, key);
        for (TimelineFolder folder : catalog.timelines()) {
            List<String> problems = verify(catalog, folder).problems();
            require(problems.isEmpty(), problems::toString);
            for (Run run : catalog.runsOf(folder)) {
                for (int i = 0; i < RESTORE_COUNT && run.isRestorable(); i++) {
                    checkRevision(catalog, run);
                    checkTime(catalog, run, isHealthy && catalog.timelines().size() == 1);
                }
            }
        }
        Replay newest = find(catalog, new Moment.Newest(), "");
        restore(newest);
        restore(newest.withHistoryFrom(anyRevision(state.firstRevision(), newest.run())));
        requireRefusal(catalog, new Moment.AtRevision(state.revision() + 1));
        requireRefusal(catalog, new Moment.AtTime(Instant.ofEpochMilli(SimulatedProcess.FIRST_WALL_TIME_MS - 1)));
        checkDamage(newest.fromEarlierBase().orElse(newest));
    }

    private long anyRevision(long first, Run run) {
        return first + random.between(0, (int) (run.last().revision() - first));
    }

    static Verifier.Result verify(Catalog catalog, TimelineFolder folder) throws IOException {
        Verifier.Scratch scratch = new Verifier.Scratch() {
            @Override
            public <T> T withDatabase(Verifier.Use<T> use) throws IOException {
                return use.apply(new MemoryBackend());
            }
        };
        return Verifier.verify(catalog, folder, Long.MIN_VALUE, scratch, ReadOptions.ON_THIS_THREAD);
    }

    private Replay find(Catalog catalog, Moment moment, String label) throws IOException {
        return StateFinder.find(catalog, moment, label, nowMs, ReadOptions.ON_THIS_THREAD)
                .replay();
    }

    /** Returns the reason. */
    private String requireRefusal(Catalog catalog, Moment moment) {
        try {
            find(catalog, moment, "");
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
        throw new InvariantViolation(PROPERTY, "the backup offers " + moment + ", which it cannot have");
    }

    /** The token of the point that a restore has reached selects that point again. */
    private void checkRevision(Catalog catalog, Run run) throws IOException {
        long revision = anyRevision(run.first().revision(), run);
        Replay replay = find(catalog, new Moment.AtRevision(revision), catalog.labelOf(run.folder()));
        Point point = restore(replay, replay.run().last().index());
        require(point.revision() == revision, () -> "revision " + revision + " is restored as " + point);
        Point named = run.changes().isEmpty()
                ? run.last()
                : random.pick(run.changes()).point();
        if (named.index() >= run.first().index()) {
            String token = Moment.AtPoint.of(run.folder(), named).token();
            Point reached = restore(find(catalog, Moment.AtPoint.parse(token), ""));
            require(reached.index() == named.index(), () -> token + " is restored as " + reached);
        }
    }

    /** No clock is behind, so a restore has no change that was made after its time. */
    private void checkTime(Catalog catalog, Run run, boolean isHealthy) throws IOException {
        long firstMs = run.first().timeMs();
        long timeMs = firstMs + random.between(0, (int) Math.max(0, run.last().timeMs() - firstMs));
        Replay replay;
        try {
            replay = find(catalog, new Moment.AtTime(Instant.ofEpochMilli(timeMs)), catalog.labelOf(run.folder()));
        } catch (IOException e) {
            require(
                    !isHealthy || String.valueOf(e.getMessage()).contains("recorded late"),
                    () -> "the time " + timeMs + " is refused: " + e.getMessage());
            return;
        }
        long revision = restore(replay).revision();
        long virtualMs = timeMs - SimulatedProcess.FIRST_WALL_TIME_MS;
        require(
                state.reachedMs(revision) <= virtualMs
                        && (!isHealthy || state.reachedMs(revision + 1) > virtualMs - APPLY_SPREAD_MS),
                () -> "the state at " + virtualMs + " ms is restored as revision " + revision
                        + ", which the cluster had from " + state.reachedMs(revision) + " to "
                        + state.reachedMs(revision + 1) + " ms");
    }

    /** Breaks one file that the replay needs, in a copy of the backup. */
    private void checkDamage(Replay replay) throws IOException {
        TimelineFolder folder = replay.run().folder();
        List<BackupFile> needed = new ArrayList<>(replay.changes());
        needed.add(replay.base());
        String name = folder.timeline().name() + "/" + random.pick(needed).name();
        MemoryTarget copy = copyOf(folder);
        byte[] bytes = copy.get(name).clone();
        int position = random.nextInt(bytes.length);
        bytes[position] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        copy.put(name, random.nextBoolean(0.7) ? bytes : Arrays.copyOf(bytes, position));
        Catalog damaged = Catalog.read(copy, key);
        List<String> problems = verify(damaged, damaged.timelines().get(0)).problems();
        require(
                problems.stream().anyMatch(problem -> problem.contains(name)),
                () -> "a verification does not name the damaged file " + name + ", but " + problems);
        restoreOrRefuse(damaged, replay.run());
        copy.delete(List.of(name));
        restoreOrRefuse(Catalog.read(copy, key), replay.run());
    }

    private MemoryTarget copyOf(TimelineFolder folder) throws IOException {
        MemoryTarget copy = new MemoryTarget(() -> BackupTarget.UNKNOWN_TIME);
        for (String each : files.firstNames(folder.timeline().name() + "/", "", Integer.MAX_VALUE)) {
            copy.put(each, files.get(each));
        }
        return copy;
    }

    /** Restores the newest state, and then takes away one file of changes, or all files from that one on. */
    void checkNewest() throws IOException {
        Catalog catalog = Catalog.read(files, key);
        Replay newest = find(catalog, new Moment.Newest(), "");
        restore(newest);
        Run run = newest.run();
        List<BackupFile.Changes> later = run.changes().stream()
                .filter(file -> file.fromIndex() >= Math.max(run.first().index(), catalog.keptFromIndex(run.folder()))
                        && !file.isStart())
                .toList();
        if (later.size() > 1) {
            checkMissingFile(run.folder(), random.pick(later.subList(0, later.size() - 1)));
            checkMissingEnd(run.folder(), random.pick(later).fromIndex());
        }
    }

    /** A file that is missing between two others is reported, unless a merged file has its changes. */
    private void checkMissingFile(TimelineFolder folder, BackupFile.Changes file) throws IOException {
        MemoryTarget copy = copyOf(folder);
        int runCount = runCountOf(Catalog.read(copy, key));
        copy.delete(List.of(folder.timeline().name() + "/" + file.name()));
        Catalog broken = Catalog.read(copy, key);
        if (runCountOf(broken) > runCount) {
            requireReportOfMissingFiles(broken);
        }
    }

    private static int runCountOf(Catalog catalog) {
        return catalog.runsOf(catalog.timelines().get(0)).size();
    }

    /** A hash shows that later changes were written. The last state that is left must not pass for the newest. */
    private void checkMissingEnd(TimelineFolder folder, long endIndex) throws IOException {
        MemoryTarget copy = copyOf(folder);
        List<BackupFile> later = new ArrayList<>();
        folder.forEachFile(later::add);
        later.removeIf(file -> file.point().index() <= endIndex);
        if (later.removeIf(BackupFile.Hash.class::isInstance)) {
            copy.delete(later.stream()
                    .map(file -> folder.timeline().name() + "/" + file.name())
                    .toList());
            Catalog broken = Catalog.read(copy, key);
            requireReportOfMissingFiles(broken);
            String reason = requireRefusal(broken, new Moment.Newest());
            require(reason.contains("missing"), () -> "the last files are missing, but a restore says: " + reason);
        }
    }

    private static void requireReportOfMissingFiles(Catalog broken) throws IOException {
        List<String> problems = verify(broken, broken.timelines().get(0)).problems();
        require(
                problems.stream().anyMatch(problem -> problem.contains(" missing")),
                () -> "a verification does not name the missing changes, but " + problems);
    }

    private void restoreOrRefuse(Catalog broken, Run run) {
        long revision = anyRevision(run.first().revision(), run);
        try {
            Point point = restore(find(broken, new Moment.AtRevision(revision), ""));
            require(point.revision() == revision, () -> "revision " + revision + " is restored as " + point);
        } catch (IOException e) {
            require(e.getMessage() != null, () -> "a restore is refused without a reason: " + e);
        }
    }

    /** Compares the result with the state that the cluster had at the point that the replay says it has reached. */
    private Point restore(Replay replay) throws IOException {
        return restore(replay, 0);
    }

    /** @param index the entries through this one must also be there, as far as they have no later revision */
    private Point restore(Replay replay, long index) throws IOException {
        MemoryBackend restored = new MemoryBackend();
        Point point = replay.passOn(new StateBuilder(restored));
        MemoryBackend expected = new MemoryBackend();
        StateBuilder builder = new StateBuilder(expected);
        int sub = 0;
        long previous = 0;
        for (MvccKeyValue record : state.records()) {
            sub = record.modRevision() == previous ? sub + 1 : 0;
            previous = record.modRevision();
            if (previous <= point.revision()) {
                builder.onRecord(sub, record);
            }
        }
        state.tableChanges().stream()
                .filter(change -> change.revision() <= point.revision()
                        && change.index() <= Math.max(index, point.index())
                        && TableChange.isInChanges(change.table(), change.key()))
                .forEach(builder::onTableChange);
        Optional<StateHash> actual = hashOf(restored);
        require(
                actual.equals(hashOf(expected)),
                () -> point + " is restored as " + actual + ", not as " + hashOf(expected));
        return point;
    }

    /** After the compaction, because HashKV of a store without keys depends on how far that has come. */
    private static Optional<StateHash> hashOf(MemoryBackend database) {
        KeySpace keySpace = KeySpace.open(database, StoreConfig.DEFAULT);
        keySpace.compactStep(Integer.MAX_VALUE - 1);
        return StateHash.of(keySpace.view(), 0);
    }

    private static void require(boolean holds, Supplier<String> detail) {
        if (!holds) {
            throw new InvariantViolation(PROPERTY, detail.get());
        }
    }
}
