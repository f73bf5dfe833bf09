package dev.binnacle.node;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.replication.ClientPort;
import dev.binnacle.replication.PeerPorts;
import dev.binnacle.replication.config.StartException;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.Supplier;

/** The ports of a member. */
public interface Network extends PeerPorts {
    /** Listens on the client URLs. Serves only health checks and metrics until {@link ClientPort#acceptCalls}. */
    ClientPort openClientPort(MemberApi member, PrometheusRegistry registry) throws StartException;

    /**
     * Listens on the client URLs for a member without data. It answers only health checks, with {@code reason}, and
     * metrics.
     */
    ClientPort openWaitingPort(Supplier<String> reason, PrometheusRegistry registry) throws StartException;
}
