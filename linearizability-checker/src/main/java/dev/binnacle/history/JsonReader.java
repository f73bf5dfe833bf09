package dev.binnacle.history;

import dev.binnacle.history.input.EscapedText;
import dev.binnacle.history.input.LineLimit;
import dev.binnacle.history.input.Numbers;
import dev.binnacle.history.input.SmallMap;
import dev.binnacle.history.input.TextCache;
import dev.binnacle.history.input.UnreadableTextException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON values one after another, from JSON lines or from the indented stream of etcd's robustness tests. Objects
 * become maps, arrays lists, whole numbers {@code Long}, and {@code null} {@link Nil}.
 */
public final class JsonReader {
    private static final int END = -1;
    private static final int DEPTH_MAX = 64;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int CACHED_STRINGS_MAX = 1 << 13; // a power of two
    private static final int EXACT_DIGITS_MAX = 18; // any number of so many digits fits in a long

    private final InputStream in;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final LineLimit lineLimit = new LineLimit();
    private int position;
    private int limit;
    private int current;
    private long line = 1;
    private long valueLine = 1;
    private int depth;
    private boolean isInArray; // the array that was entered
    private byte[] text = new byte[256];
    private final @Nullable String[] cachedStrings = new @Nullable String[CACHED_STRINGS_MAX]; // names and keys repeat

    public JsonReader(InputStream in) throws IOException {
        this(in, 1);
    }

    /** @param firstLine the number of the first line of the stream */
    JsonReader(InputStream in, long firstLine) throws IOException {
        this.in = in;
        this.line = firstLine;
        advance();
    }

    /** Enters an array at the start, so that its values are read one by one. Others may follow it. */
    public void enterArray() throws IOException {
        skipWhitespace();
        if (current == '[') {
            isInArray = true;
            advance();
        }
    }

    /** Returns the line on which the last value begins. */
    public long line() {
        return valueLine;
    }

    /** Returns the next value, or empty at the end of the input. */
    public Optional<Object> next() throws IOException {
        skipBetweenValues();
        valueLine = line;
        lineLimit.startOperation();
        return current == END ? Optional.empty() : Optional.of(value());
    }

    private void skipBetweenValues() throws IOException {
        skipWhitespace();
        while (isInArray && (current == ',' || current == ']')) {
            isInArray = current == ',';
            advance();
            skipWhitespace();
        }
    }

    private Object value() throws IOException {
        skipWhitespace();
        return switch (current) {
            case '{' -> object();
            case '[' -> array();
            case '"' -> string();
            case END -> throw new IOException("the input ends in the middle of a value");
            default -> literalOrNumber();
        };
    }

    private Map<String, Object> object() throws IOException {
        enter();
        SmallMap<String> object = new SmallMap<>();
        skipWhitespace();
        while (current != '}') {
            if (current != '"') {
                throw unexpected("a name in quotes");
            }
            String name = string();
            skipWhitespace();
            if (current != ':') {
                throw unexpected("':'");
            }
            advance();
            object.add(name, value());
            skipComma('}');
        }
        leave();
        return object;
    }

    private List<Object> array() throws IOException {
        enter();
        List<Object> array = new ArrayList<>(4);
        skipWhitespace();
        while (current != ']') {
            array.add(value());
            skipComma(']');
        }
        leave();
        return List.copyOf(array);
    }

    private void enter() throws IOException {
        if (++depth > DEPTH_MAX) {
            throw new IOException("values are nested deeper than " + DEPTH_MAX);
        }
        advance();
    }

    private void leave() throws IOException {
        depth--;
        advance();
    }

    private void skipComma(char close) throws IOException {
        skipWhitespace();
        if (current == ',') {
            advance();
            skipWhitespace();
        } else if (current != close) {
            throw unexpected("',' or '" + close + "'");
        }
    }

    private String string() throws IOException {
        int start = position;
        for (int end = start; end < limit; end++) {
            if (buffer[end] == '"') {
                String found = cachedString(buffer, start, end - start); // before the buffer is refilled
                position = end + 1;
                advance();
                return found;
            }
            if (buffer[end] == '\\' || buffer[end] == '\n') {
                break;
            }
        }
        return stringSlowPath();
    }

    /** Reads a string that has an escape or a newline, or that is not completely in the buffer. */
    private String stringSlowPath() throws IOException {
        int length = 0;
        advance();
        while (current != '"') {
            if (current == '\\') {
                return escapedString(length);
            }
            if (current == END) {
                throw new IOException("the input ends in a string");
            }
            if (length == text.length) {
                if (length >= LineLimit.BYTES_MAX) {
                    throw LineLimit.exceeded("a string");
                }
                text = Arrays.copyOf(text, length * 2);
            }
            text[length++] = (byte) current;
            advance();
        }
        advance();
        return cachedString(text, 0, length);
    }

    /** Decodes a string, or returns an equal one that was decoded recently. */
    private String cachedString(byte[] bytes, int start, int length) {
        int hash = length;
        for (int index = start; index < start + length; index++) {
            hash = hash * 31 + bytes[index];
        }
        int slot = (hash ^ hash >>> 16) & (CACHED_STRINGS_MAX - 1);
        String known = cachedStrings[slot];
        if (known != null && equalsAscii(known, bytes, start, length)) {
            return known;
        }
        String created = TextCache.decode(bytes, start, length);
        cachedStrings[slot] = created;
        return created;
    }

    private static boolean equalsAscii(String known, byte[] bytes, int start, int length) {
        if (known.length() != length) {
            return false;
        }
        for (int index = 0; index < length; index++) {
            byte character = bytes[start + index];
            if (known.charAt(index) != character || character < 0) {
                return false;
            }
        }
        return true;
    }

    private String escapedString(int length) throws IOException {
        EscapedText escaped = new EscapedText();
        escaped.plain().write(text, 0, length);
        while (current != '"') {
            if (current == END) {
                throw new IOException("the input ends in a string");
            }
            if (current == '\\') {
                advance();
                escaped.unescape(current, this::nextByte);
            } else {
                copyRun(escaped.plain());
            }
            advance();
        }
        advance();
        return escaped.text();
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

    private int nextByte() throws IOException {
        advance();
        return current;
    }

    private Object literalOrNumber() throws IOException {
        boolean isNegative = current == '-';
        if (isNegative) {
            advance();
        }
        if (current >= '0' && current <= '9') {
            return number(isNegative);
        }
        StringBuilder word = new StringBuilder(isNegative ? "-" : "");
        while ((current >= 'a' && current <= 'z') || (current >= 'A' && current <= 'Z')) {
            word.append((char) current);
            advance();
        }
        return switch (word.toString()) {
            case "null" -> Nil.NIL;
            case "true" -> true;
            case "false" -> false;
            case "NaN" -> Double.NaN; // not JSON, but written by many programs
            case "Infinity" -> Double.POSITIVE_INFINITY;
            case "-Infinity" -> Double.NEGATIVE_INFINITY;
            default -> throw unexpected("a value");
        };
    }

    private Object number(boolean isNegative) throws IOException {
        long whole = 0;
        int digits = 0;
        while (current >= '0' && current <= '9') {
            if (digits >= EXACT_DIGITS_MAX) {
                return longNumber(isNegative, whole);
            }
            whole = whole * 10 + current - '0';
            digits++;
            while (position < limit
                    && digits < EXACT_DIGITS_MAX
                    && buffer[position] >= '0'
                    && buffer[position] <= '9') {
                whole = whole * 10 + buffer[position++] - '0';
                digits++;
            }
            advance();
        }
        return isPartOfDecimal() ? decimal(isNegative, String.valueOf(whole)) : isNegative ? -whole : whole;
    }

    /** A number of more than 18 digits. An unsigned one of 64 bits, such as an id of etcd, keeps its bits. */
    private Object longNumber(boolean isNegative, long firstDigits) throws IOException {
        StringBuilder text = new StringBuilder().append(firstDigits);
        while (current >= '0' && current <= '9') {
            text.append((char) current);
            advance();
        }
        if (isPartOfDecimal()) {
            return decimal(isNegative, text.toString());
        }
        BigInteger number = new BigInteger(shortEnough(text));
        if (number.bitLength() <= Long.SIZE) {
            return isNegative ? -number.longValue() : number.longValue();
        }
        return isNegative ? number.negate() : number;
    }

    private boolean isPartOfDecimal() {
        return current == '.' || current == 'e' || current == 'E';
    }

    private Object decimal(boolean isNegative, String whole) throws IOException {
        StringBuilder text = new StringBuilder(isNegative ? "-" : "").append(whole);
        while (isPartOfDecimal() || current == '+' || current == '-' || (current >= '0' && current <= '9')) {
            text.append((char) current);
            advance();
        }
        Object number = Numbers.parse(shortEnough(text));
        if (number == null) {
            throw new IOException("'" + text + "' is not a number");
        }
        return number;
    }

    private static String shortEnough(StringBuilder number) throws IOException {
        if (number.length() > Numbers.DIGITS_MAX) {
            throw new IOException("a number exceeds the limit of " + Numbers.DIGITS_MAX + " digits");
        }
        return number.toString();
    }

    private IOException unexpected(String wanted) {
        if (current == '"' && position > 1 && buffer[position - 2] == '"') {
            return new UnreadableTextException(line, UnreadableTextException.QUOTED_CELLS);
        }
        if (current == '`') {
            return new UnreadableTextException(line, UnreadableTextException.FENCE);
        }
        String found = current == END ? "the end of the input" : "'" + (char) current + "'";
        return new IOException("expected " + wanted + " but found " + found);
    }

    private void skipWhitespace() throws IOException {
        while (current == ' ' || current == '\n' || current == '\t' || current == '\r') {
            advance();
        }
    }

    private void advance() throws IOException {
        if (current == '\n') {
            line++;
        }
        if (position == limit) {
            lineLimit.count(limit, line);
            limit = in.read(buffer, 0, buffer.length);
            position = 0;
            if (limit <= 0) {
                limit = 0;
                current = END;
                return;
            }
        }
        current = buffer[position++] & 0xFF;
    }
}
