package dev.binnacle.replication.storage;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file in the directory of the log, and in that of the database, that names the data dir to which they belong.
 *
 * @param dataDirId as {@link DataDirRecord#id}
 * @param restoreId as {@link DataDirRecord#restoreId}, for the day when that record is lost
 */
public record Label(long dataDirId, long restoreId) {
    /** Stands for the missing label of files that an earlier release or the move from etcd has created. */
    public static final Label NONE = new Label(0, 0);

    private static final Pattern TEXT =
            Pattern.compile("part of the binnacle data dir ([0-9a-f]{1,16})\nhistory ([0-9a-f]{1,16})\n");

    /**
     * A restore writes a label without a restore id, and the first start adds it. The contents of the database cannot
     * show that start, because they may stay as the restore has left them until the next flush.
     */
    boolean showsEarlierStart() {
        return restoreId != 0;
    }

    public byte[] encode() {
        return ChecksummedText.encode("part of the binnacle data dir " + Long.toHexString(dataDirId) + "\nhistory "
                + Long.toHexString(restoreId) + "\n");
    }

    /** Whether the checksum is right, but the text is not one that this release writes. */
    public static boolean isOfLaterRelease(byte[] bytes) {
        return ChecksummedText.decode(bytes).isPresent() && decode(bytes).isEmpty();
    }

    /** Returns nothing if the bytes are damaged, or of a later release. */
    public static Optional<Label> decode(byte[] bytes) {
        return ChecksummedText.decode(bytes)
                .map(TEXT::matcher)
                .filter(Matcher::matches)
                .map(text -> new Label(DataDirRecord.hex(text.group(1)), DataDirRecord.hex(text.group(2))));
    }
}
