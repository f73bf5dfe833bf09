package dev.binnacle.ci;

import java.util.List;
import java.util.Map;

/**
 * One row of the table.
 *
 * @param part the group of checks that one job of a workflow runs; empty for a preparation, which runs only if a chosen
 *     check needs it
 * @param commands shell code
 * @param needs the rows that must have passed before
 * @param covers modules and other paths; empty if any change can affect the check
 */
record Check(
        String name,
        String claim,
        String part,
        Map<Form, String> commands,
        List<String> needs,
        Company company,
        List<String> covers) {
    /** Whether other checks may run at the same time, and why not. */
    enum Company {
        ANY,
        /** A busy machine can change its verdict. */
        NONE_FOR_THE_CLOCK,
        /** It writes the files of the build, which others read. */
        NONE_FOR_THE_BUILD
    }

    Check {
        commands = Map.copyOf(commands);
        needs = List.copyOf(needs);
        covers = List.copyOf(covers);
    }

    boolean isPreparation() {
        return part.isEmpty();
    }

    boolean runsAlone() {
        return company != Company.ANY;
    }

    boolean runsIn(Form form) {
        return !isPreparation() && commands.containsKey(form);
    }

    String command(Form form) {
        String command = commands.get(form);
        if (command == null) {
            throw new IllegalArgumentException(name + " has no command for the form " + form.label());
        }
        return command;
    }
}
