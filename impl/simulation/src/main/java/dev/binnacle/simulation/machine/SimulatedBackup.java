package dev.binnacle.simulation.machine;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.PartFolder;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.MemoryTarget;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.read.Moment;
import dev.binnacle.backup.read.ReadOptions;
import dev.binnacle.backup.read.Run;
import dev.binnacle.backup.read.StateFinder;
import dev.binnacle.backup.ship.KnownTimeline;
import dev.binnacle.backup.ship.RetentionPolicy;
import dev.binnacle.backup.ship.ShippingPolicy;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The target of the continuous backup of a run, its faults, and the checks of what it can restore. */
public final class SimulatedBackup {
    private static final int SHORT_RETENTION = 1;
    private static final int TINY_JOURNAL = 2;

    /** A base stays for the retention, until the next base, and until the members look at it again. */
    private static final int RETENTIONS_KEPT_MAX = 3;

    private static final int MERGE_COUNT = 3;
    private static final BackupKey KEY =
            BackupKey.of("the key of a simulated backup, which is no secret".getBytes(StandardCharsets.UTF_8));
    private static final int PART_BYTES = 1_500;

    private final MemoryTarget files = new MemoryTarget(() -> BackupTarget.UNKNOWN_TIME);
    private final BackupKey key;
    private final EventQueue events;
    private final ReplicatedState state;
    private final SimulationRandom random;
    private final Optional<Long> limits;
    private final boolean isHealthy;
    private final Map<Integer, Long> failingUntilMs = new HashMap<>();

    /** By machine: the journal may lack the changes through this index, or this revision. */
    private final Map<Integer, Long> forgottenIndexes = new HashMap<>();

    private final Map<Integer, Long> forgottenRevisions = new HashMap<>();
    private final Set<String> deletedFrom = new HashSet<>(); // timelines that have lost a base
    private MemoryTarget mounted = files; // what the members see
    private long wallTimeMsMax;

    public SimulatedBackup(SimulationScenario scenario, EventQueue events, ReplicatedState state) {
        this.key = scenario.seed() % 2 == 0 ? KEY : BackupKey.NONE;
        this.events = events;
        this.isHealthy = scenario.has(ActionType.CONFORM);
        this.state = state;
        this.random = new SimulationRandom(31 * scenario.seed()).split();
        this.limits = scenario.actions().stream()
                .filter(action -> action.type() == ActionType.BACK_UP)
                .map(action -> action.argument(0))
                .findFirst();
    }

    public boolean isUsed() {
        return limits.isPresent();
    }

    private ShippingPolicy policy() {
        long kind = limits.orElse(0L);
        return new ShippingPolicy(
                ShippingPolicy.INTERVAL,
                Duration.ofSeconds(2),
                kind == SHORT_RETENTION ? RetentionPolicy.of(Duration.ofSeconds(4)) : RetentionPolicy.DEFAULT,
                PART_BYTES,
                kind == TINY_JOURNAL ? 1_000 : 1 << 24,
                MERGE_COUNT);
    }

    /** A member that starts has lost the records that a compaction has removed. */
    Optional<ShippingSetup> setupOf(SimulatedProcess process) {
        forgottenRevisions.put(
                process.machine().number(),
                state.compactions().isEmpty() ? 0 : state.compactions().last());
        return limits.map(kind -> new ShippingSetup(new Connection(process), key, policy(), KnownTimeline.inMemory()));
    }

    void onSnapshot(int machine, long index) {
        forgottenIndexes.put(machine, index);
        forgottenRevisions.put(machine, state.revision());
    }

    public void failFor(int machine, long durationMs) {
        failingUntilMs.put(machine, events.nowMs() + durationMs);
    }

    public void heal() {
        failingUntilMs.clear();
    }

    /** While the target is not mounted, the members see an empty folder in its place. */
    public void setMounted(boolean isMounted) {
        mounted = isMounted ? files : new MemoryTarget(() -> BackupTarget.UNKNOWN_TIME);
    }

    /** The target as one process sees it. */
    private final class Connection implements BackupTarget {
        private final SimulatedProcess process;

        Connection(SimulatedProcess process) {
            this.process = process;
        }

        private boolean isFailing() {
            return events.nowMs()
                    < failingUntilMs.getOrDefault(process.machine().number(), 0L);
        }

        private void failIfDue() throws IOException {
            wallTimeMsMax = Math.max(wallTimeMsMax, process.wallTimeMs());
            if (isFailing()) {
                throw new IOException("the target does not answer");
            }
        }

        @Override
        public String url() {
            return mounted.url();
        }

        @Override
        public boolean isBilled() {
            return false; // so that a run of seconds has surveys and heartbeats
        }

        @Override
        public long put(String name, byte[] bytes) throws IOException {
            if (mounted != files) { // as a directory does
                throw new IOException("the folder of the timeline is gone");
            }
            if (!isFailing() || random.nextBoolean(0.3)) {
                String[] words = name.split("/", 2);
                Optional<BackupFile.Changes> file = FileKind.CHANGES.parse(words[1]);
                if (file.isPresent()) {
                    checkNew(words[0], file.get(), process.machine().number());
                }
                mounted.put(name, bytes);
            }
            failIfDue();
            return UNKNOWN_TIME;
        }

        @Override
        public byte[] get(String name) throws IOException {
            failIfDue();
            return mounted.get(name);
        }

        @Override
        public void list(String folder, String startAfter, NameVisitor visitor) throws IOException {
            failIfDue();
            mounted.list(folder, startAfter, visitor);
        }

        @Override
        public List<String> topFolders(String start) throws IOException {
            failIfDue();
            return mounted.topFolders(start);
        }

        @Override
        public void delete(List<String> names) throws IOException {
            List<String> deleted = isFailing() ? names.subList(0, random.between(0, names.size())) : names;
            deleted.stream()
                    .filter(name -> name.contains(FileKind.BASES.folder()))
                    .forEach(name -> deletedFrom.add(name.split("/", 2)[0]));
            mounted.delete(deleted);
            failIfDue();
        }
    }

    // ---- checks

    private void checkNew(String timeline, BackupFile.Changes file, int machine) throws IOException {
        if (file.point().index() > state.appliedIndex() || file.point().revision() > state.revision()) {
            events.fail(new InvariantViolation(
                    "BackupIsCommitted",
                    "m" + machine + " ships entry " + file.point().index()));
        }
        List<String> names = files.firstNames(timeline + "/" + FileKind.CHANGES.folder(), "", Integer.MAX_VALUE);
        Optional<Point> head = names.isEmpty()
                ? Optional.empty()
                : FileKind.CHANGES.parse(names.getLast().split("/", 2)[1]).map(BackupFile::point);
        if (head.isPresent() && file.fromIndex() > head.get().index()) {
            boolean hasForgotten = limits.orElse(0L) == TINY_JOURNAL
                    || forgottenIndexes.getOrDefault(machine, 0L) > head.get().index()
                    || forgottenRevisions.getOrDefault(machine, 0L) > head.get().revision();
            if (!file.isStart() || !hasForgotten) {
                events.fail(new InvariantViolation(
                        "BackupHasNoGap",
                        "m" + machine + " leaves out the entries after "
                                + head.get().index() + " through " + file.fromIndex()));
            }
        }
    }

    public boolean canRestore(long index) {
        try {
            return StateFinder.find(
                                    Catalog.read(files, key),
                                    new Moment.Newest(),
                                    "",
                                    wallTimeMsMax,
                                    ReadOptions.ON_THIS_THREAD)
                            .replay()
                            .run()
                            .last()
                            .index()
                    >= index;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Every timeline passes its verification, and its states are restored as the cluster had them. */
    public void check() {
        try {
            new BackupRestores(files, key, state, random, wallTimeMsMax).check(isHealthy);
            Catalog catalog = Catalog.read(files, key);
            catalog.timelines().forEach(folder -> checkRetention(catalog, folder));
        } catch (IOException e) {
            throw new InvariantViolation("BackupIsExact", String.valueOf(e.getMessage()));
        }
    }

    /** The newest state is restored as the cluster has it, and not at all if the last files are missing. */
    public void checkNewest() {
        try {
            new BackupRestores(files, key, state, random, wallTimeMsMax).checkNewest();
        } catch (IOException e) {
            throw new InvariantViolation("BackupIsExact", String.valueOf(e.getMessage()));
        }
    }

    /**
     * What the members have not yet done to a backup that has all changes; empty if they have done everything. They
     * write a base and its hash, merge files, and delete what is older than the retention.
     */
    public Optional<String> pendingWork() {
        try {
            Catalog catalog = Catalog.read(files, key);
            Run run = StateFinder.find(catalog, new Moment.Newest(), "", wallTimeMsMax, ReadOptions.ON_THIS_THREAD)
                    .replay()
                    .run();
            TimelineFolder folder = run.folder();
            if (run.bases().getLast().point().revision() < state.revision()) {
                return Optional.of("has no base of the newest revision");
            }
            if (folder.list(FileKind.CHANGES).size() > MERGE_COUNT + 1) {
                return Optional.of("has files that are not merged");
            }
            long oldestMs = wallTimeMsMax
                    - RETENTIONS_KEPT_MAX * policy().retention().window().toMillis();
            if (isHealthy && run.first().timeMs() < oldestMs) {
                return Optional.of("has a base that no point within the retention needs");
            }
            if (hasUnneededFiles(catalog, folder)) {
                return Optional.of("has changes or parts of bases that the retention should have deleted");
            }
            boolean isHashed = folder.list(FileKind.HASHES).stream()
                    .anyMatch(hash -> hash.point().revision() == state.revision());
            return isHashed && !BackupRestores.verify(catalog, folder).matches().isEmpty()
                    ? Optional.empty()
                    : Optional.of("has no hash that confirms the newest revision");
        } catch (IOException e) {
            return Optional.of("cannot be restored: " + e.getMessage());
        }
    }

    private static boolean hasUnneededFiles(Catalog catalog, TimelineFolder folder) throws IOException {
        long keptFromIndex = catalog.keptFromIndex(folder);
        List<BackupFile> kept = new ArrayList<>(folder.list(FileKind.BASES));
        kept.addAll(folder.list(FileKind.CHANGES));
        kept.addAll(folder.list(FileKind.MERGED));
        Set<PartFolder> unneeded = new HashSet<>();
        folder.forEachPart((parts, name) -> {
            if (parts.index() < keptFromIndex) {
                unneeded.add(parts);
            }
            return true;
        });
        for (BackupFile file : unneeded.isEmpty() ? List.<BackupFile>of() : kept) {
            folder.partsOf(file).forEach(unneeded::remove);
        }
        return !unneeded.isEmpty()
                || kept.stream().anyMatch(file -> file.point().index() < keptFromIndex);
    }

    /** The target loses all its bases, as by a lifecycle rule. */
    public void loseBases() {
        try {
            for (TimelineFolder folder : Catalog.read(files, key).timelines()) {
                folder.delete(folder.list(FileKind.BASES).stream()
                        .map(BackupFile::name)
                        .toList());
            }
        } catch (IOException e) {
            throw new InvariantViolation("BackupIsExact", String.valueOf(e.getMessage()));
        }
    }

    /** If the first base of a timeline is gone, the one that is now the first is older than the retention. */
    private void checkRetention(Catalog catalog, TimelineFolder folder) {
        OptionalLong firstMs = catalog.runsOf(folder).stream()
                .flatMap(run -> run.bases().stream())
                .mapToLong(base -> base.point().timeMs())
                .findFirst();
        require(
                !deletedFrom.contains(folder.timeline().name())
                        || firstMs.orElse(0)
                                <= wallTimeMsMax - policy().retention().window().toMillis(),
                "BackupIsKept",
                "a base is deleted that a point within the retention needs");
    }

    private static void require(boolean holds, String property, String detail) {
        if (!holds) {
            throw new InvariantViolation(property, detail);
        }
    }
}
