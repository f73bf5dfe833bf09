package dev.binnacle.history;

import dev.binnacle.history.input.EdnReader;
import dev.binnacle.history.input.InputFiles;
import dev.binnacle.history.input.JepsenFile;
import dev.binnacle.history.input.UnreadableTextException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/**
 * Reads a history in any supported format, which it detects from the content: Jepsen's EDN, JSON, text and binary files
 * and logs, porcupine's key-value lines, Plume's text, and Binnacle's JSON lines. Titles above the data, empty lines
 * and everything that is not an operation are skipped.
 */
public final class HistoryReader {
    static final String UNKNOWN_FORMAT =
            "unknown format; expected a history of Jepsen (EDN, JSON, text or a log), porcupine"
                    + " key-value lines, Plume's text, or JSON lines that start with {\"format\":\"binnacle-history\",\"version\":1}";

    private static final int HEAD_BYTES = 4096;

    private HistoryReader() {}

    /**
     * Reads a whole file, compressed or not; {@code -} is the standard input.
     *
     * @throws MalformedHistoryException if the file is not a history; the message has the file, the line and the reason
     * @throws IOException if the file cannot be read
     */
    public static History read(Path file) throws IOException, MalformedHistoryException {
        try (InputStream in = open(file)) {
            return read(file, in);
        } catch (UnreadableTextException e) {
            throw new MalformedHistoryException(file, e.line(), e);
        }
    }

    /**
     * Reads a stream that {@link #open} returned.
     *
     * @param file the name for messages and reports
     */
    public static History read(Path file, InputStream in) throws IOException, MalformedHistoryException {
        return read(file, in, Map.of());
    }

    /**
     * Reads a stream that {@link #open} returned, as if the file had other names for some functions.
     *
     * @param newNames by the name in the file
     * @throws IllegalArgumentException if the file has no function with one of these names
     */
    public static History read(Path file, InputStream in, Map<String, String> newNames)
            throws IOException, MalformedHistoryException {
        FunctionRenames renames = new FunctionRenames(newNames);
        History history = readAnyFormat(file, in, renames);
        renames.requireAllUsed();
        return history;
    }

    private static History readAnyFormat(Path file, InputStream in, FunctionRenames renames)
            throws IOException, MalformedHistoryException {
        String head = head(in);
        if (JepsenFile.fits(head)) {
            return readBinary(file, in, renames);
        }
        if (JepsenTextFormat.startsWithEvent(head)) {
            // The error of an event can quote text that looks like any other format.
            return JepsenTextFormat.read(file, in, false, renames);
        }
        if (head.contains("jepsen.util - ")) {
            return JepsenLogFormat.read(file, in, renames);
        }
        if (head.isBlank()) {
            throw new MalformedHistoryException(file, 0, "the file is empty");
        }
        boolean isLog = head.contains("INFO") && head.contains("jepsen.") && !startsWithBracket(head, 0);
        int start = isLog ? -1 : startOfData(head);
        if (start < 0) {
            return !isLog && hasStep(head)
                    ? PlumeFormat.read(file, in)
                    : JepsenTextFormat.read(file, in, isLog, renames);
        }
        long firstLine = skipTitle(in);
        return isJson(head, start)
                ? JsonLinesFormat.read(file, in, firstLine, renames)
                : readEdn(file, in, firstLine, renames);
    }

    private static boolean hasStep(String head) {
        boolean isFound = startsWithStep(head, 0);
        for (int end = head.indexOf('\n'); end >= 0 && !isFound; end = head.indexOf('\n', end + 1)) {
            isFound = startsWithStep(head, end + 1);
        }
        return isFound;
    }

    /** Whether a line begins like one of {@link PlumeFormat}: with one letter and a parenthesis. */
    static boolean startsWithStep(String text, int start) {
        int letter = indexOfText(text, start);
        return letter >= 0 && Character.isLetter(text.charAt(letter)) && text.startsWith("(", letter + 1);
    }

    /** Skips the lines before the first one that begins with a bracket. Returns the number of that line. */
    public static long skipTitle(InputStream in) throws IOException {
        String head = head(in);
        int start = startOfData(head);
        long line = 1;
        for (int index = 0; index < start; index++) {
            line += head.charAt(index) == '\n' ? 1 : 0;
        }
        in.skipNBytes(Math.max(0, start));
        return line;
    }

    private static History readEdn(Path file, InputStream in, long firstLine, FunctionRenames renames)
            throws IOException, MalformedHistoryException {
        EdnReader reader = new EdnReader(in, Nil.NIL, firstLine);
        JepsenEvents events = new JepsenEvents(renames);
        try {
            reader.enterList();
            for (Object value = reader.next(); value != null; value = reader.next()) {
                events.add(value, reader.line());
            }
        } catch (IOException e) {
            throw new MalformedHistoryException(file, reader.line(), e);
        }
        return events.build(file, "jepsen-edn");
    }

    private static History readBinary(Path file, InputStream in, FunctionRenames renames)
            throws IOException, MalformedHistoryException {
        JepsenEvents events = new JepsenEvents(renames);
        try {
            for (Object event : JepsenFile.readHistory(in, Nil.NIL)) {
                events.add(event, 0);
            }
        } catch (IOException e) {
            throw new MalformedHistoryException(file, 0, e);
        }
        return events.build(file, "jepsen-binary");
    }

    /** Returns the start of the first line that begins with a bracket, -1 if there is none. Titles stand above it. */
    private static int startOfData(String head) {
        for (int line = 0; line >= 0 && line < head.length(); line = head.indexOf('\n', line) + 1) {
            if (startsWithBracket(head, line)) {
                return line;
            }
            if (head.indexOf('\n', line) < 0) {
                return -1;
            }
        }
        return -1;
    }

    private static boolean startsWithBracket(String head, int start) {
        int index = start;
        while (index < head.length() && (head.charAt(index) == ' ' || head.charAt(index) == '\t')) {
            index++;
        }
        boolean isTagged =
                index + 1 < head.length() && head.charAt(index) == '#' && " #!\n".indexOf(head.charAt(index + 1)) < 0;
        return index < head.length() && (isTagged || "{[(".indexOf(head.charAt(index)) >= 0);
    }

    /** JSON has a colon between the name and the value, or an array of such objects. */
    private static boolean isJson(String head, int start) {
        int brace = head.indexOf('{', start);
        int quote = brace < 0 ? -1 : indexOfText(head, brace + 1);
        if (quote < 0 || head.charAt(quote) != '"') {
            return false;
        }
        int end = head.indexOf('"', quote + 1);
        int colon = end < 0 ? -1 : indexOfText(head, end + 1);
        return colon >= 0 && head.charAt(colon) == ':';
    }

    /** Returns the index of the next character that is not white space, -1 if there is none. */
    private static int indexOfText(String head, int start) {
        for (int index = start; index < head.length(); index++) {
            if (!Character.isWhitespace(head.charAt(index))) {
                return index;
            }
        }
        return -1;
    }

    /** Opens a file, decompresses it if it is compressed, and returns its text as UTF-8. */
    public static InputStream open(Path file) throws IOException {
        return open(file, InputFiles.openRaw(file));
    }

    /** Like {@link #open(Path)}, for the content of the file. */
    public static InputStream open(Path file, InputStream content) throws IOException {
        InputStream in = InputFiles.decode(file, content);
        try {
            String head = head(in);
            if (!JepsenFile.fits(head)) {
                requirePlainText(head);
            }
            return in;
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Names the cause for files that would otherwise end in a puzzling error. */
    private static void requirePlainText(String head) throws UnreadableTextException {
        int zero = head.indexOf(0);
        if (zero == 0 || zero == 1) {
            throw new UnreadableTextException(
                    1,
                    "line 1 has zero bytes, like UTF-32, or UTF-16 without a byte order mark; save the file as UTF-8");
        }
        int start = indexOfText(head, 0);
        if (start >= 0 && head.startsWith("```", start)) {
            throw new UnreadableTextException(1, UnreadableTextException.FENCE);
        }
        if (start >= 0 && (head.startsWith("\"{", start) || head.startsWith("\"[{", start))) {
            throw new UnreadableTextException(1, UnreadableTextException.QUOTED_CELLS);
        }
    }

    /** Returns the first few thousand bytes as text and leaves the stream at its start. */
    public static String head(InputStream in) throws IOException {
        in.mark(HEAD_BYTES + 1);
        byte[] bytes = new byte[HEAD_BYTES];
        int count = 0;
        try {
            for (int read = 0; read >= 0 && count < HEAD_BYTES; read = in.read(bytes, count, HEAD_BYTES - count)) {
                count += read;
            }
        } catch (EOFException e) {
            // The reader of the format will get the same exception and report it with the line.
        }
        in.reset();
        return new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
    }
}
