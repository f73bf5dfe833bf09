package dev.binnacle.system.e2e.wire;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * What one server has shown: the aspects of each case. As text, a case has only those aspects in which it differs from
 * the first one.
 */
record Transcript(Map<String, Map<String, String>> cases) {
    static final String ABSENT = "-";

    private static final String INDENT = "    ";

    static Transcript parse(String text) {
        Map<String, Map<String, String>> cases = new LinkedHashMap<>();
        Map<String, String> current = new LinkedHashMap<>();
        for (String line : text.lines().filter(each -> !each.startsWith("#")).toList()) {
            if (line.startsWith(INDENT)) {
                String[] aspectAndValue = line.strip().split(": ", 2);
                current.put(aspectAndValue[0], aspectAndValue[1]);
            } else {
                current =
                        new LinkedHashMap<>(cases.values().stream().findFirst().orElse(Map.of()));
                cases.put(line, current);
            }
        }
        return new Transcript(cases);
    }

    static Set<String> aspectsOf(Map<String, String> first, Map<String, String> second) {
        Set<String> aspects = new LinkedHashSet<>(first.keySet());
        aspects.addAll(second.keySet());
        return aspects;
    }

    String text() {
        StringBuilder text = new StringBuilder();
        Map<String, String> usual = Map.of();
        for (var each : cases.entrySet()) {
            text.append(each.getKey()).append('\n');
            for (String aspect : aspectsOf(usual, each.getValue())) {
                String value = each.getValue().getOrDefault(aspect, ABSENT);
                if (!value.equals(usual.getOrDefault(aspect, ABSENT))) {
                    text.append(INDENT + aspect + ": " + value + "\n");
                }
            }
            usual = usual.isEmpty() ? each.getValue() : usual;
        }
        return text.toString();
    }
}
