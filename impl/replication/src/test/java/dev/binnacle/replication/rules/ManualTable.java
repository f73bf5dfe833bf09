package dev.binnacle.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** A table of the manual whose cells name constants in words, or say "any". */
final class ManualTable {
    private ManualTable() {}

    static List<String[]> rowsOf(String page, String heading) throws IOException {
        List<String[]> rows = Files.readAllLines(Path.of("../../docs/concepts", page)).stream()
                .dropWhile(line -> !line.startsWith(heading))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.substring(2, line.length() - 2).split(" \\| ", -1))
                .toList();
        assertThat(rows).as("the rows after '%s' in %s", heading, page).isNotEmpty();
        return rows;
    }

    static boolean names(String cell, Enum<?> state) {
        return cell.equals("any") || Arrays.stream(cell.split(", ", -1)).anyMatch(wordsOf(state)::equalsIgnoreCase);
    }

    static String wordsOf(Enum<?> constant) {
        return constant.name().replace('_', ' ');
    }
}
