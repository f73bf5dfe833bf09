package dev.binnacle.store.cluster;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.binnacle.statemachine.members.ClusterMember;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Reads and writes a member as the JSON object in etcd's members table. Empty fields are omitted. */
public final class MemberJson {
    private static final Set<String> FIELDS =
            Set.of("id", "name", "peerURLs", "clientURLs", "isLearner", "generation", "isHealing");

    private MemberJson() {}

    /** Not through Gson, because the bytes must be those of Go's encoder. */
    static String write(ClusterMember member) {
        StringBuilder out = new StringBuilder("{\"id\":").append(Long.toUnsignedString(member.memberId()));
        out.append(",\"peerURLs\":");
        strings(out, member.peerUrls());
        if (member.isLearner()) {
            out.append(",\"isLearner\":true");
        }
        if (!member.name().isEmpty()) {
            string(out.append(",\"name\":"), member.name());
        }
        if (!member.clientUrls().isEmpty()) {
            strings(out.append(",\"clientURLs\":"), member.clientUrls());
        }
        if (member.generation() > 0) { // not fields of etcd, which ignores them
            out.append(",\"generation\":")
                    .append(member.generation())
                    .append(",\"isHealing\":")
                    .append(member.isHealing());
        }
        return out.append('}').toString();
    }

    /** @throws IllegalArgumentException if the text is not a valid member */
    public static ClusterMember read(String text) {
        try {
            JsonObject json = JsonParser.parseString(text).getAsJsonObject();
            for (String field : json.keySet()) {
                if (!FIELDS.contains(field)) {
                    throw new JsonParseException("unknown field " + field);
                }
            }
            return new ClusterMember(
                    field(json, "id")
                            .map(id -> Long.parseUnsignedLong(id.getAsString()))
                            .orElse(0L),
                    field(json, "name").map(JsonElement::getAsString).orElse(""),
                    urls(json, "peerURLs"),
                    urls(json, "clientURLs"),
                    field(json, "isLearner").map(JsonElement::getAsBoolean).orElse(false),
                    new ClusterMember.Healing(
                            field(json, "generation").map(JsonElement::getAsInt).orElse(0),
                            field(json, "isHealing")
                                    .map(JsonElement::getAsBoolean)
                                    .orElse(false)));
        } catch (JsonParseException | IllegalStateException | UnsupportedOperationException e) {
            throw new IllegalArgumentException("invalid member record " + text + ": " + e.getMessage(), e);
        }
    }

    private static Optional<JsonElement> field(JsonObject json, String name) {
        return Optional.ofNullable(json.get(name)).filter(value -> !value.isJsonNull());
    }

    private static List<String> urls(JsonObject json, String name) {
        return field(json, name).stream()
                .flatMap(urls -> urls.getAsJsonArray().asList().stream())
                .map(JsonElement::getAsString)
                .toList();
    }

    private static void strings(StringBuilder out, List<String> values) {
        out.append('[');
        for (int index = 0; index < values.size(); index++) {
            string(index == 0 ? out : out.append(','), values.get(index));
        }
        out.append(']');
    }

    private static void string(StringBuilder out, String value) {
        out.append('"');
        for (int index = 0; index < value.length(); index++) {
            char letter = value.charAt(index);
            if (letter == '"' || letter == '\\') {
                out.append('\\').append(letter);
            } else if (letter < ' ' || letter == '<' || letter == '>' || letter == '&') {
                // Go's JSON encoder also escapes these three characters.
                out.append(String.format(Locale.ROOT, "\\u%04x", (int) letter));
            } else {
                out.append(letter);
            }
        }
        out.append('"');
    }
}
