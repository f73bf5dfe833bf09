package dev.binnacle.reports.figure;

import static dev.binnacle.reports.figure.LibraryResults.measure;

import dev.binnacle.reports.compare.Median;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Latency against throughput for all Raft libraries and for the disk, with one panel for each size of entries. */
final class LibraryPicture {
    private static final List<String> COLOURS =
            List.of(Svg.BINNACLE_COLOUR, "#54aeff", "#bc4c00", "#bf8700", "#1a7f37", "#8250df");
    private static final String DISK_COLOUR = "#59636e";
    private static final int PANEL_LEFT = 70;
    private static final int PANEL_DISTANCE = 420;
    private static final int PANEL_WIDTH = 335;
    private static final int TOP = 90;
    private static final int BOTTOM = 390;
    private static final int LEGEND_COLUMN_COUNT = 3;

    private final LibraryResults results;
    private final Svg svg = new Svg();
    private final List<String> subjects;
    private final Axis rates;
    private final Axis latencies;

    private record Point(double perSecond, double p99Ms) {}

    /** A logarithmic axis between two powers of ten. */
    private record Axis(int firstPower, int lastPower) {
        /** Returns 0 for the beginning of the axis, and 1 for its end. */
        double shareOf(double value) {
            return (Math.log10(value) - firstPower) / (lastPower - firstPower);
        }
    }

    private LibraryPicture(LibraryResults results) {
        this.results = results;
        this.subjects = Stream.concat(results.contenders().stream(), Stream.of(LibraryResults.DISK))
                .toList();
        List<Point> points = subjects.stream()
                .flatMap(subject ->
                        LibraryResults.SIZES_BYTES.stream().flatMap(size -> curve(results, subject, size).stream()))
                .toList();
        this.rates = axisFor(points, Point::perSecond);
        this.latencies = axisFor(points, Point::p99Ms);
    }

    static Figure of(LibraryResults results, String path) {
        String markdown = "![The p99 of each contender against its entries a second](" + path + ")\n";
        return new Figure(markdown, Map.of(path, new LibraryPicture(results).draw()), List.of());
    }

    private static List<Point> curve(LibraryResults results, String subject, int sizeBytes) {
        List<Point> points = new ArrayList<>();
        for (int count : LibraryResults.IN_FLIGHT_COUNTS) {
            List<Double> perSecond = results.rounds(subject, measure(sizeBytes, count, "perSecond"));
            List<Double> p99Ms = results.rounds(subject, measure(sizeBytes, count, "p99Ms"));
            if (!perSecond.isEmpty() && !p99Ms.isEmpty() && Median.of(perSecond) > 0 && Median.of(p99Ms) > 0) {
                points.add(new Point(Median.of(perSecond), Median.of(p99Ms)));
            }
        }
        return points;
    }

    private static Axis axisFor(List<Point> points, ToDoubleFunction<Point> value) {
        DoubleSummaryStatistics powers =
                points.stream().mapToDouble(value).map(Math::log10).summaryStatistics();
        return points.isEmpty()
                ? new Axis(0, 1)
                : new Axis((int) Math.floor(powers.getMin()), (int) Math.floor(powers.getMax()) + 1);
    }

    private String draw() {
        for (int i = 0; i < subjects.size(); i++) {
            int x = PANEL_LEFT + 250 * (i % LEGEND_COLUMN_COUNT);
            int y = 20 + 20 * (i / LEGEND_COLUMN_COUNT);
            svg.text(x, y, "start", colourOf(i), "■ " + results.titleOf(subjects.get(i)));
        }
        int left = PANEL_LEFT;
        for (int sizeBytes : LibraryResults.SIZES_BYTES) {
            drawAxes(left, sizeBytes);
            for (int i = 0; i < subjects.size(); i++) {
                drawCurve(left, curve(results, subjects.get(i), sizeBytes), colourOf(i));
            }
            left += PANEL_DISTANCE;
        }
        return svg.document(BOTTOM + 48);
    }

    private String colourOf(int i) {
        return subjects.get(i).equals(LibraryResults.DISK) ? DISK_COLOUR : COLOURS.get(i % COLOURS.size());
    }

    private void drawAxes(int left, int sizeBytes) {
        double middle = left + PANEL_WIDTH / 2.0;
        svg.text(middle, TOP - 14, "middle", Svg.TEXT_COLOUR, "entries of " + Markdown.count(sizeBytes) + " bytes");
        svg.text(middle, BOTTOM + 38, "middle", Svg.TEXT_COLOUR, "entries a second");
        svg.text(left - 60, TOP - 14, "start", Svg.TEXT_COLOUR, "p99 in ms");
        for (int power = rates.firstPower(); power <= rates.lastPower(); power++) {
            double x = xOf(left, Math.pow(10, power));
            svg.line(x, TOP, x, BOTTOM, Svg.GRID_COLOUR);
            svg.text(x, BOTTOM + 18, "middle", Svg.TEXT_COLOUR, labelOf(power));
        }
        for (int power = latencies.firstPower(); power <= latencies.lastPower(); power++) {
            double y = yOf(Math.pow(10, power));
            svg.line(left, y, left + PANEL_WIDTH, y, Svg.GRID_COLOUR);
            svg.text(left - 6, y + 4, "end", Svg.TEXT_COLOUR, labelOf(power));
        }
    }

    /** Short enough for seven powers of ten in one panel. */
    private static String labelOf(int power) {
        int thousands = Math.max(0, Math.min(2, power / 3));
        return BigDecimal.ONE.scaleByPowerOfTen(power - 3 * thousands).toPlainString()
                + List.of("", "k", "M").get(thousands);
    }

    private void drawCurve(int left, List<Point> points, String colour) {
        for (int i = 0; i < points.size(); i++) {
            Point from = points.get(Math.max(0, i - 1));
            double x = xOf(left, points.get(i).perSecond());
            double y = yOf(points.get(i).p99Ms());
            svg.line(xOf(left, from.perSecond()), yOf(from.p99Ms()), x, y, colour);
            svg.rectangle(x - 3, y - 3, 6, 6, colour);
        }
    }

    private double xOf(int left, double perSecond) {
        return left + PANEL_WIDTH * rates.shareOf(perSecond);
    }

    private double yOf(double p99Ms) {
        return BOTTOM - (BOTTOM - TOP) * latencies.shareOf(p99Ms);
    }
}
