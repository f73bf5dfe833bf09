package dev.binnacle.harness;

import dev.binnacle.checker.report.Report;
import dev.binnacle.history.History;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;

/**
 * The page of a run: one file that loads nothing. It has the charts of the campaigns' pages, which the build copies
 * into the jar, and embeds the checker's page and the ends of the logs. All text of the run reaches it as JSON.
 */
final class RunPage {
    static final String NAME = "page.html";

    private static final int LOG_BYTES_MAX = 1 << 20;
    private static final Pattern PLACEHOLDER = Pattern.compile("@\\{([\\w.]+)}");
    private static final DateTimeFormatter WALL_CLOCK =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSxxx", Locale.ROOT);

    private final Map<String, Object> data = new HashMap<>();
    private final StringBuilder attachments = new StringBuilder();
    private final Report report;
    private final Path file;

    RunPage(Path folder, Report report, long seed, OffsetDateTime start) {
        this.file = folder.resolve(NAME);
        this.report = report;
        data.put("verdict", report.header().word());
        data.put("title", String.valueOf(folder.getFileName()));
        data.put("model", report.header().model());
        data.put("seed", Long.toString(seed));
        data.put("start", format(start));
    }

    static String format(OffsetDateTime time) {
        return WALL_CLOCK.format(time);
    }

    /** @param cause the sentences that relate the anomalies to the faults */
    void addExplanation(List<String> cause, List<String> sentences) {
        data.put("cause", cause);
        data.put("sentences", sentences);
    }

    void addTimeline(History history, FaultTable faults, Anomalies anomalies, Failures failures) {
        long lastCallNs = IntStream.range(0, history.size())
                .mapToLong(call ->
                        history.returnNs(call) == Long.MAX_VALUE ? history.callNs(call) : history.returnNs(call))
                .max()
                .orElse(0);
        long endNs = faults.rows().stream().mapToLong(FaultTable.Row::endNs).reduce(lastCallNs, Math::max);
        CallCharts charts = new CallCharts(history, failures, endNs);
        data.put("durationS", endNs / 1e9 * 1.01);
        data.put("throughput", charts.throughput());
        data.put("latency", charts.latency());
        data.put("errors", failures.spells());
        data.put("anomalies", anomalies.shown());
        data.put("anomalyCount", anomalies.count());
        data.put(
                "faults",
                faults.rows().stream()
                        .map(row -> describe(row, faults, anomalies))
                        .toList());
    }

    private static Map<String, Object> describe(FaultTable.Row row, FaultTable faults, Anomalies anomalies) {
        List<Long> periods = faults.periodsOf(row);
        return Map.of(
                "fault", row.injection().fault().name(),
                "label", row.injection().label(),
                "targets", row.injection().targets(),
                "from", row.startNs() / 1e9,
                "to", row.endNs() / 1e9,
                "isApplied", row.happened().isVerified(),
                "evidence", row.evidence(),
                "calls", faults.callsAround(row),
                "contradicted",
                        IntStream.range(1, periods.size())
                                .mapToLong(end -> anomalies.countContradicted(periods.get(end - 1), periods.get(end)))
                                .toArray());
    }

    /** @param text empty if the run has had no fault */
    void addFaultFile(String text) {
        data.put("faultFile", text);
    }

    /** Adds the logs that lie beside the page. */
    void addLogs(List<String> nodes) throws IOException {
        List<String> logged = nodes.stream()
                .filter(node -> Files.exists(file.resolveSibling(node + ".log")))
                .toList();
        for (String node : logged) {
            attach("log-" + node, file.resolveSibling(node + ".log"), LOG_BYTES_MAX);
        }
        data.put("members", nodes);
        data.put("logs", logged);
    }

    private void attach(String id, Path attached, long lastBytes) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (InputStream in = Files.newInputStream(attached);
                OutputStream out = new GZIPOutputStream(compressed)) {
            in.skipNBytes(Math.max(0, Files.size(attached) - lastBytes));
            in.transferTo(out);
        }
        attachments.append("<script type=\"application/octet-stream\" id=\"" + id + "\">");
        attachments.append(Base64.getEncoder().encodeToString(compressed.toByteArray()));
        attachments.append("</script>\n");
    }

    void write() throws IOException {
        report.writePage(file);
        attach("checked-calls", file, Long.MAX_VALUE);
        String template = resource("run.html");
        try (Writer out = Files.newBufferedWriter(file)) {
            int written = 0;
            for (Matcher placeholder = PLACEHOLDER.matcher(template); placeholder.find(); written = placeholder.end()) {
                out.append(template, written, placeholder.start());
                out.append(
                        switch (placeholder.group(1)) {
                            case "data" -> JsonValues.of(data).replace("<", "\\u003c");
                            case "attachments" -> attachments;
                            default -> resource(placeholder.group(1));
                        });
            }
            out.append(template, written, template.length());
        }
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = RunPage.class.getResourceAsStream("page/" + name)) {
            if (in == null) {
                throw new IOException(name + " is missing from the jar");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
