package dev.binnacle.backup.format;

import dev.binnacle.backup.location.BackupTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The files of one timeline in a target. Thread-safe. */
public final class TimelineFolder {
    private static final String WRITERS = "writers/";
    private static final Pattern WRITER = Pattern.compile(WRITERS + "[0-9a-f]{1,16}");

    /** Stands for the key of a timeline without a description, if the given key does not open its files. */
    private static final long OTHER_KEY_ID = 2;

    private static final List<FileKind<?>> KINDS_OF_CATALOG =
            List.of(FileKind.BASES, FileKind.CHANGES, FileKind.HASHES, FileKind.KEPT, FileKind.MERGED);

    private final BackupTarget target;
    private final Timeline timeline;
    private final BackupKey key;
    private final String prefix;

    /** Receives the files of a listing, and may delete files meanwhile. */
    public interface FileVisitor<F> {
        /** Returns false to end the listing. */
        boolean visit(F file) throws IOException;
    }

    /** Listings need no key, and a timeline that is not encrypted ignores it. */
    public TimelineFolder(BackupTarget target, Timeline timeline, BackupKey key) {
        this.target = target;
        this.timeline = timeline;
        this.key = timeline.keyId() == 0 ? BackupKey.NONE : key;
        this.prefix = timeline.name() + "/";
    }

    /**
     * Opens a timeline by its description or, if that is missing or damaged, by its bases.
     *
     * @param onDamage gets the damage of the description
     */
    public static TimelineFolder open(
            BackupTarget target, String name, BackupKey key, Consumer<DamagedBackupException> onDamage)
            throws IOException {
        try {
            return new TimelineFolder(target, Timeline.read(target, name), key);
        } catch (MissingFileException e) {
            return withoutDescription(target, name, key);
        } catch (DamagedBackupException e) {
            onDamage.accept(e);
            return withoutDescription(target, name, key);
        }
    }

    private static TimelineFolder withoutDescription(BackupTarget target, String name, BackupKey key)
            throws IOException {
        TimelineFolder unknown = new TimelineFolder(target, new Timeline(name, 0, false, 0, key.id()), key);
        for (BackupFile.Base base : unknown.listTwice(FileKind.BASES)) {
            try {
                long keyId = unknown.keyIdOf(base);
                return new TimelineFolder(target, new Timeline(name, 0, false, 0, keyId), key);
            } catch (DamagedBackupException e) {
                // A verification names it, and the next base shows the key as well.
            }
        }
        return unknown;
    }

    private long keyIdOf(BackupFile.Base base) throws IOException {
        byte[] bytes = get(base.name());
        if (!Envelope.isEncrypted(pathOf(base.name()), bytes)) {
            return 0;
        }
        try {
            Envelope.open(pathOf(base.name()), bytes, key);
            return key.id();
        } catch (DamagedBackupException e) {
            return OTHER_KEY_ID; // its checksum is right
        }
    }

    public Timeline timeline() {
        return timeline;
    }

    public BackupKey key() {
        return key;
    }

    public boolean hasKey() {
        return key.id() == timeline.keyId();
    }

    /** Names the key of an encrypted timeline, and reveals nothing about its secret. */
    public String describeKey() {
        return timeline.keyId() == OTHER_KEY_ID
                ? "an unknown key"
                : "key " + HexFormat.of().toHexDigits(timeline.keyId());
    }

    public void requireKey() throws IOException {
        if (!hasKey()) {
            throw new IOException("timeline " + timeline.number() + " of " + target.url() + " is encrypted"
                    + (key.encrypts() ? " with another key" : "") + "; give its key with --backup-key-file");
        }
    }

    /** The name within the target. */
    public String pathOf(String name) {
        return prefix + name;
    }

    // ---- listings

    /** Visits the files whose point has at least this index, in ascending order. */
    public <F extends BackupFile> void forEach(FileKind<F> kind, long index, FileVisitor<F> visitor)
            throws IOException {
        forEachAfter(kind, index == 0 ? "" : kind.prefix(index), visitor);
    }

    /** Visits the files whose name is greater than this one, in ascending order. */
    public <F extends BackupFile> void forEachAfter(FileKind<F> kind, String name, FileVisitor<F> visitor)
            throws IOException {
        forEachName(kind.folder(), name, each -> {
            Optional<F> file = kind.parse(each);
            return file.isEmpty() || visitor.visit(file.get());
        });
    }

    public <F extends BackupFile> void forEachInAnyOrder(FileKind<F> kind, Consumer<F> visitor) throws IOException {
        target.listInAnyOrder(
                prefix + kind.folder(),
                name -> kind.parse(name.substring(prefix.length())).ifPresent(visitor));
    }

    private void forEachName(String folder, String startAfter, BackupTarget.NameVisitor visitor) throws IOException {
        target.list(
                prefix + folder,
                startAfter.isEmpty() ? "" : prefix + startAfter,
                name -> visitor.visit(name.substring(prefix.length())));
    }

    /** For the kinds of which a timeline has few: bases, verifications, and the notes of retention. */
    public <F extends BackupFile> List<F> list(FileKind<F> kind) throws IOException {
        List<F> files = new ArrayList<>();
        forEach(kind, 0, files::add);
        return files;
    }

    /** The files that either of two listings has, for a caller that acts on the absence of a file. */
    public <F extends BackupFile> List<F> listTwice(FileKind<F> kind) throws IOException {
        return listTwice(kind, file -> true);
    }

    /** Holds only the wanted files in memory. */
    public <F extends BackupFile> List<F> listTwice(FileKind<F> kind, Predicate<F> isWanted) throws IOException {
        Set<F> files = new TreeSet<>(Comparator.comparing(BackupFile::name));
        Consumer<F> visitor = file -> Optional.of(file).filter(isWanted).ifPresent(files::add);
        forEachInAnyOrder(kind, visitor);
        forEachInAnyOrder(kind, visitor);
        return List.copyOf(files);
    }

    /** The last file whose point has at least this index. */
    public <F extends BackupFile> Optional<F> last(FileKind<F> kind, long index) throws IOException {
        List<F> last = new ArrayList<>();
        forEach(kind, index, file -> {
            last.clear();
            return last.add(file);
        });
        return last.stream().findAny();
    }

    /** Visits the files that tell what can be restored, with one listing and in any order. */
    public void forEachFile(Consumer<BackupFile> visitor) throws IOException {
        target.listInAnyOrder(prefix, path -> {
            String name = path.substring(prefix.length());
            KINDS_OF_CATALOG.forEach(kind -> kind.parse(name).ifPresent(visitor));
        });
    }

    /**
     * The newest file of changes, without a listing of all. If all have expired, the newest base stands for the start
     * of a run.
     */
    public Optional<BackupFile.Changes> newestChanges() throws IOException {
        Optional<BackupFile.Base> base = last(FileKind.BASES, 0);
        long baseIndex = base.map(each -> each.point().index()).orElse(0L);
        Optional<BackupFile.Changes> newest = last(FileKind.CHANGES, baseIndex);
        // A second listing confirms that nothing follows.
        Optional<BackupFile.Changes> later = last(
                FileKind.CHANGES, newest.map(each -> each.point().index() + 1).orElse(0L));
        if (later.isPresent()) {
            return later;
        }
        if (newest.isEmpty()) {
            newest = last(FileKind.MERGED, baseIndex);
        }
        return newest.or(() -> base.map(each -> BackupFile.Changes.startAt(each.point(), 0)));
    }

    /** The merged file that has the changes right after this index. */
    public Optional<BackupFile.Changes> mergedAfter(long index) throws IOException {
        List<BackupFile.Changes> next = new ArrayList<>();
        forEach(FileKind.MERGED, index + 1, file -> next.add(file) && file.fromIndex() > index && next.size() < 10);
        return next.stream().filter(file -> file.fromIndex() <= index).findFirst();
    }

    /** The ids of the data dirs that have this history, from two listings: any cluster may follow one that has none. */
    public Set<Long> writers() throws IOException {
        Set<String> names = new HashSet<>(target.firstNames(prefix + WRITERS, "", BackupTarget.PAGE_SIZE));
        names.addAll(target.firstNames(prefix + WRITERS, "", BackupTarget.PAGE_SIZE));
        return names.stream()
                .map(name -> name.substring(prefix.length()))
                .filter(WRITER.asMatchPredicate())
                .map(name -> Long.parseUnsignedLong(name.substring(WRITERS.length()), 16))
                .collect(Collectors.toSet());
    }

    public static String nameOfWriter(long id) {
        return WRITERS + Long.toHexString(id);
    }

    // ---- contents

    /** Writes a file that says all with its name. */
    public void writeEmpty(String name) throws IOException {
        target.put(prefix + name, Envelope.sealNote(prefix + name, ByteBuffer.allocate(0)));
    }

    /** Replaces the earlier notes, once the new one can be read. Retention keeps only a point that has a note. */
    public void noteVerification(BackupFile.Verification note) throws IOException {
        List<BackupFile.Verification> earlier = list(FileKind.VERIFICATIONS);
        writeEmpty(note.name());
        readBack(note);
        delete(earlier.stream()
                .map(BackupFile::name)
                .filter(name -> !name.equals(note.name()))
                .toList());
    }

    /** Fails unless a file that was just written is intact. */
    public void readBack(BackupFile file) throws IOException {
        try {
            CheckedRead.of(target, pathOf(file.name()));
        } catch (DamagedBackupException e) {
            throw new IOException("the target has confirmed a write, but " + e.getMessage(), e);
        }
    }

    public void writeHeartbeat(Heartbeat heartbeat) throws IOException {
        target.put(prefix + Heartbeat.NAME, Envelope.sealNote(prefix + Heartbeat.NAME, heartbeat.encode()));
    }

    /** Returns nothing if there is none or a damaged one. Earlier releases wrote none. */
    public Optional<Heartbeat> readHeartbeat() throws IOException {
        String path = prefix + Heartbeat.NAME;
        try {
            return Optional.of(Heartbeat.decode(path, Envelope.open(path, get(Heartbeat.NAME), BackupKey.NONE)));
        } catch (DamagedBackupException e) {
            return Optional.empty();
        }
    }

    public void writeHash(StateHash hash, long baseIndex, RandomGenerator random) throws IOException {
        write(new BackupFile.Hash(hash.point(), baseIndex).name(), hash.encode(), random);
    }

    public StateHash readHash(BackupFile.Hash file) throws IOException {
        return StateHash.decode(prefix + file.name(), file.point(), read(file.name()));
    }

    /** Returns the bytes of the file. */
    byte[] write(String name, ByteBuffer content, RandomGenerator random) throws IOException {
        byte[] bytes = Envelope.seal(prefix + name, content, key, random);
        target.put(prefix + name, bytes);
        return bytes;
    }

    /** @param files of one run, each of which begins at or before the end of those before it */
    public BackupFile.Changes writeMerged(List<SealedChanges> files) throws IOException {
        BackupFile.Changes last = files.getLast().file();
        BackupFile.Changes merged = new BackupFile.Changes(
                last.point(),
                files.stream().mapToLong(each -> each.file().sizeBytes()).sum(),
                files.stream().mapToLong(each -> each.file().fromIndex()).min().orElseThrow(),
                last.startIndex(),
                last.fingerprint(),
                true);
        String path = prefix + merged.name();
        target.put(
                path,
                Envelope.merge(path, files.stream().map(SealedChanges::bytes).toList()));
        return merged;
    }

    /**
     * A file of changes, or the files in a merged one, with a right checksum. It needs no key.
     *
     * @throws DamagedBackupException if the file is missing or damaged
     */
    public List<SealedChanges> readSealed(BackupFile.Changes file) throws IOException {
        String path = prefix + file.name();
        byte[] bytes = get(file.name());
        if (!file.isMerged()) {
            return List.of(new SealedChanges(file, bytes));
        }
        List<SealedChanges> files = new ArrayList<>();
        for (Map.Entry<String, byte[]> each : Envelope.split(path, bytes).entrySet()) {
            files.add(new SealedChanges(
                    Optional.of(each.getKey())
                            .filter(name -> name.startsWith(prefix))
                            .flatMap(name -> FileKind.CHANGES.parse(name.substring(prefix.length())))
                            .orElseThrow(() -> new DamagedBackupException(path, "contains a foreign file")),
                    each.getValue()));
        }
        return List.copyOf(files);
    }

    /** @throws DamagedBackupException if the file is missing or damaged */
    ByteBuffer read(String name) throws IOException {
        requireKey();
        return unseal(name, get(name));
    }

    ByteBuffer unseal(String name, byte[] bytes) throws IOException {
        requireKey();
        return Envelope.open(prefix + name, bytes, key);
    }

    private byte[] get(String name) throws IOException {
        return CheckedRead.of(target, prefix + name);
    }

    /** The folders of the parts of a base or of a file of changes, which it reads for that. */
    public List<PartFolder> partsOf(BackupFile file) throws IOException {
        List<PartFolder> folders = new ArrayList<>();
        if (file instanceof BackupFile.Changes changes) {
            for (SealedChanges each : readSealed(changes)) {
                addParts(unseal(each.file().name(), each.bytes()), folders);
            }
        } else {
            addParts(read(file.name()), folders);
        }
        return folders;
    }

    private static void addParts(ByteBuffer content, List<PartFolder> folders) {
        if (content.remaining() >= EffectWriter.HEADER_BYTES && content.getInt(2 * Long.BYTES) > 0) {
            folders.add(new PartFolder(content.getLong(), content.getLong()));
        }
    }

    // ---- deletions

    public void delete(List<String> names) throws IOException {
        if (!names.isEmpty()) {
            target.delete(names.stream().map(this::pathOf).toList());
        }
    }

    /** Visits the parts, finished or not, in the ascending order of their index, until the visitor returns false. */
    public void forEachPart(PartVisitor visitor) throws IOException {
        forEachName(PartFolder.PARENT, "", name -> {
            Optional<PartFolder> folder = PartFolder.ofPart(name);
            return folder.isEmpty() || visitor.visit(folder.get(), name);
        });
    }

    /** Receives the parts of a listing, and may delete files meanwhile. */
    public interface PartVisitor {
        boolean visit(PartFolder folder, String name) throws IOException;
    }

    /** The last step of deleting a timeline. */
    public void deleteNotes() throws IOException {
        List<String> names = new ArrayList<>(List.of(Heartbeat.NAME));
        writers().stream().sorted().map(TimelineFolder::nameOfWriter).forEach(names::add);
        list(FileKind.KEPT).forEach(note -> names.add(note.name()));
        delete(names);
        target.delete(List.of(timeline.fileName()));
    }
}
