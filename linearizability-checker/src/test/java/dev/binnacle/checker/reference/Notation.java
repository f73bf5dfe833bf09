package dev.binnacle.checker.reference;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes values as JSON and as EDN. {@code null} is nil, and a word in lower case is a keyword in EDN. */
final class Notation {
    private Notation() {}

    static String json(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return join(
                    map.entrySet(),
                    each -> json(each.getKey().toString()) + ":" + json(each.getValue()),
                    ",",
                    "{",
                    "}");
        }
        if (value instanceof Collection<?> items) {
            return join(items, Notation::json, ",", "[", "]");
        }
        return value instanceof String text ? '"' + text.replace("\0", "\\u0000") + '"' : String.valueOf(value);
    }

    static String edn(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return join(map.entrySet(), each -> edn(each.getKey()) + " " + edn(each.getValue()), ", ", "{", "}");
        }
        if (value instanceof Collection<?> items) {
            return join(items, Notation::edn, " ", value instanceof Set ? "#{" : "[", value instanceof Set ? "}" : "]");
        }
        if (value instanceof String text) {
            return !text.isEmpty() && Character.isLowerCase(text.charAt(0)) ? ":" + text : json(text);
        }
        return value == null ? "nil" : value.toString();
    }

    private static <T> String join(
            Collection<T> items, Function<T, String> text, String comma, String open, String close) {
        return items.stream().map(text).collect(Collectors.joining(comma, open, close));
    }
}
