package dev.binnacle.inspect.kubernetes;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Writes JSON values as YAML, with sorted fields as {@code kubectl} does, and reads them. */
public final class YamlText {
    /** Text that YAML 1.1 or Go's parser would read as a number, date or time. */
    private static final Pattern NUMBER_LIKE = Pattern.compile(
            "[-+]?(\\.?[0-9][0-9a-fA-FxXoObB_,:+-]*(\\.[0-9a-fA-F_+-]*)?([TtZz ].*)?|\\.(inf|nan))",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern KEYWORD =
            Pattern.compile("y|n|yes|no|on|off|true|false|null|~|<<|=", Pattern.CASE_INSENSITIVE);

    /** Looks like a number at its start, but no parser reads it as one. */
    private static final Pattern UID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private YamlText() {}

    /** Returns one document, which ends with a line end. */
    public static String of(JsonElement value) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(FlowStyle.BLOCK);
        options.setSplitLines(false);
        options.setMaxSimpleKeyLength(1024);
        StringWriter out = new StringWriter();
        new Yaml(options).serialize(node(value), out);
        return out.toString();
    }

    /** Reads one document; returns null's element if the text is not YAML, or has what JSON cannot express. */
    static JsonElement parse(String text) {
        try {
            return new Gson().toJsonTree(new Yaml(new JsonConstructor()).load(text));
        } catch (YAMLException | JsonParseException | IllegalArgumentException e) {
            return JsonNull.INSTANCE;
        }
    }

    /** Keeps times as texts, and refuses aliases of collections, which could contain themselves. */
    private static final class JsonConstructor extends SafeConstructor {
        JsonConstructor() {
            super(withoutAliases());
            yamlConstructors.put(Tag.TIMESTAMP, yamlConstructors.get(Tag.STR));
        }

        private static LoaderOptions withoutAliases() {
            LoaderOptions options = new LoaderOptions();
            options.setMaxAliasesForCollections(0);
            return options;
        }
    }

    private static Node node(JsonElement value) {
        if (value instanceof JsonObject object) {
            List<NodeTuple> fields = new ArrayList<>();
            new TreeMap<>(object.asMap())
                    .forEach((name, field) -> fields.add(new NodeTuple(text(name, false), node(field))));
            return new MappingNode(Tag.MAP, fields, fields.isEmpty() ? FlowStyle.FLOW : FlowStyle.BLOCK);
        }
        if (value instanceof JsonArray list) {
            List<Node> elements = new ArrayList<>();
            list.forEach(element -> elements.add(node(element)));
            return new SequenceNode(Tag.SEQ, elements, elements.isEmpty() ? FlowStyle.FLOW : FlowStyle.BLOCK);
        }
        if (value instanceof JsonPrimitive primitive && primitive.isString()) {
            return text(primitive.getAsString(), true);
        }
        String text = value.toString();
        boolean isDecimal = text.matches("-?[0-9]+[.eE].*");
        Tag tag = value.isJsonNull()
                ? Tag.NULL
                : ((JsonPrimitive) value).isBoolean() ? Tag.BOOL : isDecimal ? Tag.FLOAT : Tag.INT;
        return new ScalarNode(tag, text, null, null, ScalarStyle.PLAIN);
    }

    private static ScalarNode text(String text, boolean mayHaveLines) {
        boolean isAmbiguous = text.isEmpty()
                || (NUMBER_LIKE.matcher(text).matches() && !UID.matcher(text).matches())
                || KEYWORD.matcher(text).matches();
        ScalarStyle style = isAmbiguous
                ? ScalarStyle.DOUBLE_QUOTED
                : mayHaveLines && text.contains("\n") ? ScalarStyle.LITERAL : ScalarStyle.PLAIN;
        return new ScalarNode(Tag.STR, text, null, null, style);
    }
}
