package dev.binnacle.backup.format;

import dev.binnacle.backup.location.BackupTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * One history without a fork. A cluster that was restored, or forced to continue, begins another.
 *
 * @param name of its folder: a number that is one above those of the earlier timelines, and a random part
 * @param clusterId 0 if the description of the timeline is lost; its other values then come from its first base
 * @param isOfEtcd whether it is made of the snapshots and watch events of etcd
 * @param keyId of the key of its files
 */
public record Timeline(String name, long clusterId, boolean isOfEtcd, long createdAtMs, long keyId) {
    private static final String FOLDER = "timelines/";
    private static final Pattern NAME = Pattern.compile("[0-9]{6}-[0-9a-f]{8}");
    private static final int SIZE_BYTES = 3 * Long.BYTES + 1;

    public static String nameAfter(List<String> earlier, RandomGenerator random) {
        int number = earlier.isEmpty() ? 1 : numberOf(earlier.getLast()) + 1;
        return String.format(Locale.ROOT, "%06d-%08x", number, random.nextInt());
    }

    public static int numberOf(String name) {
        return Integer.parseInt(name.substring(0, name.indexOf('-')));
    }

    public boolean isDescribed() {
        return clusterId != 0;
    }

    public int number() {
        return numberOf(name);
    }

    /** The names of the timelines that have a description, the oldest first. */
    public static List<String> describedNames(BackupTarget target) throws IOException {
        return target.firstNames(FOLDER, "", BackupTarget.PAGE_SIZE).stream()
                .map(file -> file.substring(FOLDER.length()))
                .filter(NAME.asMatchPredicate())
                .toList();
    }

    /** The names of the timelines that have any file in their folder, the oldest first. */
    public static List<String> folderNames(BackupTarget target) throws IOException {
        Set<String> names = new TreeSet<>(target.topFolders("0"));
        names.addAll(target.topFolders("0")); // one incomplete listing must not hide the newest timeline
        return names.stream().filter(Timeline::isName).toList();
    }

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** The file with this description. It is never encrypted. */
    public String fileName() {
        return FOLDER + name;
    }

    /** @throws MissingFileException if it has no description */
    static Timeline read(BackupTarget target, String name) throws IOException {
        ByteBuffer bytes = Envelope.open(FOLDER + name, CheckedRead.of(target, FOLDER + name), BackupKey.NONE);
        if (bytes.remaining() != SIZE_BYTES) {
            throw new DamagedBackupException(FOLDER + name, "describes no timeline");
        }
        return new Timeline(name, bytes.getLong(), bytes.get() != 0, bytes.getLong(), bytes.getLong());
    }

    public void write(BackupTarget target) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE_BYTES)
                .putLong(clusterId)
                .put((byte) (isOfEtcd ? 1 : 0))
                .putLong(createdAtMs)
                .putLong(keyId);
        target.put(fileName(), Envelope.sealNote(fileName(), bytes.flip()));
    }
}
