package dev.binnacle.backup.format;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The folder with the parts of one base or file of changes.
 *
 * @param index that of the base, or at least that of the file of changes
 * @param id random, so that two members can write the same file
 */
public record PartFolder(long index, long id) {
    static final String PARENT = "parts/";

    private static final Pattern PART = Pattern.compile(PARENT + "([0-8][0-9]{18})_([0-9a-f]{1,16})/[0-9]+");

    /** Within the folder of the timeline. */
    String name() {
        return PARENT + FileKind.digits(index) + "_" + Long.toHexString(id) + "/";
    }

    String nameOf(int partNumber) {
        return name() + partNumber;
    }

    /** Returns nothing for a name that no part has. */
    static Optional<PartFolder> ofPart(String name) {
        Matcher part = PART.matcher(name);
        return part.matches()
                ? Optional.of(new PartFolder(Long.parseLong(part.group(1)), Long.parseUnsignedLong(part.group(2), 16)))
                : Optional.empty();
    }
}
