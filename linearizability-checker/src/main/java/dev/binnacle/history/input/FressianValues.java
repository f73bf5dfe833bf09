package dev.binnacle.history.input;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.fressian.FressianReader;
import org.fressian.Reader;
import org.fressian.TaggedObject;
import org.fressian.handlers.ReadHandler;
import org.jspecify.annotations.Nullable;

/** Reads values in Fressian, as {@link EdnReader} would return them if they were written in EDN. */
final class FressianValues {
    /** The fields of an event, in the order in which Jepsen writes them. The last one is a map of all others. */
    private static final List<String> EVENT_FIELDS = List.of("index", "time", "type", "process", "f", "value");

    private final Object nil;

    private FressianValues(Object nil) {
        this.nil = nil;
    }

    /** Stands for a value in another block of the file. */
    record BlockReference(int number) {}

    /** Reads all values up to the end of the stream. */
    static List<Object> readAll(InputStream in, Object nil) throws IOException {
        FressianValues values = new FressianValues(nil);
        FressianReader reader = new FressianReader(in, values::handler);
        List<Object> all = new ArrayList<>();
        while (true) {
            try {
                all.add(values.convert(reader.readObject()));
            } catch (EOFException e) {
                return all;
            }
        }
    }

    /** Returns {@code null} for tags that the library reads or returns as {@link TaggedObject}. */
    private @Nullable ReadHandler handler(Object tag) {
        return switch (tag.toString()) {
            case "key", "sym" ->
                (reader, name, count) -> {
                    Object namespace = reader.readObject();
                    return (namespace == null ? "" : namespace + "/") + reader.readObject();
                };
            case "byte" -> (reader, name, count) -> reader.readInt();
            case "block-ref" -> (reader, name, count) -> new BlockReference((int) reader.readInt());
            case "jepsen.history.Op" -> (reader, name, count) -> event(reader);
            default -> null;
        };
    }

    private SmallMap<Object> event(Reader reader) throws IOException {
        SmallMap<Object> event = new SmallMap<>();
        for (String field : EVENT_FIELDS) {
            event.add(field, convert(reader.readObject()));
        }
        if (convert(reader.readObject()) instanceof Map<?, ?> others) {
            others.forEach(event::add);
        }
        return event;
    }

    private Object convert(@Nullable Object value) {
        if (value == null) {
            return nil;
        }
        if (value instanceof TaggedObject tagged) {
            return content(tagged);
        }
        if (value instanceof BigInteger number) {
            return Numbers.of(number);
        }
        if (value instanceof BigDecimal || value instanceof Double || value instanceof Float) {
            Object number = Numbers.parse(value.toString());
            return number == null ? value : number;
        }
        if (value instanceof Number number) {
            return number.longValue();
        }
        if (value instanceof Map<?, ?> map && !(value instanceof SmallMap)) {
            SmallMap<Object> converted = new SmallMap<>();
            map.forEach((key, item) -> converted.add(convert(key), convert(item)));
            return converted;
        }
        if (value instanceof Set<?> set) {
            return new LinkedHashSet<>(convertAll(set));
        }
        return value instanceof Collection<?> list ? convertAll(list) : value;
    }

    private List<Object> convertAll(Collection<?> values) {
        List<Object> converted = new ArrayList<>(values.size());
        for (Object value : values) {
            converted.add(convert(value));
        }
        return List.copyOf(converted);
    }

    /** A tagged value is its content, as in EDN: a vector, a time as text, a set. */
    private Object content(TaggedObject tagged) {
        Object[] components = tagged.value;
        if (components.length != 1) {
            return convertAll(Arrays.asList(components)); // a map entry is a pair
        }
        Object content = convert(components[0]);
        boolean isSet = tagged.tag.toString().endsWith("-set");
        return isSet && content instanceof Collection<?> items ? new LinkedHashSet<>(items) : content;
    }
}
