package dev.binnacle.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One reading of a member's metrics. The value of a metric that the member lacks is NaN. Every comparison with NaN is
 * false, so a rule that tests for a problem finds none in what it cannot see.
 */
public record MetricSamples(List<Series> series) {
    public static final MetricSamples NONE = new MetricSamples(List.of());

    private static final Pattern NAME = Pattern.compile("[\\w:]++");
    private static final Pattern LABEL = Pattern.compile("[{,] *(\\w++)=\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    private static final Pattern VALUE = Pattern.compile("(?:\\{?,?})? ++(-?\\d++(?:\\.\\d*+)?(?:[eE][-+]?\\d++)?)");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

    /** One metric with one set of labels. */
    public record Series(DiagnosedMetric metric, Map<String, String> labels, double value) {
        /** Empty if there is no such label. */
        String label(String name) {
            return labels.getOrDefault(name, "");
        }

        private String line() {
            String text = new TreeMap<>(labels)
                    .entrySet().stream()
                            .map(label -> label.getKey() + "=\"" + escape(label.getValue()) + "\"")
                            .collect(Collectors.joining(",", "{", "}"));
            return metric.metricName() + (labels.isEmpty() ? "" : text) + " " + value;
        }
    }

    public MetricSamples {
        series = List.copyOf(series);
    }

    /** Reads Prometheus' text format. Lines that are malformed, or of no {@link DiagnosedMetric}, are left out. */
    public static MetricSamples parse(String text) {
        return new MetricSamples(
                text.lines().flatMap(line -> parseLine(line).stream()).toList());
    }

    private static Optional<Series> parseLine(String line) {
        Matcher name = NAME.matcher(line);
        Optional<DiagnosedMetric> metric = name.lookingAt() ? DiagnosedMetric.named(name.group()) : Optional.empty();
        if (metric.isEmpty()) {
            return Optional.empty();
        }
        SortedMap<String, String> labels = new TreeMap<>();
        int position = name.end();
        for (Matcher label = LABEL.matcher(line);
                label.region(position, line.length()).lookingAt(); ) {
            labels.put(label.group(1), unescape(label.group(2)));
            position = label.end();
        }
        Matcher value = VALUE.matcher(line).region(position, line.length());
        return value.lookingAt() && metric.get().keeps(labels)
                ? Optional.of(new Series(metric.get(), labels, Double.parseDouble(value.group(1))))
                : Optional.empty();
    }

    private static String unescape(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(each -> each.group(1).equals("n") ? "\n" : Matcher.quoteReplacement(each.group(1)));
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    /** The lines that {@link #parse} reads, without those that name users and keys. */
    public List<String> lines() {
        return series.stream()
                .filter(each -> each.metric != DiagnosedMetric.HOLDER_NAMES)
                .map(Series::line)
                .toList();
    }

    /** These samples, and those of {@code others} whose metrics are missing here. */
    public MetricSamples orElse(List<Series> others) {
        List<Series> all = new ArrayList<>(series);
        others.stream().filter(other -> !has(other.metric)).forEach(all::add);
        return new MetricSamples(all);
    }

    boolean has(DiagnosedMetric metric) {
        return of(metric).findAny().isPresent();
    }

    Stream<Series> of(DiagnosedMetric metric) {
        return series.stream().filter(each -> each.metric == metric);
    }

    Stream<Series> of(DiagnosedMetric metric, String label, String text) {
        return of(metric).filter(each -> each.label(label).equals(text));
    }

    /** The greatest value, if the metric has several series. */
    double value(DiagnosedMetric metric) {
        return of(metric).mapToDouble(Series::value).max().orElse(Double.NaN);
    }

    /** The sum of the series with this label. */
    double value(DiagnosedMetric metric, String label, String text) {
        return of(metric, label, text)
                .mapToDouble(Series::value)
                .reduce(Double::sum)
                .orElse(Double.NaN);
    }

    /** A label of a metric that has one series; empty if there is none. */
    String label(DiagnosedMetric metric, String label) {
        return of(metric).map(each -> each.label(label)).findFirst().orElse("");
    }
}
