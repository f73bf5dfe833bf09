package dev.binnacle.harness;

import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.LinkFault;
import dev.binnacle.harness.injection.TargetSelector;
import dev.binnacle.harness.network.ClientFilters;
import dev.binnacle.harness.network.LinkImpairment;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Impairs the connections between the clients and some nodes. */
final class ClientFault implements InjectableFault<NodeCluster> {
    private final String name;
    private final TargetSelector target;
    private final LinkImpairment impairment;
    private final Map<String, LinkImpairment> impairments = new TreeMap<>();
    private long packetCountBefore;

    ClientFault(String name, TargetSelector target, LinkImpairment impairment) {
        this.name = name;
        this.target = target;
        this.impairment = impairment;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Set<Capability> requiredCapabilities() {
        return Set.of();
    }

    @Override
    public List<String> inject(FaultContext<NodeCluster> context) throws IOException {
        List<String> nodes = target.select(context);
        nodes.forEach(node -> impairments.put(node, impairment));
        packetCountBefore = countPackets(context);
        context.cluster().impairClients(this, impairments);
        return nodes;
    }

    private long countPackets(FaultContext<NodeCluster> context) throws IOException {
        long count = 0;
        for (String node : impairments.keySet()) {
            count += context.cluster().clientNetwork().countImpairedClientPackets(node);
        }
        return count;
    }

    @Override
    public Verification verifyInjected(FaultContext<NodeCluster> context) {
        return Verification.verified(
                context.cluster().clientNetwork() instanceof ClientFilters
                        ? "set in packet filters"
                        : "set in the relays of the clients");
    }

    @Override
    public Optional<Verification> verifyEffect(FaultContext<NodeCluster> context) throws IOException {
        return Optional.of(LinkFault.effectOn(countPackets(context) - packetCountBefore));
    }

    @Override
    public void heal(FaultContext<NodeCluster> context) throws IOException {
        context.cluster().impairClients(this, Map.of());
    }

    @Override
    public Verification verifyHealed(FaultContext<NodeCluster> context) {
        return Verification.verified("removed");
    }
}
