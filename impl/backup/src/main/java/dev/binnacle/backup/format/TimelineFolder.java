package dev.binnacle.backup.format;

import dev.binnacle.backup.location.BackupTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The files of one timeline in a target. Thread-safe. */
public final class TimelineFolder {
    static final String PARTS = "parts/";
    private static final String WRITERS = "writers/";
    private static final Pattern PART = Pattern.compile(PARTS + "([0-9]{19})_[0-9a-f]{1,16}/[0-9]+");
    private static final Pattern WRITER = Pattern.compile(WRITERS + "[0-9a-f]{1,16}");

    private final BackupTarget target;
    private final Timeline timeline;
    private final BackupKey key;
    private final String prefix;

    /** Listings need no key, and a timeline that is not encrypted ignores it. */
    public TimelineFolder(BackupTarget target, Timeline timeline, BackupKey key) {
        this.target = target;
        this.timeline = timeline;
        this.key = timeline.keyId() == 0 ? BackupKey.NONE : key;
        this.prefix = timeline.name() + "/";
    }

    public Timeline timeline() {
        return timeline;
    }

    public BackupKey key() {
        return key;
    }

    /** The name within the target. */
    public String pathOf(String name) {
        return prefix + name;
    }

    public <F extends BackupFile> List<F> list(FileKind<F> kind) throws IOException {
        return listFrom(kind, 0);
    }

    /** The files whose point has at least this index, in ascending order. */
    public <F extends BackupFile> List<F> listFrom(FileKind<F> kind, long index) throws IOException {
        return names(kind.folder(), index == 0 ? "" : prefix + kind.prefix(index)).stream()
                .flatMap(name -> kind.parse(name).stream())
                .toList();
    }

    private List<String> names(String folder, String startAfter) throws IOException {
        return target.list(prefix + folder, startAfter).stream()
                .map(name -> name.substring(prefix.length()))
                .toList();
    }

    /** The changes from about the newest base on, without a listing of all. Empty only if there are none at all. */
    public List<BackupFile.Changes> newestChanges() throws IOException {
        List<BackupFile.Base> bases = list(FileKind.BASES);
        for (int i = bases.size() - 1; i >= 0; i--) {
            List<BackupFile.Changes> changes =
                    listFrom(FileKind.CHANGES, bases.get(i).point().index());
            if (!changes.isEmpty()) {
                return changes;
            }
        }
        return list(FileKind.CHANGES);
    }

    /** The parts of the files whose index was below this when they were begun, finished or not. */
    public List<String> partsBefore(long index) throws IOException {
        return names(PARTS, "").stream()
                .filter(name -> PART.matcher(name).matches() && name.compareTo(PARTS + FileKind.digits(index)) < 0)
                .toList();
    }

    /** The ids of the data dirs that have this history. */
    public Set<Long> writers() throws IOException {
        return names(WRITERS, "").stream()
                .filter(WRITER.asMatchPredicate())
                .map(name -> Long.parseUnsignedLong(name.substring(WRITERS.length()), 16))
                .collect(Collectors.toSet());
    }

    public static String nameOfWriter(long id) {
        return WRITERS + Long.toHexString(id);
    }

    /** Writes a file that says all with its name. */
    public void writeEmpty(String name, RandomGenerator random) throws IOException {
        target.put(prefix + name, Envelope.seal(prefix + name, ByteBuffer.allocate(0), BackupKey.NONE, random));
    }

    public void writeHash(StateHash hash, long baseIndex, RandomGenerator random) throws IOException {
        write(new BackupFile.Hash(hash.point(), baseIndex).name(), hash.encode(), random);
    }

    public StateHash readHash(BackupFile.Hash file) throws IOException {
        return StateHash.decode(prefix + file.name(), file.point(), read(file.name()));
    }

    void write(String name, ByteBuffer content, RandomGenerator random) throws IOException {
        target.put(prefix + name, Envelope.seal(prefix + name, content, key, random));
    }

    /** @throws DamagedBackupException if the file is missing or damaged */
    ByteBuffer read(String name) throws IOException {
        requireKey();
        try {
            return Envelope.open(prefix + name, target.get(prefix + name), key);
        } catch (NoSuchFileException e) {
            throw new DamagedBackupException(prefix + name, "is missing");
        }
    }

    public boolean hasKey() {
        return key.id() == timeline.keyId();
    }

    public void requireKey() throws IOException {
        if (!hasKey()) {
            throw new IOException("timeline " + timeline.number() + " of " + target.url() + " is encrypted"
                    + (key.encrypts() ? " with another key" : "") + "; give its key with --backup-key-file");
        }
    }

    public void delete(List<String> names) throws IOException {
        if (!names.isEmpty()) {
            target.delete(names.stream().map(this::pathOf).toList());
        }
    }

    /** The last step of deleting a timeline. */
    public void deleteTimeline() throws IOException {
        delete(writers().stream().sorted().map(TimelineFolder::nameOfWriter).toList());
        target.delete(List.of(timeline.fileName()));
    }
}
