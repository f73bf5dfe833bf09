package dev.binnacle.system.e2e.wire;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** The list of the intended differences. Any other difference is a finding, and so is an entry that is not needed. */
final class WireDifferences {
    private final List<Entry> entries = new ArrayList<>();

    private record Entry(String protocols, String cases, String aspect, String etcd, String binnacle) {
        boolean covers(String name, String itsAspect, String ofEtcd, String ofBinnacle) {
            return Pattern.matches(cases, name)
                    && Pattern.matches(aspect, itsAspect)
                    && Pattern.matches(etcd, ofEtcd)
                    && Pattern.matches(binnacle, ofBinnacle);
        }
    }

    /** Reads the entries of one protocol. */
    WireDifferences(Path file, String protocol) throws IOException {
        for (String block :
                Files.readString(file).replaceAll("(?m)^#.*\n", "").strip().split("\n\n+", -1)) {
            Map<String, String> fields = new HashMap<>();
            for (String line : block.replaceAll("\n +", " ").split("\n", -1)) {
                String[] nameAndValue = line.split(" +", 2);
                fields.put(nameAndValue[0], nameAndValue[1]);
            }
            var _ = field(fields, "reason");
            Entry entry = new Entry(
                    field(fields, "in"),
                    field(fields, "cases"),
                    field(fields, "aspect"),
                    field(fields, "etcd"),
                    field(fields, "binnacle"));
            if (entry.protocols.contains(protocol)) {
                entries.add(entry);
            }
        }
    }

    private static String field(Map<String, String> fields, String name) {
        return Objects.requireNonNull(fields.get(name), () -> "the difference " + fields + " lacks its " + name);
    }

    List<String> findingsOf(Transcript etcd, Transcript binnacle) {
        if (!etcd.cases().keySet().equals(binnacle.cases().keySet())) {
            return List.of("the transcript of etcd has other cases; record it again");
        }
        List<String> findings = new ArrayList<>();
        Set<Entry> spare = new LinkedHashSet<>(entries);
        etcd.cases().forEach((name, expected) -> {
            Map<String, String> actual = binnacle.cases().getOrDefault(name, Map.of());
            for (String aspect : Transcript.aspectsOf(expected, actual)) {
                String ofEtcd = expected.getOrDefault(aspect, Transcript.ABSENT);
                String ofBinnacle = actual.getOrDefault(aspect, Transcript.ABSENT);
                if (ofEtcd.equals(ofBinnacle)) {
                    continue;
                }
                entries.stream()
                        .filter(entry -> entry.covers(name, aspect, ofEtcd, ofBinnacle))
                        .findFirst()
                        .ifPresentOrElse(
                                spare::remove,
                                () -> findings.add(name + ", " + aspect + ": etcd has '" + ofEtcd + "', but Binnacle '"
                                        + ofBinnacle + "'"));
            }
        });
        spare.forEach(entry -> findings.add("no case needs the listed difference " + entry));
        return List.copyOf(findings);
    }
}
