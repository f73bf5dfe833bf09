package dev.binnacle.backup.ship;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import java.util.Optional;

/**
 * What the leader knows of the backup. It saves the other members their requests to the target.
 *
 * @param verifiedMs the time of the newest verified state
 */
record LeaderReport(String timeline, BackupFile.Changes head, BackupFile.Base base, long verifiedMs) {
    /** Words with spaces between them. A later release may add some. */
    byte[] encode() {
        return String.join(" ", timeline, head.name(), base.name(), Long.toString(verifiedMs))
                .getBytes(UTF_8);
    }

    /** Returns nothing for bytes that are no report, such as none. */
    static Optional<LeaderReport> decode(byte[] bytes) {
        String[] words = new String(bytes, UTF_8).split(" ", -1);
        if (words.length < 4 || !words[3].matches("-?[0-9]{1,18}")) {
            return Optional.empty();
        }
        return FileKind.CHANGES
                .parse(words[1])
                .flatMap(head -> FileKind.BASES
                        .parse(words[2])
                        .map(base -> new LeaderReport(words[0], head, base, Long.parseLong(words[3]))));
    }
}
