package dev.binnacle.reports.run;

import dev.binnacle.reports.json.MayBeAbsent;
import java.util.List;

/**
 * A cluster of a run.
 *
 * @param command the command that started a member; may be empty
 */
public record TestedSystem(
        String name,
        String version,
        List<String> members,
        @MayBeAbsent String command) {
    public TestedSystem {
        members = List.copyOf(members);
        UniqueNames.requireUnique("member", members);
    }

    /** The name, and the version if it is known. */
    public String title() {
        return (name + " " + version).strip();
    }
}
