package dev.binnacle.datadir;

import dev.binnacle.replication.storage.ChecksummedText;
import dev.binnacle.replication.storage.Label;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says that etcd's files continue a data dir of Binnacle, with all its entries. If Binnacle takes these files over
 * again, it keeps the id, so that members that have not returned still know this one.
 *
 * @param label of the data dir that has returned
 * @param term of the member at that time. Entries of later terms come from a leader that ran etcd
 */
public record ReturnNote(Label label, long memberId, long term) {
    private static final String FORMAT =
            "etcd continues a binnacle data dir, version 1\nid %x\nhistory %x\nmember %x\nterm %x\n";
    private static final Pattern TEXT = Pattern.compile(FORMAT.replace("%x", "([0-9a-f]{1,16})"));

    public byte[] encode() {
        return ChecksummedText.encode(
                String.format(Locale.ROOT, FORMAT, label.dataDirId(), label.restoreId(), memberId, term));
    }

    /** Returns nothing if the bytes are damaged. */
    public static Optional<ReturnNote> decode(byte[] bytes) {
        return ChecksummedText.decode(bytes)
                .map(TEXT::matcher)
                .filter(Matcher::matches)
                .map(text -> new ReturnNote(new Label(hex(text, 1), hex(text, 2)), hex(text, 3), hex(text, 4)));
    }

    private static long hex(Matcher text, int group) {
        return Long.parseUnsignedLong(text.group(group), 16);
    }
}
