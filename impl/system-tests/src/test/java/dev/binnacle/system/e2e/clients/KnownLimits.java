package dev.binnacle.system.e2e.clients;

import java.util.List;
import java.util.regex.Pattern;

/** The table of the manual that says where a client falls short. The suite accepts nothing that it does not name. */
record KnownLimits(List<Row> rows) {
    static final String PAGE = "docs/clients/libraries.md";

    /** @param subject call, watch, lease or traffic */
    record Row(List<String> clients, String subject, String outcome, List<String> cases) {}

    static KnownLimits parse(String page) {
        return new KnownLimits(Pattern.compile("(?m)^\\| (`[^|]*) \\| (\\w+): ([a-z ]+) \\| ([^|]*) \\|")
                .matcher(page)
                .results()
                .map(row -> new Row(namesIn(row.group(1)), row.group(2), row.group(3), namesIn(row.group(4))))
                .toList());
    }

    private static List<String> namesIn(String cell) {
        return Pattern.compile("`([^`]+)`")
                .matcher(cell)
                .results()
                .map(name -> name.group(1))
                .toList();
    }

    /** A name without a release stands for all releases. */
    boolean names(String client, String caseName, String subject, Outcome outcome) {
        return rows.stream()
                .anyMatch(row -> row.clients.stream().anyMatch(client::startsWith)
                        && row.cases.contains(caseName)
                        && row.subject.equals(subject)
                        && row.outcome.equals(outcome.label()));
    }
}
