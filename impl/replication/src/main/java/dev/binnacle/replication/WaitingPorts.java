package dev.binnacle.replication;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.healing.Callers;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.peer.WaitingMemberHandler;
import dev.binnacle.transport.Transport;
import dev.binnacle.wal.format.WalIdentity;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The ports of a member that waits, on which it says why. A member that finds its cluster at once opens none. */
final class WaitingPorts {
    private static final Logger LOG = LoggerFactory.getLogger(Member.class);
    private static final long REPORT_INTERVAL_NS = Duration.ofSeconds(30).toNanos();

    private final Application<?> application;
    private final ReplicaEnvironment<?> environment;
    private final Callers callers;
    private volatile String status = "";
    private volatile ClusterMembers answer = ClusterMembers.ofEmptyMember(Sender.UNKNOWN);

    // owned by the worker of the member
    private @Nullable ClientPort clientPort;
    private @Nullable Transport peerPort;
    private String logged = "";
    private long loggedNs;

    WaitingPorts(Application<?> application, ReplicaEnvironment<?> environment, Callers callers) {
        this.callers = callers;
        this.application = application;
        this.environment = environment;
    }

    /** Health checks, metrics and the log show the same words. Peers get the answer, so that none takes it for off. */
    void tell(String explanation, Level level, ClusterMembers answerToPeers) throws StartException {
        answer = answerToPeers;
        if (peerPort == null) {
            var handler = new WaitingMemberHandler(() -> answer, callers);
            peerPort = environment.network().openPeerPort(new WalIdentity(0, 0), handler);
        }
        status = explanation.replaceAll("[\"\\\\\\p{Cntrl}]", " "); // it quotes flags and errors, and goes into JSON
        if (clientPort == null) {
            clientPort = application.openWaitingPort(() -> status);
        }
        long nowNs = environment.clock().nowNs();
        if (level != Level.DEBUG && (!explanation.equals(logged) || nowNs - loggedNs >= REPORT_INTERVAL_NS)) {
            logged = explanation;
            loggedNs = nowNs;
            LOG.atLevel(level).log("{}", explanation);
        }
    }

    CompletionStage<?> close() {
        if (peerPort != null) {
            peerPort.close();
        }
        ClientPort open = clientPort;
        peerPort = null;
        clientPort = null;
        logged = "";
        return open == null ? CompletableFuture.completedFuture(null) : open.stop(Duration.ZERO);
    }
}
