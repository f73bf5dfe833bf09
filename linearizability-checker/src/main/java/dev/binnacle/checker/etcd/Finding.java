package dev.binnacle.checker.etcd;

import dev.binnacle.checker.Verdict;
import java.util.List;

/**
 * An earlier name, kept for programs that use it.
 *
 * @deprecated use {@link dev.binnacle.checker.revisions.EtcdFinding}
 */
@Deprecated
public record Finding(Verdict verdict, String name, List<String> sentences, List<Integer> operations) {
    public Finding {
        sentences = List.copyOf(sentences);
        operations = List.copyOf(operations);
    }
}
