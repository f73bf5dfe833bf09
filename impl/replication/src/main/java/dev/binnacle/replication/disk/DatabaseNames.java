package dev.binnacle.replication.disk;

import dev.binnacle.replication.config.MemberPaths;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The names of the entries that a database creates in its directory. Healing leaves all other entries alone, because an
 * operator may keep files there.
 *
 * @param complete entries which show that a database was completely created
 * @param other its remaining entries, such as temporary ones
 */
public record DatabaseNames(Pattern complete, Pattern other) {
    boolean isComplete(Path entry) {
        return complete.matcher(String.valueOf(entry.getFileName())).matches();
    }

    boolean isOwn(Path entry) {
        return isComplete(entry)
                || MemberPaths.isLockOrLabel(entry)
                || other.matcher(String.valueOf(entry.getFileName())).matches();
    }
}
