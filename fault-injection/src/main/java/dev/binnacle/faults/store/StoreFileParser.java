package dev.binnacle.faults.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a {@link StoreFile}: one keyword and its value on each line. A final backslash continues a line. */
final class StoreFileParser {
    private static final long SIZE_BYTES_MAX = 64 << 10;

    private final Path path;
    private final Set<String> seenKeywords = new HashSet<>();
    private final Set<Deviation> accepted = EnumSet.noneOf(Deviation.class);
    private String name = "";
    private String version = "";
    private @Nullable CommandTemplate start;
    private @Nullable CommandTemplate before;
    private int memberCount;
    private boolean isKubernetes;

    StoreFileParser(Path path) {
        this.path = path;
    }

    StoreFile parse() throws IOException {
        if (!Files.isRegularFile(path) || !Files.isReadable(path) || Files.size(path) > SIZE_BYTES_MAX) {
            throw new IOException(path
                    + " is not a readable text file of at most 64 KiB; --store takes a file with"
                    + " lines such as 'name kine' and 'start ./kine --listen-address {client}'");
        }
        int number = 1;
        for (String line : TextFile.read(path).replace("\r", "").split("(?<!\\\\)\n", -1)) {
            try {
                parseLine(line.replace("\\\n", "").strip());
            } catch (IllegalArgumentException e) {
                String space = line.contains("\u00A0") ? " (the line has a non-breaking space, U+00A0)" : "";
                throw new IOException(path + ", line " + number + ": " + e.getMessage() + space, e);
            }
            number += line.split("\n", -1).length;
        }
        if (name.isEmpty() || start == null) {
            throw new IOException(path + " has no line '" + (start == null ? "start COMMAND" : "name NAME") + "'");
        }
        int defaultCount = start.uses("peers") ? 3 : 1;
        return new StoreFile(
                path.toAbsolutePath(),
                name,
                version,
                start,
                before,
                memberCount > 0 ? memberCount : defaultCount,
                new StoreApi(isKubernetes, accepted));
    }

    private void parseLine(String line) {
        if (line.isEmpty() || line.startsWith("#")) {
            return;
        }
        String keyword = line.split("\\s", 2)[0];
        String command = line.substring(keyword.length()).strip(); // the shell finds the comments in a command
        String value = command.replaceAll("#.*", "").strip();
        if (value.isEmpty()) {
            throw new IllegalArgumentException("expected a value after '" + keyword + "'");
        }
        if (!seenKeywords.add(keyword) && !keyword.equals("accept")) {
            throw new IllegalArgumentException("'" + keyword + "' occurs twice; remove one of the lines");
        }
        switch (keyword) {
            case "name" -> name = matching(value, "\\w[\\w.+-]*", "one word of letters, digits, dots and hyphens");
            case "version" -> version = value;
            case "start" -> start = parseStart(command);
            case "before" -> before = CommandTemplate.parse(command, List.of("run"));
            case "nodes" -> memberCount = Integer.parseInt(matching(value, "[1-7]", "a number from 1 to 7"));
            case "api" ->
                isKubernetes =
                        matching(value, "etcd|kubernetes", "etcd or kubernetes").equals("kubernetes");
            case "accept" ->
                Stream.of(value.split("\\s+", -1)).map(Deviation::of).forEach(accepted::add);
            default ->
                throw new IllegalArgumentException("unknown keyword '" + keyword
                        + "'; expected name, version, start, before, nodes, api or accept");
        }
    }

    private static CommandTemplate parseStart(String command) {
        CommandTemplate template = CommandTemplate.parse(command, StoreFile.PLACEHOLDERS);
        if (!template.uses("client")) {
            throw new IllegalArgumentException(
                    "the command needs {client}, the address on which the member listens for clients");
        }
        return template;
    }

    private static String matching(String value, String pattern, String expected) {
        if (!value.matches(pattern)) {
            throw new IllegalArgumentException("expected " + expected + ", but found '" + value + "'");
        }
        return value;
    }
}
