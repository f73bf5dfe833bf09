package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.local.FreePort;
import dev.binnacle.spec.TraceCheck;
import dev.binnacle.testing.server.Launcher;
import dev.binnacle.testing.server.Poll;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the traces of real members against the specification. {@code -Dbinnacle.traceLines=10000} makes them longer.
 */
@Tag("processes")
class TraceSystemTest {
    private static final int LINE_COUNT_MIN = Integer.getInteger("binnacle.traceLines", 2_000);
    private static final int WRITER_COUNT = 4;

    @TempDir
    Path directory = Path.of("set by JUnit");

    @Test
    void the_traces_of_three_members_with_a_change_of_membership_and_a_killed_leader_are_accepted()
            throws IOException, InterruptedException {
        List<Path> traces = Stream.of(0, 1, 2)
                .map(member -> directory.resolve(member + ".trace"))
                .toList();
        IntFunction<Launcher> traced = member -> new JvmLauncher("-Dbinnacle.trace=" + traces.get(member));
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            cluster.members().forEach(member -> cluster.launch(member, traced.apply(member)));
            cluster.awaitReady(cluster.members());
            int leader = cluster.awaitLeader();
            long added = addVoter(cluster, leader);
            WriteLoad load = new WriteLoad(cluster, WRITER_COUNT);
            awaitLines(traces, LINE_COUNT_MIN / 2);
            leader = cluster.awaitLeader();
            cluster.client(leader)
                    .cluster()
                    .memberRemove(MemberRemoveRequest.newBuilder().setID(added).build());
            cluster.kill(leader);
            load.awaitNextAckMs();
            int killed = leader;
            load.slowlyDuring(() -> cluster.launch(killed, traced.apply(killed)).awaitReady());
            awaitLines(traces, LINE_COUNT_MIN);
            load.stop();
        }

        TraceCheck.TraceCheckResult outcome = TraceCheck.check(traces);

        System.out.println("trace of three members: " + outcome.summary());
        assertThat(outcome.rejectedLine()).isEmpty();
        assertThat(outcome.lineCount()).isGreaterThanOrEqualTo(LINE_COUNT_MIN);
    }

    /** Adds a voter that never starts. This is before the load, because members count as healthy only after 5 s. */
    private static long addVoter(TestCluster cluster, int leader) throws IOException {
        var request = MemberAddRequest.newBuilder().addPeerURLs("http://127.0.0.1:" + FreePort.next());
        return Poll.await("a member to be added", () -> {
            try {
                return cluster.client(leader)
                        .cluster()
                        .memberAdd(request.build())
                        .getMember()
                        .getID();
            } catch (StatusRuntimeException e) {
                return null;
            }
        });
    }

    private static void awaitLines(List<Path> traces, long count) {
        Poll.await(
                count + " lines",
                () -> traces.stream().mapToLong(TraceSystemTest::lineCount).sum() >= count ? true : null);
    }

    private static long lineCount(Path trace) {
        try (Stream<String> lines = Files.lines(trace)) {
            return lines.count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
