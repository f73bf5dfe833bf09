package dev.binnacle.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * The syntax of a config file: YAML or JSON, in UTF-8 or, after a byte order mark, in UTF-16. Its nodes keep the text
 * as it was typed.
 */
final class ConfigDocument {
    static final int SIZE_BYTES_MAX = 16 << 20;

    /** The limit of the parser for a document. Its time for one line grows with the square of the length. */
    static final int CHARACTERS_MAX = 3 << 20;

    private final Path file;
    private final String text;
    private final Predicate<String> mayHoldSecret;
    private final Values values = new Values();

    /** The text as the parser counts it; filled at the first need. */
    private int[] codePoints = new int[0];

    /** Gives access to single steps of the library. */
    private static final class Values extends SafeConstructor {
        Values() {
            super(new LoaderOptions());
        }

        Object valueOf(ScalarNode node) {
            return constructObject(node);
        }

        List<NodeTuple> entriesOf(MappingNode node) {
            flattenMapping(node);
            return node.getValue();
        }
    }

    private ConfigDocument(Path file, String text, Predicate<String> mayHoldSecret) {
        this.mayHoldSecret = mayHoldSecret;
        this.file = file;
        this.text = text;
    }

    /** @param mayHoldSecret tells the lines of which no message may quote a part */
    static ConfigDocument read(Path file, Predicate<String> mayHoldSecret) throws ConfigException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(SIZE_BYTES_MAX + 1);
            if (bytes.length > SIZE_BYTES_MAX) {
                throw invalid(file, "it is larger than the limit of " + (SIZE_BYTES_MAX >> 20) + " MiB");
            }
            StringWriter text = new StringWriter();
            try (Reader reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
                reader.transferTo(text);
            }
            return new ConfigDocument(file, text.toString(), mayHoldSecret);
        } catch (NoSuchFileException e) {
            throw invalid(file, "there is no such file");
        } catch (CharacterCodingException e) {
            throw invalid(file, "not YAML: it is not text in UTF-8; save it in that encoding");
        } catch (IOException e) {
            throw invalid(file, "cannot read it (" + e.getMessage() + ")");
        }
    }

    /** The settings of the one document that has any. Editors and templates leave empty ones before and after it. */
    List<NodeTuple> settings() throws ConfigException {
        if (text.lines().anyMatch(line -> line.codePointCount(0, line.length()) > CHARACTERS_MAX)) {
            throw invalid("a line is longer than the limit of " + CHARACTERS_MAX + " characters");
        }
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(CHARACTERS_MAX);
        MappingNode settings = null;
        try {
            for (Node document : new Yaml(options).composeAll(new StringReader(text))) {
                if (document.getTag().equals(Tag.NULL)) {
                    continue;
                }
                if (!(document instanceof MappingNode map)) {
                    throw malformed("it is not a map of settings; write one 'flag-name: value' per line");
                }
                if (settings != null) {
                    throw malformed("a second document begins in line " + lineOf(map) + "; remove the --- above it");
                }
                settings = map;
            }
        } catch (YAMLException e) {
            throw notYaml(e);
        }
        return settings == null ? List.of() : entriesOf(settings);
    }

    /** With those of merge keys. Of a key that is given twice, the last counts. */
    List<NodeTuple> entriesOf(MappingNode map) throws ConfigException {
        try {
            return values.entriesOf(map);
        } catch (YAMLException | IllegalArgumentException e) {
            throw notYaml(e);
        }
    }

    /** What YAML 1.1 makes of a scalar: a text, a number, a boolean or a date. */
    Object valueOf(ScalarNode node) throws ConfigException {
        try {
            return values.valueOf(node);
        } catch (YAMLException e) {
            throw notYaml(e);
        } catch (IllegalArgumentException e) {
            return node.getValue(); // it only looks like a number, as 0x_ does
        }
    }

    /** The content of a scalar, and the characters of a list or map, with its brackets. */
    String typed(Node node) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        if (codePoints.length == 0) {
            codePoints = text.codePoints().toArray();
        }
        int start = node.getStartMark().getIndex();
        return new String(codePoints, start, node.getEndMark().getIndex() - start).strip();
    }

    static int lineOf(Node node) {
        return node.getStartMark().getLine() + 1;
    }

    private ConfigException notYaml(RuntimeException failure) {
        if (failure instanceof MarkedYAMLException e) {
            Mark mark = e.getProblemMark();
            if (mark == null) {
                return malformed("not YAML: " + e.getProblem());
            }
            boolean isSecret = text.lines().skip(mark.getLine()).limit(1).anyMatch(mayHoldSecret);
            return malformed("not YAML: " + (isSecret ? "a value may need single quotes" : e.getProblem()) + " in line "
                    + (mark.getLine() + 1));
        }
        return malformed("not YAML: "
                + String.valueOf(failure.getMessage()).lines().findFirst().orElse("unreadable"));
    }

    /** For a fault of the structure, whose cause is often a character that only looks like a space. */
    ConfigException malformed(String reason) {
        String space = firstFalseSpace();
        return invalid(space == null ? reason : reason + "; " + space);
    }

    private @Nullable String firstFalseSpace() {
        List<String> lines = text.lines().toList();
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            int comment = line.startsWith("#") ? 0 : line.indexOf(" #");
            String name = InvisibleCharacters.firstIn(comment < 0 ? line : line.substring(0, comment));
            if (name != null) {
                return "line " + (index + 1) + " has " + name + ", which YAML does not take for a space";
            }
        }
        return null;
    }

    private ConfigException invalid(String reason) {
        return invalid(file, reason);
    }

    private static ConfigException invalid(Path file, String reason) {
        return ConfigException.invalid("error loading config file " + file + ": " + reason);
    }
}
