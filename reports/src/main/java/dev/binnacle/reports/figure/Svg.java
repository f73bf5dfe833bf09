package dev.binnacle.reports.figure;

import java.util.Locale;

/** A picture without scripts or other files, so that a code host shows it. Its background is white in every theme. */
final class Svg {
    static final int WIDTH = 860;
    static final String BINNACLE_COLOUR = "#0969da";
    static final String ETCD_COLOUR = "#bc4c00";
    static final String GRID_COLOUR = "#d0d7de";
    static final String TEXT_COLOUR = "#1f2328";

    private final StringBuilder elements = new StringBuilder();

    /** @param anchor {@code start}, {@code middle} or {@code end} */
    void text(double x, double y, String anchor, String colour, String text) {
        String escaped = text.replace("&", "&amp;").replace("<", "&lt;");
        add("<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\" fill=\"%s\">%s</text>", x, y, anchor, colour, escaped);
    }

    void line(double fromX, double fromY, double toX, double toY, String colour) {
        add("<path d=\"M%.1f %.1fL%.1f %.1f\" stroke=\"%s\"/>", fromX, fromY, toX, toY, colour);
    }

    void rectangle(double x, double y, double width, double height, String colour) {
        add("<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"%s\"/>", x, y, width, height, colour);
    }

    void dot(double x, double y) {
        add("<circle cx=\"%.1f\" cy=\"%.1f\" r=\"2.5\" fill=\"white\" stroke=\"%s\"/>", x, y, TEXT_COLOUR);
    }

    @SuppressWarnings("AnnotateFormatMethod") // this module does not have that annotation
    private void add(String format, Object... arguments) {
        elements.append(String.format(Locale.ROOT, format, arguments)).append('\n');
    }

    String document(int height) {
        return document(WIDTH, height);
    }

    String document(int width, int height) {
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" + width + "\" height=\"" + height
                + "\" viewBox=\"0 0 " + width + " " + height + "\" font-family=\"sans-serif\" font-size=\"13\">\n"
                + "<rect width=\"100%\" height=\"100%\" fill=\"white\"/>\n" + elements + "</svg>\n";
    }
}
