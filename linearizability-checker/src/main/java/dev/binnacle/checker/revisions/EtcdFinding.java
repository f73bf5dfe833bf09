package dev.binnacle.checker.revisions;

import dev.binnacle.checker.Verdict;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result for an etcd history.
 *
 * @param name the kind of violation, for example {@code STALE_READ}; empty if there is none
 * @param operations the numbers of the few operations that show it, the one that fails last
 */
public record EtcdFinding(Verdict verdict, String name, List<String> sentences, List<Integer> operations) {
    public EtcdFinding {
        sentences = List.copyOf(sentences);
        operations = List.copyOf(operations);
    }

    static EtcdFinding violation(String name, String sentence, Integer... operations) {
        return new EtcdFinding(Verdict.VIOLATION, name, List.of(name + ": " + sentence), List.of(operations));
    }

    static EtcdFinding undecided(String sentence) {
        return new EtcdFinding(Verdict.UNDECIDED, "", List.of("Undecided: " + sentence), List.of());
    }

    /** Returns the finding with further operations that take part in the contradiction. */
    EtcdFinding involving(EtcdOperations all, List<Integer> others) {
        return new EtcdFinding(
                verdict,
                name,
                Stream.concat(
                                sentences.stream(),
                                others.stream().map(each -> "Also involved: " + all.describe(each) + "."))
                        .toList(),
                Stream.concat(others.stream(), operations.stream()).toList());
    }
}
