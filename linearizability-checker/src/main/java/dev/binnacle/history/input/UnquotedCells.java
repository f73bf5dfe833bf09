package dev.binnacle.history.input;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Reads a history that a spreadsheet has opened as CSV and saved again. The spreadsheet puts quotation marks around
 * cells, doubles those inside them, and pads short lines with empty cells; this stream removes all that. Line numbers
 * stay the same.
 */
public final class UnquotedCells extends InputStream {
    private static final String SEPARATORS = ",;\t";

    private final InputStream in;
    private final ByteLineReader lines;
    private ByteArrayInputStream line = new ByteArrayInputStream(new byte[0]);

    public UnquotedCells(InputStream in) {
        this.in = in;
        lines = new ByteLineReader(in);
    }

    /**
     * Whether the start of a file has a quoted first cell, or doubled quotation marks directly before a word. No format
     * of histories has either.
     */
    public static boolean fits(String head) {
        boolean isFound = head.startsWith("\"{");
        for (int at = head.indexOf("\"\"", 1);
                at > 0 && at + 2 < head.length() && !isFound;
                at = head.indexOf("\"\"", at + 1)) {
            isFound = " {[:\"".indexOf(head.charAt(at - 1)) >= 0 && Character.isLetterOrDigit(head.charAt(at + 2));
        }
        return isFound && head.indexOf(0) < 0;
    }

    @Override
    public int read() throws IOException {
        return remainingLine().read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return length == 0 ? 0 : remainingLine().read(bytes, offset, length);
    }

    /** Is empty only at the end of the file. */
    private InputStream remainingLine() throws IOException {
        if (line.available() == 0 && lines.next()) {
            StringBuilder rows = new StringBuilder(); // several if they end with a carriage return alone
            new String(lines.text(), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(row -> rows.append(unquote(row)).append('\n'));
            line = new ByteArrayInputStream(rows.toString().getBytes(StandardCharsets.UTF_8));
        }
        return line;
    }

    private static String unquote(String row) {
        StringBuilder text = new StringBuilder(row.length());
        int contentLength = 0;
        int at = 0;
        while (at < row.length()) {
            int end = row.charAt(at) == '"' ? appendQuoted(row, at + 1, text) : at;
            while (end < row.length() && SEPARATORS.indexOf(row.charAt(end)) < 0) {
                text.append(row.charAt(end++));
            }
            contentLength = end > at ? text.length() : contentLength;
            // A line with brackets had commas, whatever the spreadsheet writes; Jepsen's text has tabs.
            text.append(text.indexOf("{") >= 0 ? ',' : '\t');
            at = end + 1;
        }
        return text.substring(0, contentLength);
    }

    /** Returns the index after the closing quotation mark. */
    private static int appendQuoted(String row, int start, StringBuilder text) {
        int at = start;
        while (at < row.length() && (row.charAt(at) != '"' || row.startsWith("\"\"", at))) {
            text.append(row.charAt(at));
            at += row.charAt(at) == '"' ? 2 : 1;
        }
        return at + 1;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
