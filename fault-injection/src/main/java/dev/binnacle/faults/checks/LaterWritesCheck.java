package dev.binnacle.faults.checks;

import dev.binnacle.reports.run.ValidatorResult;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Judges what one client sees after disks have gone back in time. Earlier writes may be lost. But each later write
 * has a higher revision than the one before, each later read has it, and reads of one revision have the same keys.
 */
public final class LaterWritesCheck {
    public static final String NAME = "disks-go-back";

    private final Map<String, Long> acknowledged = new TreeMap<>();
    private final Map<Long, Map<String, Long>> contents = new HashMap<>();
    private final Set<String> violations = new LinkedHashSet<>();
    private long lastRevision;
    private int judgedCount;

    /** Each key is written only once. */
    public void onWrite(String member, String key, long revision) {
        if (revision <= lastRevision) {
            violations.add(member + " confirmed a write with revision " + revision + " after one with revision "
                    + lastRevision + ".");
        }
        lastRevision = revision;
        acknowledged.put(key, revision);
    }

    /** @param found the revision of each key, from a linearizable read of all keys that this client has written */
    public void onRead(String member, long revision, Map<String, Long> found) {
        judgedCount = acknowledged.size();
        acknowledged.forEach((key, written) -> {
            if (!written.equals(found.get(key))) {
                violations.add(member + " lacks " + key + ", which was confirmed with revision " + written
                        + " after the disks had gone back.");
            }
        });
        if (!contents.computeIfAbsent(revision, first -> Map.copyOf(found)).equals(found)) {
            violations.add(member + " has other keys at revision " + revision + " than an earlier read has shown.");
        }
    }

    public ValidatorResult result() {
        return ValidatorResult.ofViolations(
                NAME,
                "No write was lost that was confirmed after the disks had gone back.",
                judgedCount,
                List.copyOf(violations));
    }
}
