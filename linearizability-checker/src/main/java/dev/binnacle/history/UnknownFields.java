package dev.binnacle.history;

import dev.binnacle.history.input.SmallMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The fields of JSON records that their format does not define. Most are notes, such as the node that a client called.
 * But one may be a defined field under a wrong name, whose content would go unjudged. So a field raises a doubt if the
 * record lacks a field with a similar name, or if all such records lack a field that they are usually made for.
 */
public final class UnknownFields {
    private static final int NAMED_MAX = 8;
    private static final int REMEMBERED_MAX = 10_000;
    private static final int STEM_LENGTH_MIN = 3;

    private static final Map<String, String> SYNONYMS = Map.of(
            "input", "value",
            "arg", "value",
            "args", "value",
            "argument", "value",
            "output", "result",
            "response", "result",
            "object", "key",
            "register", "key",
            "startrevision", "at");

    private final Set<String> names = new TreeSet<>();
    private final Map<String, List<String>> similarFields = new HashMap<>(); // by the kind and the unknown name
    private final Map<String, String> misnamed = new LinkedHashMap<>(); // doubts, by the kind and the lacking field
    private final Map<String, String> lacking = new LinkedHashMap<>(); // likewise
    private final Set<String> present = new HashSet<>();

    /**
     * A kind of record.
     *
     * @param fields those that the checker judges in it
     * @param usual those of them that such records have unless they are misnamed, with their types
     */
    public record Kind(String name, List<String> fields, Map<String, Class<?>> usual) {}

    /** Whether the record has a field that is neither defined nor marked as a note by an underscore. */
    public static boolean occurIn(Map<?, ?> record, Set<String> defined) {
        if (record instanceof SmallMap<?> fields) {
            for (int index = 0; index < fields.size(); index++) {
                if (isUnknown(fields.keyAt(index).toString(), defined)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isUnknown(String name, Set<String> defined) {
        return !defined.contains(name) && !name.startsWith("_");
    }

    /** Notes a record for which {@link #occurIn} holds. */
    public void add(Map<?, ?> record, Set<String> defined, Kind kind, long line) {
        for (Map.Entry<?, ?> field : record.entrySet()) {
            String name = field.getKey().toString();
            if (kind.usual.containsKey(name)) {
                present.add(kind.name + " " + name);
            } else if (isUnknown(name, defined)) {
                if (names.size() < NAMED_MAX) {
                    names.add(name);
                }
                for (String similar : similarFields(name, kind)) {
                    if (!record.containsKey(similar)) {
                        addDoubt(misnamed, kind, similar, name, line);
                    }
                }
                kind.usual.forEach((usual, type) -> {
                    if (!record.containsKey(usual) && type.isInstance(field.getValue())) {
                        addDoubt(lacking, kind, usual, name, line);
                    }
                });
            }
        }
    }

    private static void addDoubt(Map<String, String> doubts, Kind kind, String field, String unknown, long line) {
        if (doubts.size() < REMEMBERED_MAX) {
            doubts.computeIfAbsent(
                    kind.name + " " + field,
                    each -> "the " + kind.name + " in line " + line + " has no \"" + field + "\", but a field \""
                            + unknown + "\" that the format does not define. Give it the right name, or call it \"_"
                            + unknown + "\" if it is only a note");
        }
    }

    private List<String> similarFields(String name, Kind kind) {
        if (similarFields.size() > REMEMBERED_MAX) {
            similarFields.clear();
        }
        return similarFields.computeIfAbsent(
                kind.name + " " + name,
                each -> kind.fields.stream()
                        .filter(field -> resembles(name, field))
                        .toList());
    }

    /** As {@code rev}, {@code header_revision} and {@code revisoin} resemble {@code revision}. */
    private static boolean resembles(String unknown, String defined) {
        String field = defined.toLowerCase(Locale.ROOT);
        List<String> words = Arrays.stream(unknown.split("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])", -1))
                .map(word -> word.toLowerCase(Locale.ROOT))
                .filter(word -> !word.isEmpty())
                .toList();
        String whole = String.join("", words);
        return (!whole.isEmpty() && field.startsWith(whole))
                || field.equals(SYNONYMS.get(whole))
                || Arrays.equals(
                        whole.chars().sorted().toArray(), field.chars().sorted().toArray())
                || words.stream()
                        .anyMatch(word -> word.equals(field)
                                || word.equals(field + "s")
                                || (word.length() >= STEM_LENGTH_MIN
                                        && field.equals(defined)
                                        && field.startsWith(word)));
    }

    /** Some of the names. */
    Set<String> names() {
        return names;
    }

    List<String> doubts() {
        Map<String, String> all = new LinkedHashMap<>(lacking);
        all.keySet().removeAll(present);
        all.putAll(misnamed);
        List<String> doubts = new ArrayList<>(all.values());
        return doubts.subList(0, Math.min(NAMED_MAX, doubts.size()));
    }
}
