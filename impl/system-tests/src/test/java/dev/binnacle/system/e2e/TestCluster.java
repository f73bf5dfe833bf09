package dev.binnacle.system.e2e;

import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.HashKVResponse;
import dev.binnacle.testing.cluster.LocalCluster;
import dev.binnacle.testing.server.EmbeddedLauncher;
import dev.binnacle.testing.server.Launcher;
import dev.binnacle.testing.server.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The library's cluster without its proxies, and with etcd's default flags. The members run in this JVM, unless a
 * test needs a process or {@code -Dbinnacle.processes} is set.
 */
final class TestCluster extends LocalCluster {
    static final Launcher LAUNCHER =
            Boolean.getBoolean("binnacle.processes") ? new JvmLauncher() : new EmbeddedLauncher();

    TestCluster(Path directory, int memberCount, String... extraFlags) throws IOException {
        super(directory, memberCount, LAUNCHER, List.of(extraFlags), null);
    }

    TestCluster(Path directory, int memberCount, Launcher launcher) throws IOException {
        super(directory, memberCount, launcher, List.of(), null);
    }

    /** Mutual TLS on both ports. */
    TestCluster(Path directory, int memberCount, PemFiles certificates) throws IOException {
        super(directory, memberCount, LAUNCHER, certificates.flags(), certificates.clientContext(certificates));
    }

    /** Starts all members and waits until they are ready. */
    TestCluster start(String... moreFlags) {
        return startAll(this::awaitReady, moreFlags);
    }

    /** Starts all members and sends them nothing, for flags with which they would refuse or log the cluster's read. */
    TestCluster startWithoutRead(String... moreFlags) {
        return startAll(this::awaitOpen, moreFlags);
    }

    private TestCluster startAll(Consumer<List<Integer>> wait, String... moreFlags) {
        members().forEach(member -> launch(member, moreFlags));
        try {
            wait.accept(members());
        } catch (AssertionError e) {
            close();
            throw e;
        }
        return this;
    }

    void restart(int member) {
        launch(member).awaitReady();
    }

    void kill(int member) {
        server(member).assertRunning();
        server(member).kill();
    }

    /** Moves a follower to a process, whose files stay as they are when it is killed, and returns it. */
    int followerInProcess() {
        int follower = (awaitLeader() + 1) % size();
        kill(follower);
        launch(follower, new JvmLauncher()).awaitReady();
        return follower;
    }

    int awaitLeader() {
        return awaitLeader(this::running);
    }

    long memberId(int member) {
        return Poll.await("the status of member " + member, () -> client(member).status())
                .getHeader()
                .getMemberId();
    }

    /** Waits until all members that were not removed have reached {@code revision}, and returns their HashKV of it. */
    List<HashKVResponse> hashKvOfAll(long revision) {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        List<HashKVResponse> hashes = new ArrayList<>();
        for (int member : members()) {
            try {
                hashes.add(Poll.await("member " + member + " to reach revision " + revision, () -> {
                    server(member).assertRunning();
                    return client(member).maintenance().hashKV(request);
                }));
            } catch (AssertionError e) {
                throw new AssertionError(
                        e.getMessage() + "; its log:\n" + server(member).log(), e);
            }
        }
        return hashes;
    }
}
