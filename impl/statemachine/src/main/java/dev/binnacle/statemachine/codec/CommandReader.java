package dev.binnacle.statemachine.codec;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the fields that {@link CommandWriter} writes and refuses invalid input. */
public final class CommandReader {
    private final byte[] input;
    private int position;

    public CommandReader(byte[] input, int offset) {
        if (offset < 0 || offset > input.length) {
            throw new IllegalArgumentException(
                    "offset " + offset + " is outside the input of " + input.length + " bytes");
        }
        this.input = input;
        this.position = offset;
    }

    public void expectEnd() {
        if (position != input.length) {
            throw new IllegalArgumentException((input.length - position) + " bytes after the end of the command");
        }
    }

    public boolean isAtEnd() {
        return position == input.length;
    }

    public int rawByte() {
        if (position == input.length) {
            throw new IllegalArgumentException("the command is truncated at byte " + position);
        }
        return input[position++];
    }

    public long number() {
        long zigzag = varint();
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    public <T> T enumValue(T[] values) {
        int ordinal = rawByte();
        if (ordinal < 0 || ordinal >= values.length) {
            throw new IllegalArgumentException("unknown code " + ordinal + " at byte " + (position - 1));
        }
        return values[ordinal];
    }

    public boolean[] flags(int count) {
        int bits = rawByte();
        if (bits >>> count != 0) {
            throw new IllegalArgumentException("unknown flags " + bits + " at byte " + (position - 1));
        }
        boolean[] flags = new boolean[count];
        for (int bit = 0; bit < count; bit++) {
            flags[bit] = (bits >>> bit & 1) == 1;
        }
        return flags;
    }

    public byte[] bytes() {
        int size = length();
        byte[] value = Arrays.copyOfRange(input, position, position + size);
        position += size;
        return value;
    }

    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    public <T> List<T> list(ElementReader<T> reader) {
        int size = length(); // each element has at least one byte, so length() also limits the number of elements
        List<T> elements = new ArrayList<>(size);
        for (int index = 0; index < size; index++) {
            elements.add(reader.read());
        }
        return elements;
    }

    private int length() {
        long length = varint();
        if (length < 0 || length > input.length - position) {
            throw new IllegalArgumentException(
                    "length " + length + " exceeds the rest of the command at byte " + position);
        }
        return (int) length;
    }

    private long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = rawByte();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("unterminated number at byte " + position);
    }

    /** Reads one element of a list. */
    public interface ElementReader<T> {
        T read();
    }
}
