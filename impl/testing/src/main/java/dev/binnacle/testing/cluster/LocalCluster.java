package dev.binnacle.testing.cluster;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.cluster.MemberCluster;
import dev.binnacle.local.MemberSpec;
import dev.binnacle.testing.server.Launcher;
import dev.binnacle.testing.server.RunningServer;
import dev.binnacle.testing.spi.ClusterControl;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A cluster for tests: a {@link Launcher} starts its members, and a failed wait is an {@link AssertionError}. */
public class LocalCluster extends MemberCluster<RunningServer, EtcdClient> {
    static final String HOST = "127.0.0.1";

    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(60);

    private final Path directory;
    private final Launcher launcher;
    private final List<String> extraFlags;
    private final boolean usesTls;

    /** @param tls for the clients of this class, if {@code extraFlags} set up TLS on both ports */
    @SuppressWarnings("this-escape") // adding a member calls only final methods
    public LocalCluster(
            Path directory, int memberCount, Launcher launcher, List<String> extraFlags, @Nullable SslContext tls)
            throws IOException {
        super(spec -> new EtcdClient(spec.clientAddress().getPort(), tls));
        this.directory = directory;
        this.launcher = launcher;
        this.extraFlags = extraFlags;
        this.usesTls = tls != null;
        for (int i = 0; i < memberCount; i++) {
            reserveMember();
        }
    }

    /** Returns the number of another member, which still has to be added to the running cluster. */
    public final int reserveMember() throws IOException {
        String name = ClusterControl.name(size());
        return add(MemberSpec.onFreePorts(name, directory.resolve(name + ".data"), usesTls));
    }

    public int clientPort(int member) {
        return spec(member).clientAddress().getPort();
    }

    public int peerPort(int member) {
        return spec(member).peerListenPort();
    }

    public String peerUrl(int member) {
        return spec(member).peerUrl();
    }

    public Path dataDir(int member) {
        return spec(member).dataDir();
    }

    /** The flags of a member, followed by {@code more}, which override them. */
    public List<String> flags(int member, String... more) {
        List<String> flags = spec(member).flags(specs());
        flags.addAll(extraFlags);
        flags.addAll(List.of(more));
        return flags;
    }

    public void restore(int member, Path snapshot) throws IOException {
        launcher.restore(snapshot, spec(member).identityFlags(specs()));
    }

    /** Starts a member without waiting for it. */
    public RunningServer launch(int member, String... moreFlags) {
        return launch(member, launcher, moreFlags);
    }

    /** Starts a member in another way than the others. */
    public RunningServer launch(int member, Launcher other, String... moreFlags) {
        try {
            return start(member, (_, _) -> other.launch(flags(member, moreFlags)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void awaitReady(Collection<Integer> members) {
        try {
            awaitReady(members, START_TIMEOUT);
        } catch (IOException e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }

    /**
     * Waits only until these members have logged that they accept calls, for members that may be unable to answer a
     * read. Fails as soon as one of them ends.
     */
    public void awaitOpen(Collection<Integer> members) {
        RunningServer.awaitAllReady(members.stream().map(this::server).toList());
    }

    public int awaitLeader(Supplier<List<Integer>> candidates) {
        try {
            return awaitLeader(candidates, LEADER_TIMEOUT);
        } catch (IOException e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }

    /** Its next call does not fail only because the member was down earlier. */
    @Override
    public EtcdClient client(int member) {
        EtcdClient client = super.client(member);
        client.reconnect();
        return client;
    }
}
