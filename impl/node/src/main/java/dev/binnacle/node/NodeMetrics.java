package dev.binnacle.node;

import dev.binnacle.config.FeatureGates;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.monitoring.ConditionMonitor;
import dev.binnacle.replication.membership.MembershipRequests;
import dev.binnacle.replication.peer.PeerMetrics;
import dev.binnacle.statemachine.metrics.MetricFactory;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Registers the metrics of a member that belong to no feature. */
final class NodeMetrics {

    private final PrometheusRegistry registry;
    private final MetricFactory factory;

    NodeMetrics(PrometheusRegistry registry) {
        this.registry = registry;
        this.factory = new MetricFactory(registry);
    }

    static void register(NodeContext node, MembershipRequests membership) {
        NodeMetrics metrics = new NodeMetrics(node.registry());
        metrics.registerCondition(
                node.condition()::isHealing, node.condition()::isDiskHanging, node.condition()::dispute);
        metrics.registerFeatures(node.config().featureGates());
        metrics.labelled(
                "etcd_server_learner_promote_failures",
                "Promotions that this member refused as the leader.",
                gauge -> membership.forEachPromotionFailure((failure, count) -> gauge.call(
                        count.doubleValue(),
                        String.valueOf(EtcdErrors.of(failure).getDescription()))),
                "Reason");
        PeerMetrics peers = new PeerMetrics(node.registry(), node.memberId(), node.peers()::stats);
        ConditionMonitor conditions = new ConditionMonitor(node);
        node.timers().nowAndEvery(PeerMetrics.INTERVAL, () -> {
            peers.sample();
            conditions.sample();
        });
    }

    private void registerFeatures(FeatureGates gates) {
        labelled(
                "etcd_server_feature_enabled",
                "Whether a feature gate is on.",
                gauge -> {
                    for (FeatureGates.Stage stage : FeatureGates.Stage.values()) {
                        gauge.call(gates.isOn(stage) ? 1 : 0, stage.gate(), stage.name());
                    }
                    for (FeatureGates.Gate gate : FeatureGates.Gate.values()) {
                        gauge.call(
                                gates.isOn(gate) ? 1 : 0,
                                gate.name(),
                                gate.stage().name());
                    }
                },
                "name",
                "stage");
    }

    private void labelled(String name, String help, Consumer<GaugeWithCallback.Callback> values, String... labels) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .callback(values)
                .register(registry);
    }

    void registerCondition(BooleanSupplier isHealing, BooleanSupplier isDiskHanging, Supplier<String> waits) {
        labelled(
                "binnacle_member_waiting",
                "Exists while this member waits, and says why.",
                gauge -> Optional.of(waits.get())
                        .filter(words -> !words.isEmpty())
                        .ifPresent(words -> gauge.call(1, words)),
                "reason");
        factory.gauge(
                "binnacle_member_healing",
                "Whether this member has lost its data and is not yet whole again.",
                () -> isHealing.getAsBoolean() ? 1 : 0);
        factory.gauge(
                "binnacle_disk_hanging",
                "Whether the disk has not confirmed a write for three election timeouts.",
                () -> isDiskHanging.getAsBoolean() ? 1 : 0);
    }
}
