package dev.binnacle.history.input;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the history in {@code test.jepsen}, Jepsen's binary format of versions 0 and 1. The file consists of blocks,
 * which an index block numbers; the root block is the map of the test. Its history is a block of its own or a vector of
 * blocks. Values are encoded with Fressian.
 */
public final class JepsenFile {
    private static final String MAGIC = "JEPSEN";

    /** The magic text and the first byte of the version, which no text has. */
    static final int START_BYTES = MAGIC.length() + 1;

    private static final int VERSION_MAX = 1;
    private static final int INDEX_OFFSET_AT = MAGIC.length() + 4;
    /** Length, checksum and type, which has 16 bytes, of which two are used. */
    private static final int HEADER_BYTES = 8 + 4 + 16;

    private static final int TYPE_AT = 8 + 4;
    private static final int INDEX = 1;
    private static final int FRESSIAN = 2;
    private static final int PARTIAL_MAP = 3;
    private static final int FRESSIAN_STREAM = 4;
    private static final int BIG_VECTOR = 5;

    private final ByteBuffer file;
    private final Object nil;
    private final Map<Integer, Integer> offsets = new HashMap<>(); // by number of the block

    private JepsenFile(byte[] bytes, Object nil) {
        this.file = ByteBuffer.wrap(bytes);
        this.nil = nil;
    }

    /** Whether the first bytes are those of such a file. */
    public static boolean fits(String head) {
        return head.startsWith(MAGIC + "\0");
    }

    /** Returns the events of the history. */
    public static List<Object> readHistory(InputStream in, Object nil) throws IOException {
        try {
            return new JepsenFile(in.readAllBytes(), nil).history();
        } catch (BufferUnderflowException | IndexOutOfBoundsException | EOFException e) {
            throw new IOException("the file is truncated", e);
        } catch (NoClassDefFoundError e) {
            throw new IOException(
                    "the library org.fressian:fressian is not on the class path; the same history is in history.edn",
                    e);
        }
    }

    private List<Object> history() throws IOException {
        int version = file.getInt(MAGIC.length());
        if (version > VERSION_MAX) {
            throw new IOException("version " + version + " of Jepsen's format is not supported; the same history is in"
                    + " history.edn");
        }
        ByteBuffer index = block((int) file.getLong(INDEX_OFFSET_AT), INDEX);
        int root = index.getInt();
        while (index.hasRemaining()) {
            offsets.put(index.getInt(), (int) index.getLong());
        }
        Object test = value(root);
        Object history = test instanceof Map<?, ?> map ? map.get("history") : null;
        if (history == null) {
            throw new IOException("the test has no history");
        }
        List<Object> events = new ArrayList<>();
        collect(history, events);
        return events;
    }

    private void collect(Object history, List<Object> events) throws IOException {
        if (history instanceof FressianValues.BlockReference reference) {
            collect(value(reference.number()), events);
        } else if (history instanceof List<?> list) {
            events.addAll(list);
        }
    }

    private Object value(int number) throws IOException {
        Integer offset = offsets.get(number);
        if (offset == null) {
            throw new IOException("the file has no block " + number);
        }
        ByteBuffer data = block(offset, 0);
        return switch (file.getShort(offset + TYPE_AT)) {
            case FRESSIAN -> first(FressianValues.readAll(stream(data), nil));
            case PARTIAL_MAP -> {
                data.getInt(); // the block with the rest of the map, which has the results
                yield first(FressianValues.readAll(stream(data), nil));
            }
            case FRESSIAN_STREAM -> FressianValues.readAll(stream(data), nil);
            case BIG_VECTOR -> {
                List<Object> items = new ArrayList<>();
                data.getLong(); // the number of items
                while (data.hasRemaining()) {
                    data.getLong(); // the index of the first item in the chunk
                    collect(value(data.getInt()), items);
                }
                yield items;
            }
            default -> throw new IOException("block " + number + " has an unknown type");
        };
    }

    private Object first(List<Object> values) {
        return values.isEmpty() ? nil : values.get(0);
    }

    /** @param type the expected one; 0 for any */
    private ByteBuffer block(int offset, int type) throws IOException {
        int length = (int) file.getLong(offset);
        if (length < HEADER_BYTES || (type > 0 && file.getShort(offset + TYPE_AT) != type)) {
            throw new IOException("there is no block at byte " + offset + "; the test may have ended early");
        }
        return file.slice(offset + HEADER_BYTES, length - HEADER_BYTES);
    }

    private static InputStream stream(ByteBuffer data) {
        return new ByteArrayInputStream(data.array(), data.arrayOffset() + data.position(), data.remaining());
    }
}
