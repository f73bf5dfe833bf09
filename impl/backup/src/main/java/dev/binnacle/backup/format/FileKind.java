package dev.binnacle.backup.format;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The folder of one kind of file, and the numbers in its names. Names are ordered by their index. A doubted time has a
 * minus sign.
 */
public final class FileKind<F extends BackupFile> {
    public static final FileKind<BackupFile.Base> BASES =
            new FileKind<>("bases/", false, 2, (point, more) -> new BackupFile.Base(point, more[0], more[1]));
    public static final FileKind<BackupFile.Changes> CHANGES = changes("changes/", false);
    public static final FileKind<BackupFile.Changes> MERGED = changes("merged/", true);
    public static final FileKind<BackupFile.KeptFrom> KEPT =
            new FileKind<>("kept/", false, 0, (point, more) -> new BackupFile.KeptFrom(point));
    public static final FileKind<BackupFile.Hash> HASHES =
            new FileKind<>("hashes/", true, 1, (point, more) -> new BackupFile.Hash(point, more[0]));
    public static final FileKind<BackupFile.Verification> VERIFICATIONS =
            new FileKind<>("verified/", false, 1, (point, more) -> new BackupFile.Verification(point, more[0]));

    static final int INDEX_DIGITS = 19;
    private static final int POINT_NUMBERS = 3;

    private final String folder;
    private final boolean hasSubfolders;
    private final int numberCount;
    private final BiFunction<Point, long[], F> constructor;

    /** @param hasSubfolders whether two levels of folders keep each directory to about a thousand entries */
    private FileKind(String folder, boolean hasSubfolders, int numberCount, BiFunction<Point, long[], F> constructor) {
        this.folder = folder;
        this.hasSubfolders = hasSubfolders;
        this.numberCount = numberCount;
        this.constructor = constructor;
    }

    private static FileKind<BackupFile.Changes> changes(String folder, boolean isMerged) {
        return new FileKind<>(
                folder,
                !isMerged,
                4,
                (point, more) -> new BackupFile.Changes(point, more[0], more[1], more[2], more[3], isMerged));
    }

    public String folder() {
        return folder;
    }

    static String digits(long index) {
        String digits = Long.toString(index);
        return "0".repeat(INDEX_DIGITS - digits.length()) + digits;
    }

    /** The start of all names with this index. */
    public String prefix(long index) {
        String digits = digits(index);
        String subfolders = digits.substring(0, INDEX_DIGITS - 6) + "/"
                + digits.substring(INDEX_DIGITS - 6, INDEX_DIGITS - 3) + "/";
        return folder + (hasSubfolders ? subfolders : "") + digits;
    }

    String name(Point point, long... more) {
        StringBuilder name = new StringBuilder(prefix(point.index()));
        name.append('_').append(point.revision()).append('_');
        name.append(
                point.timing() == Point.Timing.DOUBTED ? -Math.max(1, point.timeMs()) : Math.max(0, point.timeMs()));
        for (long number : more) {
            name.append('_').append(number);
        }
        return name.toString();
    }

    /** Returns nothing for a name that no backup has. */
    public Optional<F> parse(String name) {
        if (!name.startsWith(folder)) {
            return Optional.empty();
        }
        String[] words = name.substring(name.lastIndexOf('/') + 1).split("_", -1);
        if (words.length != POINT_NUMBERS + numberCount) {
            return Optional.empty();
        }
        long[] numbers;
        try {
            numbers = Arrays.stream(words).mapToLong(Long::parseLong).toArray();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
        Point point = new Point(
                numbers[0],
                numbers[1],
                Math.abs(numbers[2]),
                numbers[2] < 0 ? Point.Timing.DOUBTED : Point.Timing.EXACT);
        return Optional.of(constructor.apply(point, Arrays.copyOfRange(numbers, POINT_NUMBERS, numbers.length)))
                .filter(file -> point.index() >= 0 && file.name().equals(name));
    }
}
