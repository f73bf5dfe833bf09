package dev.binnacle.system.e2e.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What programs have got on etcd, so that a build can be judged without the timing of a running etcd.
 *
 * @param lines each has the name of a sequence, a tab, and the name of a holding that has gone on
 */
record Recording(List<String> lines) {
    static final String FILE = "impl/system-tests/src/test/clients/etcd-sample.tsv";

    static Recording read(Path root) throws IOException {
        return new Recording(Files.readAllLines(root.resolve(FILE)));
    }

    static String textOf(String sequence, List<Holding> onEtcd) {
        return onEtcd.stream()
                .filter(Holding::isRequiredOfOthers)
                .map(holding -> sequence + "\t" + holding.name() + "\n")
                .collect(Collectors.joining());
    }

    List<Holding> holdingsOf(String sequence) {
        return lines.stream()
                .filter(line -> line.startsWith(sequence + "\t"))
                .map(line -> line.substring(sequence.length() + 1))
                .map(name -> new Holding(name, Holding.Kind.WATCH, false, () -> Outcome.GOES_ON, () -> ""))
                .toList();
    }

    /** A recorded holding that no program has any more would excuse its successor. */
    List<String> gapsFor(String sequence, List<Holding> played) {
        List<String> gaps = new ArrayList<>();
        if (holdingsOf(sequence).isEmpty()) {
            gaps.add(FILE + " lacks this sequence; the README beside it says how to record it");
        }
        for (Holding recorded : holdingsOf(sequence)) {
            if (played.stream().noneMatch(holding -> holding.name().equals(recorded.name()))) {
                gaps.add(recorded.name() + ": is recorded, but no program holds it");
            }
        }
        return gaps;
    }
}
