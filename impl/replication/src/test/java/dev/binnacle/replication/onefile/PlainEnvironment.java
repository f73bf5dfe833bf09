package dev.binnacle.replication.onefile;

import dev.binnacle.replication.PeerPorts;
import dev.binnacle.replication.ReplicaEnvironment;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.ReplicaLimits;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.consensus.agent.CoreFactory;
import dev.binnacle.replication.peer.WaitingMemberHandler;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Scheduler;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.replication.system.ThreadScheduler;
import dev.binnacle.replication.system.TraceFile;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.Transport;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.transport.netty.PeerTransport;
import dev.binnacle.wal.format.WalIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/** Real threads, sockets and files, without TLS and discovery. */
public record PlainEnvironment<D extends DurableState>(
        Clock clock,
        Scheduler scheduler,
        PeerPorts network,
        ImageFiles<D> files,
        RandomGenerator random,
        ReplicaLimits limits,
        CoreFactory coreFactory)
        implements ReplicaEnvironment<D> {

    public PlainEnvironment(ReplicaConfig config, ImageFiles<D> files, ReplicaLimits limits) throws StartException {
        this(
                new SystemClock(),
                new ThreadScheduler(),
                new Sockets(config),
                files,
                new SecureRandom(),
                limits,
                TraceFile.open());
    }

    private record Sockets(ReplicaConfig config) implements PeerPorts {
        @Override
        public CompletionStage<ReplicaConfig> discoverMembers() {
            return CompletableFuture.completedFuture(config);
        }

        @Override
        public Transport openPeerPort(WalIdentity identity, PeerHandler handler) {
            return open(
                    TransportConfig.withoutTls(identity.memberId(), identity.clusterId(), config.peerUrls()), handler);
        }

        @Override
        public Transport openPeerClient() {
            return open(TransportConfig.withoutTls(0, 0, List.of()), WaitingMemberHandler.NONE);
        }

        private static Transport open(TransportConfig settings, PeerHandler handler) {
            try {
                return PeerTransport.start(settings, handler);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
