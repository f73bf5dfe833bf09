package dev.binnacle.checker.etcd;

import dev.binnacle.history.Nil;
import dev.binnacle.history.Shape;
import dev.binnacle.history.input.Numbers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Typed access to the fields of a JSON object. An absent field has the zero value of its type. */
record EtcdJsonFields(Map<?, ?> map) {
    static EtcdJsonFields of(Object value) throws IOException {
        if (value instanceof Map<?, ?> map) {
            return new EtcdJsonFields(map);
        }
        throw new IOException("expected an object, found " + value);
    }

    boolean has(String name) {
        Object value = map.get(name);
        return value != null && value != Nil.NIL;
    }

    String text(String name) throws IOException {
        Object value = map.get(name);
        if (value instanceof Map || value instanceof List) {
            throw new IOException("\"" + name + "\" must be a string, not " + Shape.text(value));
        }
        return value == null || value == Nil.NIL ? "" : value.toString();
    }

    long number(String name, long absent) throws IOException {
        Object value = map.get(name);
        if (value == null || value == Nil.NIL) {
            return absent;
        }
        Long number = Numbers.whole(value); // JSON of protocol buffers has 64-bit numbers as text
        if (number != null) {
            return number;
        }
        throw new IOException("\"" + name + "\" must be a whole number, not " + value);
    }

    boolean flag(String name) throws IOException {
        if (has(name) && !(map.get(name) instanceof Boolean)) {
            throw new IOException(
                    "\"" + name + "\" must be true or false, not " + Shape.text(Objects.requireNonNull(map.get(name))));
        }
        return Boolean.TRUE.equals(map.get(name));
    }

    List<?> list(String name) throws IOException {
        Object value = map.get(name);
        if (value == null || value == Nil.NIL) {
            return List.of();
        }
        if (value instanceof List<?> list) {
            return list;
        }
        throw new IOException("\"" + name + "\" must be an array, not " + value);
    }

    EtcdJsonFields object(String name) throws IOException {
        Object value = map.get(name);
        return value == null || value == Nil.NIL ? new EtcdJsonFields(Map.of()) : of(value);
    }
}
