package dev.binnacle.history.input;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads EDN values one after another, and what Clojure prints beyond EDN. Keywords and symbols become strings without
 * the colon, integers {@code Long}, vectors and lists lists, and {@code nil} the object given. Tags are skipped; the
 * tagged value is returned.
 */
public final class EdnReader {
    private static final int END = -1;
    private static final int DEPTH_MAX = 256;
    private static final int BUFFER_BYTES = 1 << 13;
    private static final int LONG_DIGITS_MAX = 18; // any number of so many digits fits in a long
    private static final InputStream EMPTY_STREAM = InputStream.nullInputStream();
    private static final boolean[] IS_WHITESPACE = setOf(" \n\t\r,\f\013");
    private static final boolean[] MAY_BE_SKIPPED = setOf(" \n\t\r,\f\013;#");
    private static final boolean[] ENDS_TOKEN = setOf(" \n\t\r,\f\013{}[]()\";");

    private static boolean[] setOf(String characters) {
        boolean[] set = new boolean[256];
        for (int index = 0; index < characters.length(); index++) {
            set[characters.charAt(index)] = true;
        }
        return set;
    }

    private final Object nil;
    private final TextCache texts = new TextCache();
    private final LineLimit lineLimit = new LineLimit();
    private InputStream in;
    private byte[] buffer;
    private int position;
    private int limit;
    private int readBytes; // by the last call of fill
    private int current;
    private long line = 1;
    private long valueLine = 1;
    private int depth;
    private boolean isInList; // the list that was entered

    /** @param firstLine the number of the first line of the stream */
    public EdnReader(InputStream in, Object nil, long firstLine) throws IOException {
        this.in = in;
        this.nil = nil;
        this.buffer = new byte[BUFFER_BYTES];
        this.line = firstLine;
        advance();
    }

    /** Creates a reader without input; {@link #reset} gives it some. */
    public EdnReader(Object nil) {
        this.in = EMPTY_STREAM;
        this.nil = nil;
        this.buffer = new byte[0];
        this.current = END;
    }

    /** Continues with other input. The reader keeps the array and may overwrite it. */
    public void reset(byte[] all) throws IOException {
        in = EMPTY_STREAM;
        buffer = all;
        position = 0;
        limit = all.length;
        depth = 0;
        isInList = false;
        current = 0;
        advance();
    }

    /** The line on which the last value begins. */
    public long line() {
        return valueLine;
    }

    /**
     * Enters a vector or list at the start, so that its values are read one by one. Others may follow it. Returns
     * whether there is one.
     */
    public boolean enterList() throws IOException {
        skipWhitespace();
        isInList = current == '[' || current == '(';
        if (isInList) {
            advance();
        }
        return isInList;
    }

    /** Returns the next value, or {@code null} at the end of the input. */
    public @Nullable Object next() throws IOException {
        skipWhitespace();
        if (isInList && (current == ']' || current == ')')) {
            isInList = false;
            advance();
            skipWhitespace();
        }
        valueLine = line;
        lineLimit.startOperation();
        return current == END ? null : value();
    }

    private Object value() throws IOException {
        skipWhitespace();
        return switch (current) {
            case '{' -> map();
            case '[' -> list(']');
            case '(' -> list(')');
            case '"' -> requireUndoubled(string());
            case '#' -> dispatch();
            case '\\' -> character();
            case ':' -> keyword();
            case '\'', '@', '~' -> {
                advance(); // quoted code is data
                yield value();
            }
            case '^' -> {
                advance();
                value(); // metadata
                yield value();
            }
            case END -> throw new IOException("the input ends in the middle of a value");
            default -> {
                Long integer = integer();
                yield integer == null ? atom(token()) : integer;
            }
        };
    }

    /**
     * Parses an integer, the most frequent value, without creating a string. Returns null if the token is something
     * else or not completely in the buffer.
     */
    private @Nullable Long integer() throws IOException {
        long number = (long) current - '0';
        int end = position;
        int last = Math.min(limit, position + LONG_DIGITS_MAX);
        while (end < last && buffer[end] >= '0' && buffer[end] <= '9') {
            number = 10 * number + buffer[end] - '0';
            end++;
        }
        if (current < '0' || current > '9' || end == last || !ENDS_TOKEN[buffer[end] & 0xFF]) {
            return null;
        }
        position = end;
        advance();
        return number;
    }

    private String keyword() throws IOException {
        advance();
        return current == ':' ? keyword() : token(); // ::name is a keyword of the current namespace
    }

    private String character() throws IOException {
        advance();
        if (current == END) {
            throw new IOException("the input ends in a character");
        }
        if (ENDS_TOKEN[current]) {
            String single = String.valueOf((char) current);
            advance();
            return single;
        }
        String name = token();
        return switch (name) {
            case "newline" -> "\n";
            case "space" -> " ";
            case "tab" -> "\t";
            case "return" -> "\r";
            default -> name;
        };
    }

    private Object dispatch() throws IOException {
        advance();
        return switch (current) {
            case '{' -> set();
            case '"' -> string();
            case '#' -> {
                advance();
                yield symbolicNumber(token());
            }
            case '(', '=', '\'' -> {
                if (current != '(') {
                    advance();
                }
                yield value();
            }
            case '<' -> unreadable();
            default -> {
                token();
                yield value();
            }
        };
    }

    private static Object symbolicNumber(String name) {
        return switch (name) {
            case "Inf" -> Double.POSITIVE_INFINITY;
            case "-Inf" -> Double.NEGATIVE_INFINITY;
            case "NaN" -> Double.NaN;
            default -> name;
        };
    }

    /** Older versions of Clojure print objects as {@code #<Class text>}. */
    private String unreadable() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        while (current != '>') {
            if (current == END) {
                throw new IOException("the input ends in '#<'");
            }
            text.write(current);
            advance();
        }
        advance();
        return TextCache.decode(text.toByteArray(), 0, text.size());
    }

    private Map<Object, Object> map() throws IOException {
        SmallMap<Object> map = new SmallMap<>();
        enter();
        while (hasNext('}')) {
            Object key = current == ':' ? keyword() : value();
            if (!hasNext('}')) {
                throw new IOException("a map has a key without a value");
            }
            map.add(key, value());
        }
        leave();
        return map;
    }

    private List<Object> list(char close) throws IOException {
        List<Object> items = new ArrayList<>(4);
        enter();
        while (hasNext(close)) {
            items.add(value());
        }
        leave();
        return List.copyOf(items);
    }

    private Set<Object> set() throws IOException {
        Set<Object> items = new LinkedHashSet<>();
        enter();
        while (hasNext('}')) {
            items.add(value());
        }
        leave();
        return Collections.unmodifiableSet(items);
    }

    private void enter() throws IOException {
        if (++depth > DEPTH_MAX) {
            throw new IOException("values are nested deeper than " + DEPTH_MAX);
        }
        advance();
    }

    private boolean hasNext(char close) throws IOException {
        skipWhitespace();
        if (current == END) {
            throw new IOException("the input ends before '" + close + "'");
        }
        return current != close;
    }

    private void leave() throws IOException {
        depth--;
        advance();
    }

    /** A spreadsheet doubles the quotation marks in a cell, which would make several strings of one. */
    private String requireUndoubled(String text) throws IOException {
        if (current == '"') {
            throw new IOException(UnreadableTextException.QUOTED_CELLS);
        }
        return text;
    }

    private String string() throws IOException {
        int end = position;
        while (end < limit && buffer[end] != '"' && buffer[end] != '\\' && buffer[end] != '\n') {
            end++;
        }
        if (end == limit || buffer[end] != '"') {
            return stringSlowPath();
        }
        String text = texts.text(buffer, position, end - position);
        position = end + 1;
        advance();
        return text;
    }

    /** Reads a string that has escapes or that is not completely in the buffer. */
    private String stringSlowPath() throws IOException {
        EscapedText text = new EscapedText();
        for (advance(); current != '"'; advance()) {
            if (current == END) {
                throw new IOException("the input ends in a string");
            }
            if (current == '\\') {
                advance();
                text.unescape(current, this::nextDigit);
            } else {
                copyRun(text.plain());
            }
        }
        advance();
        return text.text();
    }

    /** Copies the current byte of a string and the ordinary ones after it in the buffer. */
    private void copyRun(ByteArrayOutputStream target) {
        target.write(current);
        int end = position;
        while (current != '\n' && end < limit && buffer[end] != '"' && buffer[end] != '\\' && buffer[end] != '\n') {
            end++;
        }
        target.write(buffer, position, end - position);
        position = end;
    }

    private int nextDigit() throws IOException {
        advance();
        return current;
    }

    private String token() throws IOException {
        if (current == END || ENDS_TOKEN[current]) {
            throw new IOException("unexpected " + (current == END ? "end" : "'" + (char) current + "'"));
        }
        long packed = (1L << Byte.SIZE) | current;
        int end = position;
        int last = Math.min(limit, position + Long.BYTES - 1);
        while (end < last && !ENDS_TOKEN[buffer[end] & 0xFF]) {
            packed = (packed << Byte.SIZE) | (buffer[end++] & 0xFF);
        }
        if (end == last) {
            return tokenSlowPath();
        }
        String name = texts.name(packed, buffer, position - 1, end - position + 1);
        current = buffer[end] & 0xFF;
        position = end + 1;
        return name;
    }

    /** Reads a token that does not fit into a {@code long}, or that is not completely in the buffer. */
    private String tokenSlowPath() throws IOException {
        int length = 1;
        while ((position < limit || fill(length)) && !ENDS_TOKEN[buffer[position] & 0xFF]) {
            position++;
            length++;
        }
        String token = texts.text(buffer, position - length, length);
        advance();
        return token;
    }

    private Object atom(String token) {
        char first = token.charAt(0);
        boolean isSigned = (first == '-' || first == '+') && token.length() > 1;
        char digit = isSigned ? token.charAt(1) : first;
        if (digit >= '0' && digit <= '9') {
            Object number = Numbers.parse(token);
            return number == null ? token : number;
        }
        return switch (token) {
            case "nil" -> nil;
            case "true" -> true;
            case "false" -> false;
            default -> token;
        };
    }

    /** Short, so that the compiler inlines it. */
    private void skipWhitespace() throws IOException {
        if (current == END || MAY_BE_SKIPPED[current]) {
            skipWhitespaceAndComments();
        }
    }

    private void skipWhitespaceAndComments() throws IOException {
        while (current != END) {
            if (IS_WHITESPACE[current]) {
                advance();
            } else if (current == ';') {
                skipComment();
            } else if (current == '#' && (position < limit || fill(0)) && buffer[position] == '_') {
                advance();
                advance();
                value(); // discarded
            } else {
                return;
            }
        }
    }

    /**
     * A spreadsheet may have replaced the commas between fields: {@code :process 0; :type :ok}. That is not a comment.
     */
    private void skipComment() throws IOException {
        boolean followsValue =
                depth > 0 && position > 1 && !IS_WHITESPACE[buffer[position - 2] & 0xFF] && position + 1 < limit;
        if (followsValue && buffer[position] == '"') {
            throw new IOException(UnreadableTextException.QUOTED_CELLS);
        }
        boolean separatesFields = followsValue && buffer[position] == ' ' && buffer[position + 1] == ':';
        while (current != '\n' && current != END && !separatesFields) {
            advance();
        }
        if (separatesFields) {
            advance();
        }
    }

    private void advance() throws IOException {
        if (current == '\n') {
            line++;
        }
        current = position < limit || fill(0) ? buffer[position++] & 0xFF : END;
    }

    /** Reads more bytes and keeps the last {@code kept} ones. Returns false at the end of the input. */
    private boolean fill(int kept) throws IOException {
        if (kept > LineLimit.BYTES_MAX) {
            throw LineLimit.exceeded("the line");
        }
        if (kept == buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.min(2 * kept, LineLimit.BYTES_MAX) + 1);
        } else if (position > kept) {
            System.arraycopy(buffer, position - kept, buffer, 0, kept);
        }
        lineLimit.count(readBytes, line);
        position = kept;
        readBytes = Math.max(0, in.read(buffer, kept, buffer.length - kept));
        limit = kept + readBytes;
        return position < limit;
    }
}
