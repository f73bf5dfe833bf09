package dev.binnacle.spec.replay;

import dev.binnacle.spec.logic.Vocabulary;
import dev.binnacle.spec.replay.FactTable.Fact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;

/**
 * Shows a step as a table with a row for each server, and below it the messages and the history. A log is shown as
 * index:term of each entry. What always holds is omitted: the first entry, which all logs have, and facts of the
 * initial state.
 */
public final class StateTable {
    private static final String INDENT = "  ";

    private final Interpretation initial;
    private final Interpretation before;
    private final Interpretation after;
    private final ValueNames names;

    public StateTable(Interpretation initial, Interpretation before, Interpretation after) {
        this.initial = initial;
        this.before = before;
        this.after = after;
        this.names = new ValueNames(before);
    }

    /** The table of these relations, and of what changes in the memory and on the disk of a server. */
    public String show(Set<String> shown) {
        List<Vocabulary.Relation> ofServers = new ArrayList<>();
        List<Vocabulary.Relation> others = new ArrayList<>();
        for (Vocabulary.Relation relation : before.vocabulary().relations().values()) {
            boolean isOfServer = !relation.isGhost() && relation.sorts().get(0).equals("server");
            if (isOfServer && (hasChange(relation) || (shown.contains(relation.name()) && hasFacts(relation)))) {
                ofServers.add(relation);
            } else if (!isOfServer && shown.contains(relation.name())) {
                others.add(relation);
            }
        }
        if (!before.vocabulary().sorts().contains("server")) {
            return aligned(facts(others));
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(header(ofServers));
        for (int server = 0; server < before.size("server"); server++) {
            List<String> row = new ArrayList<>(List.of(names.of("server", server)));
            for (Vocabulary.Relation relation : ofServers) {
                String old = cell(before, relation, server);
                String now = cell(after, relation, server);
                row.add(old.equals(now) ? old : old + " -> " + now);
            }
            rows.add(row);
        }
        return aligned(rows) + aligned(facts(others)) + configurations();
    }

    /** What the entries do to the configuration, if there are several. */
    private String configurations() {
        if (!before.vocabulary().sorts().contains("config") || before.size("config") == 1) {
            return "";
        }
        StringJoiner entries = new StringJoiner(", ", INDENT + "after entry: ", "\n");
        for (int entry = 1; entry < before.size("entry"); entry++) {
            int config = before.function("configOf").get(entry);
            entries.add(names.of("entry", entry) + " configuration " + names.of("config", config));
        }
        StringJoiner quorums = new StringJoiner(", ", INDENT + "quorums: ", "\n");
        before.facts("quorumOf")
                .all()
                .forEach(fact ->
                        quorums.add(names.of("quorum", fact.column(0)) + " of " + names.of("config", fact.column(1))));
        return entries.toString() + quorums;
    }

    private boolean hasFacts(Vocabulary.Relation relation) {
        return !before.facts(relation.name()).all().isEmpty();
    }

    private boolean hasChange(Vocabulary.Relation relation) {
        return !before.facts(relation.name())
                .all()
                .equals(after.facts(relation.name()).all());
    }

    private static List<String> header(List<Vocabulary.Relation> relations) {
        List<String> header = new ArrayList<>(List.of(""));
        relations.forEach(relation -> header.add(relation.meaning()));
        return header;
    }

    private String cell(Interpretation state, Vocabulary.Relation relation, int server) {
        List<Fact> facts = state.facts(relation.name()).all().stream()
                .filter(fact -> fact.column(0) == server && !isFirstEntry(relation, fact))
                .toList();
        String text = String.join(" ", texts(relation, facts, 1));
        return text.isEmpty() ? "-" : text;
    }

    /** Whether the fact is about the entry that every log has at index 0. */
    private static boolean isFirstEntry(Vocabulary.Relation relation, Fact fact) {
        int index = relation.sorts().indexOf("index");
        return index >= 0
                && index + 1 < relation.sorts().size()
                && relation.sorts().get(index + 1).equals("entry")
                && fact.column(index) == 0
                && fact.column(index + 1) == 0;
    }

    /** The facts in their order, from a column on. */
    private Collection<String> texts(Vocabulary.Relation relation, List<Fact> facts, int firstColumn) {
        List<Fact> ordered = new ArrayList<>(facts);
        int visible = relation.isGhost() ? relation.sorts().size() : relation.visibleCount();
        for (int column = visible - 1; column >= firstColumn; column--) {
            int key = column;
            ordered.sort(Comparator.comparingInt(fact -> fact.column(key)));
        }
        List<String> texts = new ArrayList<>();
        for (Fact fact : ordered) {
            StringBuilder text = new StringBuilder();
            for (int column = firstColumn; column < visible; column++) {
                String sort = relation.sorts().get(column);
                boolean isIndexOfEntry = column > 0
                        && sort.equals("entry")
                        && relation.sorts().get(column - 1).equals("index");
                text.append(column == firstColumn ? "" : isIndexOfEntry ? ":" : " ");
                text.append(names.of(sort, fact.column(column)));
            }
            texts.add(text.toString());
        }
        return texts;
    }

    /** One row for each relation with facts, or with a change. */
    private List<List<String>> facts(List<Vocabulary.Relation> relations) {
        List<List<String>> rows = new ArrayList<>();
        for (Vocabulary.Relation relation : relations) {
            Set<String> old = notable(relation, before);
            Set<String> now = notable(relation, after);
            List<String> facts = new ArrayList<>();
            old.forEach(fact -> facts.add(now.contains(fact) ? fact : fact + " (removed)"));
            now.stream().filter(fact -> !old.contains(fact)).forEach(fact -> facts.add(fact + " (new)"));
            if (!facts.isEmpty()) {
                rows.add(List.of(relation.name(), String.join("; ", facts), "(" + relation.meaning() + ")"));
            }
        }
        return rows;
    }

    private Set<String> notable(Vocabulary.Relation relation, Interpretation state) {
        boolean isRequest = !relation.isGhost() && relation.sorts().contains("entry");
        List<Fact> facts = state.facts(relation.name()).all().stream()
                .filter(fact -> isRequest || !isFirstEntry(relation, fact))
                .filter(fact -> !initial.facts(relation.name()).all().contains(fact))
                .toList();
        return new TreeSet<>(texts(relation, facts, 0));
    }

    private static String aligned(List<List<String>> rows) {
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder(INDENT);
            for (int column = 0; column < row.size(); column++) {
                int position = column;
                int width = rows.stream()
                        .mapToInt(other -> other.get(position).length())
                        .max()
                        .orElse(0);
                line.append(column == 0 ? "" : " | ").append(row.get(column));
                line.append(" ".repeat(width - row.get(column).length()));
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}
