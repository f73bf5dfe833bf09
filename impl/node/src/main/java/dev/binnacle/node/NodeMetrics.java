package dev.binnacle.node;

import dev.binnacle.config.FeatureGates;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.MetricFactory;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreMetrics;
import dev.binnacle.node.leases.LeaderLeases;
import dev.binnacle.node.membership.MembershipRequests;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.mvcc.View;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Registers the metrics that combine several parts of a member. */
final class NodeMetrics {
    private static final double NS_PER_SECOND = 1e9;
    private static final RangeQuery COUNT = new RangeQuery(
            KeyRange.all(),
            0,
            0,
            RangeQuery.Sort.BY_KEY,
            RangeQuery.RevisionBounds.NONE,
            RangeQuery.Projection.COUNT_ONLY);

    private final PrometheusRegistry registry;
    private final MetricFactory factory;

    NodeMetrics(PrometheusRegistry registry) {
        this.registry = registry;
        this.factory = new MetricFactory(registry);
    }

    void registerStore(StoreAgent store, LocalMember member) {
        StoreMetrics metrics = new StoreMetrics(factory, () -> store.hub().slowWatcherCount());
        store.addObserver(metrics);
        member.onRangesRead(metrics::countRanges);
        DistributionDataPoint commits = factory.histogram(
                "etcd_disk_backend_commit_duration_seconds", "Time to write a group of changes durably.", 0.001, 14);
        store.backend().observeCommits(durationNs -> commits.observe(durationNs / NS_PER_SECOND));
        factory.gauge(
                "etcd_mvcc_db_open_read_transactions",
                "Open read transactions of the database.",
                () -> store.backend().openReadCount());
        factory.gauge("etcd_debugging_mvcc_keys_total", "Keys in the store.", () -> keyCount(store.view()));
    }

    private static long keyCount(View view) {
        return view.range(COUNT).result() instanceof Result.Range range ? range.count() : 0;
    }

    void registerReads(LocalMember member) {
        factory.counter(
                "etcd_server_slow_read_indexes_total",
                "Linearizable reads without a read index in time.",
                member::slowReadCount);
        factory.counter(
                "etcd_server_read_indexes_failed_total",
                "Linearizable reads whose read index failed.",
                member::failedReadCount);
    }

    void registerLeases(LeaderLeases leases) {
        factory.counter("etcd_debugging_lease_renewed_total", "Leases renewed by this leader.", leases::renewalCount);
        factory.counter(
                "etcd_debugging_server_lease_expired_total",
                "Leases that expired under this leader.",
                leases::expirationCount);
    }

    void registerPromotions(MembershipRequests membership) {
        factory.gauge(
                "etcd_server_learner_promote_successes",
                "Learners that this member promoted as the leader.",
                membership::promotionCount);
        labelled(
                "etcd_server_learner_promote_failures",
                "Promotions that this member refused as the leader.",
                gauge -> membership
                        .promotionFailures()
                        .forEach((failure, count) -> gauge.call(
                                (double) count.sum(),
                                String.valueOf(EtcdErrors.of(failure).getDescription()))),
                "Reason");
    }

    void registerFeatures(FeatureGates gates) {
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

    void registerCondition(BooleanSupplier isHealing, BooleanSupplier isDiskHanging) {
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
