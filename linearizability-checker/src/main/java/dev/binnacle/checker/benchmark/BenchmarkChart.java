package dev.binnacle.checker.benchmark;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Draws the table as SVG: one square per cell, coloured by how many times as long porcupine takes. */
final class BenchmarkChart {
    private static final int CELL_SIZE = 46;
    private static final int LEFT = 210;
    private static final int TOP = 96;

    private BenchmarkChart() {}

    static String of(List<BenchmarkRow> rows) {
        Set<String> columns = new LinkedHashSet<>();
        Set<String> lines = new LinkedHashSet<>();
        for (BenchmarkRow row : rows) {
            columns.add(columnLabel(row.cell()));
            lines.add(rowLabel(row.cell()));
        }
        List<String> columnList = new ArrayList<>(columns);
        List<String> rowList = new ArrayList<>(lines);
        int width = LEFT + columnList.size() * CELL_SIZE + 20;
        int height = TOP + rowList.size() * CELL_SIZE + 50;
        StringBuilder svg =
                new StringBuilder("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" + width + "\" height=\"" + height
                        + "\" font-family=\"sans-serif\" font-size=\"11\">\n<rect width=\"100%\""
                        + " height=\"100%\" fill=\"white\"/>\n");
        drawText(
                svg,
                10,
                20,
                "start",
                "How many times as long porcupine takes (processor time, one thread, same machine, same run)");
        for (int column = 0; column < columnList.size(); column++) {
            String[] words = columnList.get(column).split(" ", -1);
            for (int word = 0; word < words.length; word++) {
                drawText(svg, LEFT + column * CELL_SIZE + CELL_SIZE / 2, 46 + 14 * word, "middle", words[word]);
            }
        }
        for (int line = 0; line < rowList.size(); line++) {
            drawText(svg, LEFT - 8, TOP + line * CELL_SIZE + CELL_SIZE / 2 + 4, "end", rowList.get(line));
        }
        for (BenchmarkRow row : rows) {
            drawCell(svg, row, columnList.indexOf(columnLabel(row.cell())), rowList.indexOf(rowLabel(row.cell())));
        }
        drawText(
                svg,
                10,
                height - 16,
                "start",
                "> porcupine was stopped without a verdict; red: this checker was slower, or its"
                        + " verdict is not correct");
        return svg.append("</svg>\n").toString();
    }

    private static String columnLabel(BenchmarkCell cell) {
        return cell.unknownPermille() / 10.0 + "% "
                + cell.truth().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String rowLabel(BenchmarkCell cell) {
        String values = cell.values().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return values + ", " + cell.clients() + (cell.clients() == 1 ? " client, " : " clients, ")
                + String.format(Locale.ROOT, "%,d", cell.operations());
    }

    private static void drawCell(StringBuilder svg, BenchmarkRow row, int column, int line) {
        int x = LEFT + column * CELL_SIZE;
        int y = TOP + line * CELL_SIZE;
        String sign = row.porcupine().isDecided() ? "" : ">";
        String label = row.isCorrect() ? sign + shortFactor(row.factor()) : "?";
        svg.append("<rect x=\"" + x + "\" y=\"" + y + "\" width=\"" + (CELL_SIZE - 2) + "\" height=\"" + (CELL_SIZE - 2)
                + "\" fill=\"" + (row.isCorrect() ? colour(row) : "#d65a5a") + "\"/>\n");
        drawText(svg, x + CELL_SIZE / 2 - 1, y + CELL_SIZE / 2 + 4, "middle", label);
    }

    /** At most four characters, to fit into the square. */
    private static String shortFactor(double factor) {
        if (factor >= 1000) {
            return shortFactor(factor / 1000) + "k";
        }
        return String.format(Locale.ROOT, factor < 9.95 ? "%.1f" : "%.0f", factor);
    }

    private static String colour(BenchmarkRow row) {
        double factor = row.factor();
        return factor < 1
                ? "#e79a9a"
                : factor < 5 ? "#e7edc9" : factor < 20 ? "#bfe0b4" : factor < 100 ? "#8cc98b" : "#4fae6d";
    }

    private static void drawText(StringBuilder svg, int x, int y, String anchor, String text) {
        svg.append("<text x=\"" + x + "\" y=\"" + y + "\" text-anchor=\"" + anchor + "\">"
                + text.replace("<", "&lt;").replace(">", "&gt;") + "</text>\n");
    }
}
