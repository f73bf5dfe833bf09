package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.testing.server.RunningServer;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both ports accept only connections with a trusted certificate. */
class TlsSystemTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void members_with_mutual_tls_accept_only_certificates_of_their_authority() throws IOException {
        PemFiles trustedFiles = PemFiles.make(directory.resolve("own"));
        PemFiles untrusted = PemFiles.make(directory.resolve("stranger"));
        try (TestCluster cluster = new TestCluster(directory, 3, trustedFiles).start()) {
            cluster.client(0).put("a", "1");
            assertThat(cluster.client(1).getPrefix("a").getKvsCount()).isOne();

            assertRefused(cluster, trustedFiles, null);
            assertRefused(cluster, trustedFiles, untrusted);
            assertRefused(cluster, untrusted, trustedFiles);

            int leader = cluster.awaitLeader();
            int follower = (leader + 1) % 3;
            cluster.kill(follower);
            RunningServer untrustedMember = cluster.launch(follower, peerFlags(untrusted));
            Poll.await("the members to refuse each other", () -> hasCertificateWarning(untrustedMember) ? true : null);
            cluster.client(leader).put("b", "2");
            assertThat(untrustedMember.log()).doesNotContain("\\tat ", "ready to serve client requests");
            untrustedMember.kill();

            cluster.restart(follower);
            assertThat(cluster.client(follower).getPrefix("b").getKvsCount()).isOne();
        }
    }

    private static boolean hasCertificateWarning(RunningServer untrustedMember) {
        return untrustedMember
                .log()
                .lines()
                .anyMatch(line -> line.contains("\"level\":\"warn\"") && line.contains("certif"));
    }

    private static String[] peerFlags(PemFiles files) {
        return files.flags().stream().filter(flag -> flag.startsWith("--peer-")).toArray(String[]::new);
    }

    private static void assertRefused(TestCluster cluster, PemFiles trusted, @Nullable PemFiles shown)
            throws IOException {
        try (EtcdClient client = new EtcdClient(cluster.clientPort(0), trusted.clientContext(shown))) {
            assertThatThrownBy(() -> client.put("c", "3"))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            refused -> assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));
        }
    }
}
