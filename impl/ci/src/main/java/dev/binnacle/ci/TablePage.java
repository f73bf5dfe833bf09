package dev.binnacle.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The page that shows the table of checks to a reader. */
final class TablePage {
    static final String FILE = "impl/system-tests/README.md";

    private static final String MARKER =
            "<!-- The rest is generated from .ci/checks by: bash .ci/run --write-page -->\n";
    private static final Pattern SUITE = Pattern.compile("impl/system-tests/run ([a-z-]+)");

    private TablePage() {}

    /** The page of this checkout as it should be. */
    static String updated(Path root, CheckTable table) throws IOException {
        String page = Files.readString(root.resolve(FILE));
        if (!page.contains(MARKER)) {
            throw new IllegalArgumentException(FILE + " lacks the line " + MARKER.strip());
        }
        return page.substring(0, page.indexOf(MARKER)) + MARKER + """

                | check | part | runs | claim | suites | needs | alone for |
                |---|---|---|---|---|---|---|
                """
                + table.rows().stream().map(TablePage::rowOf).collect(Collectors.joining());
    }

    static List<String> suitesOf(Check check) {
        return check.commands().values().stream()
                .flatMap(command -> SUITE.matcher(command).results())
                .map(suite -> suite.group(1))
                .distinct()
                .sorted()
                .toList();
    }

    private static String rowOf(Check check) {
        List<String> cells = List.of(
                "`" + check.name() + "`",
                check.part(),
                occasionsOf(check),
                check.claim().replace('\n', ' '),
                suitesOf(check).stream().map(suite -> "`" + suite + "`").collect(Collectors.joining(", ")),
                String.join(", ", check.needs()),
                switch (check.company()) {
                    case ANY -> "";
                    case NONE_FOR_THE_CLOCK -> "the clock";
                    case NONE_FOR_THE_BUILD -> "the build";
                });
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String occasionsOf(Check check) {
        if (check.isPreparation()) {
            return "if needed";
        }
        if (check.runsIn(Form.GATE)) {
            return check.runsIn(Form.NIGHT) ? "gate, night" : "gate";
        }
        return "night";
    }
}
