package dev.binnacle.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** All checks. A row stands below the rows that it needs, so needs form no cycle. */
record CheckTable(List<Check> rows) {
    CheckTable {
        rows = List.copyOf(rows);
        Set<String> above = new HashSet<>();
        for (Check row : rows) {
            if (!above.containsAll(row.needs())) {
                throw new IllegalArgumentException(
                        row.name() + " needs " + row.needs() + ", which are not all above it in the table of checks");
            }
            if (!above.add(row.name())) {
                throw new IllegalArgumentException("the table of checks has " + row.name() + " twice");
            }
        }
    }

    static CheckTable read(Path root) throws IOException {
        return new CheckTable(CheckParser.parse(Files.readString(root.resolve(".ci/checks"))));
    }

    List<Check> checksOf(Form form) {
        return rows.stream().filter(row -> row.runsIn(form)).toList();
    }

    List<String> partsOf(Form form) {
        return checksOf(form).stream().map(Check::part).distinct().toList();
    }

    /** The check or preparation of this name, or all checks of the part of this name. */
    List<Check> named(String name, Form form) {
        List<Check> found = rows.stream()
                .filter(row -> row.commands().containsKey(form))
                .filter(row -> row.name().equals(name)
                        || (row.runsIn(form) && row.part().equals(name)))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException(
                    "there is no check or part '" + name + "'; " + form.command() + " --help lists them");
        }
        return found;
    }

    /** The chosen checks and all that they need, in the order of the table. */
    List<Check> withNeeds(List<Check> chosen) {
        Set<String> names = new HashSet<>(chosen.stream().map(Check::name).toList());
        for (Check row : rows.reversed()) {
            if (names.contains(row.name())) {
                names.addAll(row.needs());
            }
        }
        return rows.stream().filter(row -> names.contains(row.name())).toList();
    }
}
