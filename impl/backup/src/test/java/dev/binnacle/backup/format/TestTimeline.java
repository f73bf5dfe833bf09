package dev.binnacle.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Writes the files of a timeline one by one. Its store has one key, which each revision after the first replaces. */
public final class TestTimeline {
    /** 2027-01-15T08:00:00Z, a Friday. */
    public static final long START_MS = 1_800_000_000_000L;

    public static final BackupKey KEY = BackupKey.of("k".repeat(32).getBytes(UTF_8));
    public static final BackupKey OTHER_KEY = BackupKey.of("o".repeat(32).getBytes(UTF_8));

    private final TimelineFolder folder;
    private final Random random = new Random(1);
    private Point head = pointAt(1);
    private long startIndex = 1;
    private int partBytes = Integer.MAX_VALUE;

    /** What a file contains. */
    public interface Content {
        void writeTo(EffectVisitor file) throws IOException;
    }

    /** Writes the description. */
    public TestTimeline(BackupTarget target, Timeline timeline, BackupKey key) throws IOException {
        timeline.write(target);
        folder = new TimelineFolder(target, timeline, key);
    }

    /** One of the cluster 7. */
    public static TestTimeline create(BackupTarget target, int number, long createdAtMs, BackupKey key)
            throws IOException {
        return new TestTimeline(
                target, new Timeline("00000" + number + "-0000000a", 7, false, createdAtMs, key.id()), key);
    }

    public static TestTimeline create(BackupTarget target, int number) throws IOException {
        return create(target, number, START_MS, BackupKey.NONE);
    }

    /** It has 47 bytes in a file. */
    public static MvccKeyValue recordOf(long revision) {
        return new MvccKeyValue(new byte[] {'k'}, 2, revision, revision - 1, new byte[] {'v'}, 0);
    }

    /** Grants the lease whose id is the index. */
    public static TableChange leaseAt(long index, long revision) {
        return new TableChange(
                index,
                revision,
                Table.LEASE,
                EtcdRecordCodec.leaseKey(index),
                EtcdRecordCodec.encodeLease(index, 9, 0));
    }

    /** The index is also the revision, and the number of seconds since the start. */
    public static Point pointAt(long index) {
        return pointAt(index, 1000 * index);
    }

    public static Point pointAt(long index, long sinceStartMs) {
        return new Point(index, index, START_MS + sinceStartMs);
    }

    public TimelineFolder folder() {
        return folder;
    }

    public String name() {
        return folder.timeline().name();
    }

    public String pathOf(BackupFile file) {
        return folder.pathOf(file.name());
    }

    /** From now on, each effect but the last of a file is a part. */
    public void splitFiles() {
        partBytes = 1;
    }

    public TestTimeline writtenBy(long... writerIds) throws IOException {
        for (long id : writerIds) {
            folder.writeEmpty(TimelineFolder.nameOfWriter(id));
        }
        return this;
    }

    /** Begins a run with a base, and adds a file for each further point. */
    public TestTimeline run(Point first, Point... later) throws IOException {
        start(first);
        base(first);
        for (Point point : later) {
            add(point);
        }
        return this;
    }

    /** Begins a run without a base. */
    public BackupFile.Changes start(Point point) throws IOException {
        startIndex = point.index();
        head = point;
        return add(point, file -> {});
    }

    public BackupFile.Base base(Point point) throws IOException {
        EffectWriter writer = new EffectWriter(folder, point.index(), partBytes, new EffectCodec(), random);
        for (long revision = 2; revision <= point.revision(); revision++) {
            writer.onRecord(0, recordOf(revision));
        }
        BackupFile.Base base = new BackupFile.Base(point, writer.sizeBytes(), 0);
        writer.finish(base);
        return base;
    }

    /** Lets the next file begin after this point. */
    public TestTimeline after(Point point) {
        head = point;
        return this;
    }

    /** Adds one file with these points, and the records of their revisions. */
    public BackupFile.Changes add(Point... points) throws IOException {
        return add(points[points.length - 1], file -> {
            long revision = head.revision();
            for (Point point : points) {
                while (revision < point.revision()) {
                    file.onRecord(0, recordOf(++revision));
                }
                file.onPoint(point);
            }
        });
    }

    public BackupFile.Changes add(Point end, Content content) throws IOException {
        EffectWriter writer = new EffectWriter(folder, end.index(), partBytes, new EffectCodec(), random);
        content.writeTo(writer);
        BackupFile.Changes file = new BackupFile.Changes(end, writer.sizeBytes(), head.index(), startIndex, 0, false);
        writer.finish(file);
        head = end;
        return file;
    }

    /** Adds a file for each index after the last file. */
    public List<BackupFile.Changes> addThrough(long lastIndex) throws IOException {
        List<BackupFile.Changes> files = new ArrayList<>();
        while (head.index() < lastIndex) {
            files.add(add(pointAt(head.index() + 1)));
        }
        return files;
    }

    public BackupFile.Changes merge(List<BackupFile.Changes> files) throws IOException {
        List<SealedChanges> sealed = new ArrayList<>();
        for (BackupFile.Changes file : files) {
            sealed.addAll(folder.readSealed(file));
        }
        BackupFile.Changes merged = folder.writeMerged(sealed);
        folder.delete(files.stream().map(BackupFile::name).toList());
        return merged;
    }

    /** Writes a file that has a name, but not the content of its kind. */
    public <F extends BackupFile> F note(F file) throws IOException {
        folder.writeEmpty(file.name());
        return file;
    }

    public void lose(BackupFile file) throws IOException {
        folder.delete(List.of(file.name()));
    }

    public List<Long> indexesOf(FileKind<?> kind) throws IOException {
        return folder.list(kind).stream().map(file -> file.point().index()).toList();
    }

    /** The index of each folder of parts. */
    public List<Long> partIndexes() throws IOException {
        List<PartFolder> folders = new ArrayList<>();
        folder.forEachPart((parts, name) -> folders.add(parts));
        return folders.stream().distinct().map(PartFolder::index).toList();
    }
}
