package dev.binnacle.harness;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The faults of a run as text, one in each line, such as {@code at 1.2s kill n2 for 3.4s while n2 leads}. */
final class FaultFile {
    private static final String TIME = "\\d{1,9}(?:\\.\\d{1,3})?s|\\d{1,9}ms";
    private static final Pattern LINE =
            Pattern.compile("at (?<at>" + TIME + ") (?<name>.+?) (?<targets>n\\d+(?:,n\\d+)*)" + "(?: for (?<length>"
                    + TIME + "))?(?: while (?<leader>n\\d+) leads)?");

    private FaultFile() {}

    /** @param atNs counted from the moment at which the system first served */
    static String lineOf(Injection injection, long atNs, long lengthNs) {
        return "at " + seconds(atNs / 1_000_000) + " "
                + inOneLine(injection.fault().name()) + " "
                + String.join(",", injection.targets())
                + (injection.kind() == Fault.Kind.ACTION ? "" : " for " + seconds(Math.max(1, lengthNs / 1_000_000)))
                + (injection.dependsOnRoles() ? " while " + injection.leader() + " leads" : "");
    }

    private static String seconds(long ms) {
        return BigDecimal.valueOf(ms, 3).stripTrailingZeros().toPlainString() + "s";
    }

    private static String inOneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    static String textOf(List<String> lines, long seed) {
        return "# The faults of a run with the seed " + seed
                + ", for FaultTest.replay. You may delete and change lines.\n"
                + "# Times count from when the system first served.\n"
                + "# If another node leads than a line says, the two change places.\n"
                + String.join("\n", lines) + "\n";
    }

    /**
     * Returns at least one entry, in the order of their times.
     *
     * @param faults those of the test, which the lines name
     * @throws IllegalArgumentException with the line that is wrong
     */
    static List<Schedule.Entry> read(Path file, List<Fault> faults, List<String> nodes) {
        List<String> lines;
        try {
            lines = Files.readAllLines(file);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read the faults in " + file.toAbsolutePath() + ": " + e, e);
        }
        List<Schedule.Entry> entries = new ArrayList<>();
        for (int index = 0; index < lines.size(); index++) {
            String line = inOneLine(lines.get(index));
            try {
                if (!line.isEmpty() && !line.startsWith("#")) {
                    entries.add(parse(line, faults, nodes));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(file + ", line " + (index + 1) + ": " + e.getMessage(), e);
            }
        }
        if (entries.isEmpty()) {
            throw new IllegalArgumentException(file + " has no fault; leave out replay(...) to let the seed draw them");
        }
        entries.sort(Comparator.comparingLong(entry -> entry.scheduled().atNs()));
        return entries;
    }

    private static Schedule.Entry parse(String line, List<Fault> faults, List<String> nodes) {
        Matcher words = LINE.matcher(line);
        if (!words.matches()) {
            throw new IllegalArgumentException(
                    "expected a line such as 'at 1.5s kill n1,n2 for 3s while n1 leads', not '" + line + "'");
        }
        List<String> targets = List.of(words.group("targets").split(",", -1));
        String leader = Objects.requireNonNullElse(words.group("leader"), "");
        if (!nodes.containsAll(targets) || !(leader.isEmpty() || nodes.contains(leader))) {
            throw new IllegalArgumentException("the test has only the nodes " + String.join(", ", nodes));
        }
        Fault fault = find(words.group("name"), words.group("targets"), faults);
        String length = words.group("length");
        if (length == null && fault.kind() != Fault.Kind.ACTION) {
            throw new IllegalArgumentException("'" + fault.name() + "' needs a length, as in 'for 3s'");
        }
        Fault fixed = length == null ? fault : fault.lasting(parseTime(length));
        return Schedule.Entry.of(
                new Injection(fixed, targets.stream().distinct().toList(), leader, 0),
                parseTime(words.group("at")).toNanos(),
                fixed.length().orElse(Duration.ZERO).toNanos(),
                Schedule.Occasion.REPLAY);
    }

    /** The library's faults of one name have the same code, but those of the test need not. */
    private static Fault find(String name, String targets, List<Fault> faults) {
        List<Fault> named = faults.stream()
                .filter(each -> inOneLine(each.name()).equals(name))
                .toList();
        if (named.isEmpty()) {
            throw new IllegalArgumentException("the test has no fault '" + name + "', only "
                    + faults.stream().map(Fault::name).distinct().toList() + "; add it with faults(...)");
        }
        List<Fault> aimed = named.stream()
                .filter(each -> each.target().expression().equals(targets))
                .toList();
        List<Fault> candidates = aimed.isEmpty() ? named : aimed;
        if (!candidates.stream().allMatch(candidates.getFirst()::hasCodeOf)) {
            throw new IllegalArgumentException("the test has several faults '" + name + "'; give each its own name");
        }
        return candidates.stream()
                .min(Comparator.comparing(each -> each.target().isFixed()))
                .orElseThrow();
    }

    private static Duration parseTime(String text) {
        BigDecimal number = new BigDecimal(text.replaceAll("m?s", ""));
        return Duration.ofMillis(
                number.movePointRight(text.endsWith("ms") ? 0 : 3).longValue());
    }
}
