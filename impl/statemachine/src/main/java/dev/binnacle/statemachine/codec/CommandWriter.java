package dev.binnacle.statemachine.codec;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the fields of a command; {@link CommandReader} reads them. */
public final class CommandWriter {
    private final byte @Nullable [] buffer;
    private int size;

    private CommandWriter(byte @Nullable [] buffer) {
        this.buffer = buffer;
    }

    /** Runs {@code fields} twice, first only to count the bytes, so that each value is copied once. */
    public static byte[] write(Consumer<CommandWriter> fields) {
        CommandWriter counter = new CommandWriter(null);
        fields.accept(counter);
        byte[] bytes = new byte[counter.size];
        fields.accept(new CommandWriter(bytes));
        return bytes;
    }

    public CommandWriter rawByte(int value) {
        if (buffer != null) {
            buffer[size] = (byte) value;
        }
        size++;
        return this;
    }

    public CommandWriter number(long value) {
        return varint((value << 1) ^ (value >> 63));
    }

    public CommandWriter flags(boolean... flags) {
        int bits = 0;
        for (int bit = 0; bit < flags.length; bit++) {
            bits |= flags[bit] ? 1 << bit : 0;
        }
        return rawByte(bits);
    }

    public CommandWriter bytes(byte[] value) {
        varint(value.length);
        if (buffer != null) {
            System.arraycopy(value, 0, buffer, size, value.length);
        }
        size += value.length;
        return this;
    }

    public CommandWriter text(String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    public <T> CommandWriter list(List<T> elements, ElementWriter<? super T> writer) {
        varint(elements.size());
        elements.forEach(element -> writer.write(this, element));
        return this;
    }

    private CommandWriter varint(long value) {
        long remaining = value;
        while ((remaining & ~0x7fL) != 0) {
            rawByte((int) ((remaining & 0x7f) | 0x80));
            remaining >>>= 7;
        }
        return rawByte((int) remaining);
    }

    /** Writes one element of a list. */
    public interface ElementWriter<T> {
        void write(CommandWriter out, T element);
    }
}
