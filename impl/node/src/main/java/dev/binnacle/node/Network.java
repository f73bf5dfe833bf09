package dev.binnacle.node;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.StartException;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.Transport;
import dev.binnacle.wal.format.WalIdentity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The ports of a member. */
public interface Network {
    /** Completes with the configuration that names all initial members, which may have to be discovered first. */
    CompletionStage<MemberConfig> discoverMembers();

    /** Listens on the peer URLs. */
    Transport openPeerPort(WalIdentity identity, PeerHandler handler) throws StartException;

    /** A transport that only sends requests to URLs. */
    Transport openPeerClient();

    /** Listens on the client URLs. Serves only health checks and metrics until {@link ClientPort#acceptCalls}. */
    ClientPort openClientPort(MemberApi member, PrometheusRegistry registry) throws StartException;

    interface ClientPort {
        void acceptCalls();

        /** Ends the streams, waits up to {@code gracePeriod} for calls in progress, and then cancels them. */
        CompletionStage<Void> stop(Duration gracePeriod);
    }

    /**
     * Listens on the client URLs for a member without data. It answers only health checks, with {@code reason}, and
     * metrics.
     */
    ClientPort openWaitingPort(Supplier<String> reason, PrometheusRegistry registry) throws StartException;
}
