import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.report.Report;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class HistoriesTest {
    @Test
    void theHistoryOfEtcdIsLinearizable() throws Exception {
        Report report = Checker.report(Path.of("histories/etcd.jsonl"));

        assertTrue(report.isValid(), report.text());
    }

    @Test
    void writeSkewIsSnapshotIsolatedButNotSerializable() throws Exception {
        Path history = Path.of("histories/list-append.edn");
        CheckOptions options = CheckOptions.defaults();

        assertTrue(Checker.report(history, options.withConsistency("snapshot-isolation")).isValid());
        assertEquals(Verdict.VIOLATION, Checker.report(history, options.withConsistency("serializable")).verdict());
    }
}
