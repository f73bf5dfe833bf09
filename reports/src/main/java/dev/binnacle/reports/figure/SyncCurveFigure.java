package dev.binnacle.reports.figure;

import dev.binnacle.reports.figure.BenchFigure.Row;
import dev.binnacle.reports.figure.Figure.MissingRunsException;
import dev.binnacle.reports.run.RunDirectory;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Metrics of Binnacle and etcd against the time that was added to each sync, with one panel for each metric. */
final class SyncCurveFigure {
    private static final int COLUMN_COUNT = 2;
    private static final int LEGEND_HEIGHT = 32;
    private static final int PANEL_HEIGHT = 230;
    private static final int PLOT_LEFT = 75;
    private static final int PLOT_TOP = 30;
    private static final int PLOT_WIDTH = 325;
    private static final int PLOT_HEIGHT = 150;

    private final Svg svg;
    private final double[] syncsMs;
    private final List<Row> rows;
    private final int left;
    private final int bottom;
    private final double highest;

    private SyncCurveFigure(Svg svg, double[] syncsMs, List<Row> rows, int position) {
        this.svg = svg;
        this.syncsMs = syncsMs;
        this.rows = rows;
        this.left = position % COLUMN_COUNT * Svg.WIDTH / COLUMN_COUNT + PLOT_LEFT;
        this.bottom = LEGEND_HEIGHT + position / COLUMN_COUNT * PANEL_HEIGHT + PLOT_TOP + PLOT_HEIGHT;
        double value = rows.stream()
                .flatMap(row -> Stream.concat(row.binnacle().stream(), row.etcd().stream()))
                .reduce(1.0, Math::max);
        double step = Math.pow(10, Math.floor(Math.log10(value)));
        this.highest = step * Math.ceil(value / step);
    }

    /**
     * @param times in ms, ascending, with commas between them
     * @param lines each is {@code CASES METRIC LABEL}, with one case for each of the times
     */
    static Figure of(List<RunDirectory> runs, String times, String picture, List<String> lines)
            throws MissingRunsException {
        double[] syncsMs =
                Stream.of(times.split(",", -1)).mapToDouble(Double::parseDouble).toArray();
        Svg svg = new Svg();
        svg.text(PLOT_LEFT, 18, "start", Svg.BINNACLE_COLOUR, "■ Binnacle");
        svg.text(PLOT_LEFT + 90, 18, "start", Svg.ETCD_COLOUR, "■ etcd");
        svg.text(PLOT_LEFT + 155, 18, "start", Svg.TEXT_COLOUR, "line: median; square: one round");
        for (int position = 0; position < lines.size(); position++) {
            List<Row> rows = BenchFigure.rowsOf(runs, lines.get(position));
            if (rows.size() != syncsMs.length) {
                throw new IllegalArgumentException("'" + lines.get(position) + "' needs one case for each of " + times);
            }
            new SyncCurveFigure(svg, syncsMs, rows, position).drawPanel();
        }
        int height = LEGEND_HEIGHT + (lines.size() + COLUMN_COUNT - 1) / COLUMN_COUNT * PANEL_HEIGHT;
        String markdown = "![The latency of both stores against the time added to each sync](" + picture + ")\n";
        return new Figure(markdown, Map.of(picture, svg.document(height)), List.of());
    }

    private void drawPanel() {
        svg.text(
                left,
                bottom - PLOT_HEIGHT - 12,
                "start",
                Svg.TEXT_COLOUR,
                rows.get(0).label());
        for (double value : new double[] {0, highest / 2, highest}) {
            String label =
                    value == 0 ? "0" : BenchFigure.withUnit(value, rows.get(0).metric());
            svg.line(left, y(value), left + PLOT_WIDTH, y(value), Svg.GRID_COLOUR);
            svg.text(left - 8, y(value) + 4, "end", Svg.TEXT_COLOUR, label);
        }
        for (int point = 0; point < syncsMs.length; point++) {
            String label =
                    BigDecimal.valueOf(syncsMs[point]).stripTrailingZeros().toPlainString();
            svg.text(x(point), bottom + 18, "middle", Svg.TEXT_COLOUR, label);
        }
        svg.text(left + PLOT_WIDTH / 2.0, bottom + 34, "middle", Svg.TEXT_COLOUR, "ms added to each sync");
        drawCurve(rows.stream().map(Row::etcd).toList(), Svg.ETCD_COLOUR);
        drawCurve(rows.stream().map(Row::binnacle).toList(), Svg.BINNACLE_COLOUR);
    }

    private void drawCurve(List<List<Double>> rounds, String colour) {
        double[] medians = rounds.stream().mapToDouble(BenchFigure::median).toArray();
        for (int point = 0; point < medians.length; point++) {
            for (double value : rounds.get(point)) {
                svg.rectangle(x(point) - 2.5, y(value) - 2.5, 5, 5, colour);
            }
            if (point > 0) {
                svg.line(x(point - 1), y(medians[point - 1]), x(point), y(medians[point]), colour);
            }
        }
    }

    private double x(int point) {
        return left + PLOT_WIDTH * syncsMs[point] / Math.max(1, syncsMs[syncsMs.length - 1]);
    }

    private double y(double value) {
        return bottom - PLOT_HEIGHT * value / highest;
    }
}
