package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.system.e2e.wire.WireComparison;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs no etcd: the suites {@code differential} and {@code gateway} keep its transcripts true. */
@Tag("full")
class WireSystemTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void grpc_differs_from_etcds_only_as_listed() throws IOException {
        assertOnlyListedDifferences("grpc");
    }

    @Test
    void http_differs_from_etcds_only_as_listed() throws IOException {
        assertOnlyListedDifferences("http");
    }

    private void assertOnlyListedDifferences(String protocol) throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1).start()) {
            assertThat(new WireComparison(Path.of("../.."), protocol).findingsOn(cluster.clientPort(0)))
                    .isEmpty();
        }
    }
}
