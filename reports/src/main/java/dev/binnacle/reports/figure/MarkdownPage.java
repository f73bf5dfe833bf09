package dev.binnacle.reports.figure;

import dev.binnacle.reports.figure.Figure.MissingRunsException;
import dev.binnacle.reports.json.MalformedFileException;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page of text with figures that are computed from runs. A figure stands between a comment that begins with
 * {@code figure:} and says what to compute, and the comment {@code end of figure}. All other text stays as it is.
 */
public final class MarkdownPage {
    private static final Pattern START = Pattern.compile("<!-- figure:(.*?)-->\n", Pattern.DOTALL);
    private static final String END = "<!-- end of figure -->";
    private static final Pattern PICTURE = Pattern.compile("([\\w-]+/)*[\\w-]+\\.svg");

    /**
     * What became of one figure.
     *
     * @param verdict INVALID if the runs contradict what the figure must show; UNKNOWN if runs are missing, in which
     *     case the figure stays as it was
     */
    public record Update(RunVerdict verdict, String figure, List<String> reasons) {}

    private final Path page;
    private final List<RunDirectory> runs;
    private final Map<String, String> pictures = new LinkedHashMap<>();
    private final List<Update> updates = new ArrayList<>();

    private MarkdownPage(Path page, List<RunDirectory> runs) {
        this.page = page;
        this.runs = runs;
    }

    /**
     * Rewrites the figures of a page and their pictures.
     *
     * @throws MalformedFileException if the page has no figure or a malformed one; nothing is written then
     */
    public static List<Update> update(Path page, List<RunDirectory> runs) throws IOException, MalformedFileException {
        MarkdownPage updated = new MarkdownPage(page, runs);
        String text = updated.withNewFigures(Files.readString(page).replace("\r\n", "\n"));
        if (updated.updates.isEmpty()) {
            throw new MalformedFileException(page, 0, "has no comment that begins with '<!-- figure:'");
        }
        for (Map.Entry<String, String> picture : updated.pictures.entrySet()) {
            Path file = page.toAbsolutePath().resolveSibling(picture.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, picture.getValue());
        }
        Files.writeString(page, text);
        return updated.updates;
    }

    private String withNewFigures(String text) throws IOException, MalformedFileException {
        StringBuilder result = new StringBuilder();
        Matcher start = START.matcher(text);
        int position = 0;
        while (start.find(position)) {
            int line = (int) text.substring(0, start.start())
                            .chars()
                            .filter(c -> c == '\n')
                            .count()
                    + 1;
            int end = text.indexOf(END, start.end());
            if (end < 0 || START.matcher(text).region(start.end(), end).find()) {
                throw new MalformedFileException(page, line, "the figure does not end with " + END);
            }
            List<String> definition =
                    start.group(1).strip().lines().map(String::strip).toList();
            try {
                result.append(text, position, start.end())
                        .append(content(definition, text.substring(start.end(), end)));
            } catch (IllegalArgumentException e) {
                throw new MalformedFileException(page, line, String.valueOf(e.getMessage()));
            }
            position = end;
        }
        return result.append(text, position, text.length()).toString();
    }

    private String content(List<String> definition, String oldContent) throws IOException, MalformedFileException {
        String title = definition.isEmpty() ? "" : definition.get(0);
        try {
            Figure figure = compute(
                    List.of(title.split("\\s+", -1)),
                    definition.stream().skip(1).toList());
            pictures.putAll(figure.pictures());
            updates.add(new Update(figure.verdict(), title, figure.problems()));
            return "\n" + figure.markdown() + "\n";
        } catch (MissingRunsException e) {
            updates.add(new Update(RunVerdict.UNKNOWN, title, List.of("not updated: " + e.getMessage())));
            return oldContent;
        }
    }

    private Figure compute(List<String> words, List<String> lines)
            throws IOException, MalformedFileException, MissingRunsException {
        CampaignRuns campaigns = new CampaignRuns(runs);
        return switch (words.get(0) + "/" + (words.size() - 1)) {
            case "etcd-bugs/1" ->
                new EtcdBugTable(campaigns, Path.of(words.get(1)))
                        .figure(EtcdBug.readAll(page.resolveSibling(words.get(1))));
            case "timeline/2" -> TimelineFigure.of(campaigns, words.get(1), picture(words.get(2)));
            case "neighbours/0" -> NeighbourTable.of(campaigns);
            case "bench/0" -> BenchFigure.of(runs, null, lines);
            case "bench/1" -> BenchFigure.of(runs, picture(words.get(1)), lines);
            case "calls/0" -> CallTable.of(runs);
            case "raft-libraries/2" -> libraries(LibraryResults.read(page.resolveSibling(words.get(1))), words.get(2));
            case "campaign-machine/0" -> machines(campaigns.all(), "campaign");
            case "bench-machine/0" ->
                machines(runs.stream().filter(run -> run.run().isBench()).toList(), "bench");
            default ->
                throw new IllegalArgumentException("'" + String.join(" ", words) + "' is not a figure; expected"
                        + " etcd-bugs LIST, timeline SCENARIO PICTURE, neighbours, bench [PICTURE], calls,"
                        + " raft-libraries FILE PART, campaign-machine or bench-machine");
        };
    }

    private static Figure libraries(LibraryResults results, String part) {
        return part.endsWith(".svg") ? LibraryPicture.of(results, picture(part)) : LibraryTables.of(results, part);
    }

    private static String picture(String path) {
        if (!PICTURE.matcher(path).matches()) {
            throw new IllegalArgumentException("'" + path + "' is not an SVG file in or below the folder of the page");
        }
        return path;
    }

    /** Lists every value that the runs have recorded for a property of their environment. */
    private static Figure machines(List<RunDirectory> selected, String kind) throws MissingRunsException {
        if (selected.isEmpty()) {
            throw new MissingRunsException("no " + kind);
        }
        Map<String, Set<String>> values = new TreeMap<>();
        for (RunDirectory run : selected) {
            Map<String, String> properties =
                    new LinkedHashMap<>(run.run().environment().properties());
            properties.put("date", run.run().timing().started().toString().split("T", 2)[0]);
            properties.put("backend", run.run().environment().backend());
            run.run().environment().systems().forEach(system -> properties.put(system.name(), system.version()));
            properties.forEach((name, value) ->
                    values.computeIfAbsent(name, each -> new TreeSet<>()).add(value));
        }
        StringBuilder table = new StringBuilder(Markdown.tableHead("runs", Integer.toString(selected.size())));
        values.forEach((name, all) ->
                table.append(Markdown.row(List.of(Markdown.text(name), Markdown.text(String.join(", ", all))))));
        return new Figure(table.toString(), Map.of(), List.of());
    }
}
