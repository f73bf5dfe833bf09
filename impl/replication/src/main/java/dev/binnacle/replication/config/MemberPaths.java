package dev.binnacle.replication.config;

import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The places of the files that replication manages.
 *
 * <pre>
 * ROOT/member/kv         the database
 * ROOT/member/wal        the log, unless it has another place
 * ROOT/member/data-dir   the id of this data dir, and those of the other members
 * ROOT/member/lineage    the terms and leaders of the compacted entries
 * .../data-dir-id        in kv and beside the log: the id of the data dir to which they belong
 * ROOT/member/set-aside  after a loss of data: the former database; its log is in set-aside of the log
 * </pre>
 */
public record MemberPaths(Path root, Path wal) {
    private static final String MEMBER = "member";
    private static final String LOCK_OR_LABEL = "LOCK|data-dir-id(\\.unfinished)?";
    private static final Pattern LOG_FILE = Pattern.compile(LOCK_OR_LABEL
            + "|identity(\\.new)?|confirmed(-[0-9]+){3}|0-confirmed(-[0-9]+){3}-then(-[0-9]+){2}"
            + "|spare-[0-9]+|metadata\\.cq4t|[0-9]{10}\\.wal"
            + "|[0-9]{8}-[0-9]{6}W((\\.(cq4|precreated|sealed))+|.*\\.discard)");

    /** With the log at its default place. */
    public static MemberPaths at(Path root) {
        return new MemberPaths(root, root.resolve(MEMBER).resolve("wal"));
    }

    public Path member() {
        return root.resolve(MEMBER);
    }

    public Path database() {
        return member().resolve("kv");
    }

    /** The log of a member that has taken over the data dir of another program, whose log stays in {@link #wal}. */
    public Path walAfterMove() {
        return wal.resolve("binnacle");
    }

    /** The directory that has the member's log. */
    public Path log() throws IOException {
        return DurableFiles.exists(walAfterMove()) ? walAfterMove() : wal;
    }

    /** Which data dir this is, and with which data dirs the other members are known. */
    public Path record() {
        return member().resolve("data-dir");
    }

    public Path lineage() {
        return member().resolve("lineage");
    }

    /** The file that says to which data dir the log or the database in {@code directory} belongs. */
    public static Path label(Path directory) {
        return directory.resolve("data-dir-id");
    }

    /** Where a member keeps the files of {@code directory} that it no longer trusts. */
    public static Path setAsideByHealing(Path directory) {
        return directory.resolve("set-aside");
    }

    /** Whether a member has created this entry of the directory of its log. The operator may keep other files there. */
    public static boolean isOfLog(Path entry) {
        return LOG_FILE.matcher(String.valueOf(entry.getFileName())).matches();
    }

    /** Whether this entry of the directory of the log or the database is its lock or its label. */
    public static boolean isLockOrLabel(Path entry) {
        return String.valueOf(entry.getFileName()).matches(LOCK_OR_LABEL);
    }
}
