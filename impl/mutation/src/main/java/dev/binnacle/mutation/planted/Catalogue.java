package dev.binnacle.mutation.planted;

import dev.binnacle.mutation.planted.BugCheck.CheckKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the planted bugs. The README of this module describes their notation. */
final class Catalogue {
    static final String FOLDER = "impl/mutation/catalogue";

    private Catalogue() {}

    /** @throws IllegalArgumentException with the file and the entry, if one is not well formed */
    static List<PlantedBug> read(Path folder) throws IOException {
        Map<String, PlantedBug> bugs = new LinkedHashMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                for (PlantedBug bug : parse(String.valueOf(file.getFileName()), Files.readString(file))) {
                    if (bugs.put(bug.name(), bug) != null) {
                        throw new IllegalArgumentException(bug.file() + ": the name " + bug.name() + " is used twice");
                    }
                }
            }
        }
        return List.copyOf(bugs.values());
    }

    static List<PlantedBug> parse(String file, String text) {
        String joined = text.replaceAll("(?m)^ *#.*$", "").replaceAll("\\R {5,}", " ");
        List<PlantedBug> bugs = new ArrayList<>();
        for (String entry : joined.split("(?m)^(?=\\S)", -1)) {
            List<String> lines = entry.lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
            try {
                if (!lines.isEmpty()) {
                    bugs.add(parseEntry(file, lines.iterator()));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(file + ", " + lines.get(0) + ": " + e.getMessage(), e);
            }
        }
        return bugs;
    }

    private static PlantedBug parseEntry(String file, Iterator<String> lines) {
        String name = valueOf("mutant", lines);
        require(name.matches("[a-z0-9-]+"), "a name has only small letters, digits and hyphens");
        require(!valueOf("why", lines).isEmpty(), "'why' must say what goes wrong");
        List<SourceEdit> edits = new ArrayList<>();
        List<BugCheck> checks = new ArrayList<>();
        String type = "";
        boolean isSetup = false;
        while (lines.hasNext()) {
            String[] line = lines.next().split(" +", 2);
            require(line.length == 2, "'" + line[0] + "' needs a value");
            switch (line[0]) {
                case "in", "setup" -> {
                    type = line[1];
                    isSetup = line[0].equals("setup");
                }
                case "replace" -> {
                    require(!type.isEmpty(), "expected a line 'in' before 'replace'");
                    edits.add(new SourceEdit(type, line[1], valueOf("by", lines), isSetup));
                }
                default -> checks.add(BugCheck.parse(CheckKind.of(line[0]), line[1]));
            }
        }
        require(!edits.stream().allMatch(SourceEdit::isSetup) && !checks.isEmpty(), "expected a change and a check");
        return new PlantedBug(file, name, List.copyOf(edits), List.copyOf(checks));
    }

    private static String valueOf(String word, Iterator<String> lines) {
        String line = lines.hasNext() ? lines.next() + " " : "";
        require(line.startsWith(word + " "), "expected a line '" + word + "'");
        return line.substring(word.length()).strip();
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
