package dev.binnacle.node.monitoring;

import dev.binnacle.diagnosis.DiagnosedMetric;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.feature.WaitHistory;
import dev.binnacle.replication.log.WalMetrics;
import dev.binnacle.statemachine.members.ClusterMember;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The facts that a diagnosis needs beyond etcd's metrics. They need no login, so they hold no keys. */
record ConditionMetrics(NodeContext node, Supplier<Map<Long, LinkHistory>> links) {
    private static final long PAUSES_KEPT_NS = Duration.ofSeconds(30).toNanos();

    void register() {
        registerMember();
        registerLog();
        registerLinks();
    }

    private void registerMember() {
        long startNs = node.clock().nowNs();
        WaitHistory waits = node.condition().waits();
        gauge(
                DiagnosedMetric.UPTIME,
                "Time since this member has opened its data.",
                () -> (node.clock().nowNs() - startNs) / 1e9);
        gauge(
                DiagnosedMetric.LONGEST_PAUSE,
                "The longest time in the last 30 s for which this member did not run.",
                () -> waits.longestPauseNs(node.clock().nowNs() - PAUSES_KEPT_NS) / 1e9);
        CounterWithCallback.builder()
                .name(DiagnosedMetric.PAUSED.metricName())
                .help("Time for which this member did not run.")
                .callback(counter -> counter.call(waits.pausedNs() / 1e9))
                .register(node.registry());
        labelled(
                DiagnosedMetric.MEMBERS.metricName(),
                "The members as this one knows them.",
                gauge -> node.store()
                        .view()
                        .members()
                        .forEach(member ->
                                gauge.call(1, Long.toHexString(member.memberId()), member.name(), roleOf(member))),
                "member",
                "name",
                "role");
    }

    private static String roleOf(ClusterMember member) {
        return member.isHealing() ? "healing" : member.isLearner() ? "learner" : "voter";
    }

    private void registerLog() {
        WalMetrics wal = node.replica().wal().metrics();
        gauge(DiagnosedMetric.LAST_TERM, "The term of the last entry that the disk has confirmed.", () ->
                (double) wal.syncedEnd().term());
        gauge(DiagnosedMetric.LAST_INDEX, "The index of the last entry that the disk has confirmed.", () ->
                (double) wal.syncedEnd().index());
        gauge(
                DiagnosedMetric.DISK_WAIT,
                "For how long the log has been waiting for the disk.",
                () -> wal.waitNs() / 1e9);
        gauge(
                DiagnosedMetric.RECENT_SYNC,
                "The median of the last three syncs of the log; 0 after a minute without one.",
                () -> wal.recentSyncNs() / 1e9);
        labelled(
                "binnacle_peer_match_index",
                "On the leader, the last entry that the disk of a peer has confirmed.",
                gauge -> node.state()
                        .raftStatus()
                        .matchIndexes()
                        .forEach((id, index) -> gauge.call((double) index, Long.toHexString(id))),
                "peer");
    }

    private void registerLinks() {
        ofLinks(
                DiagnosedMetric.PEER_DELAY,
                "The time of a message to a peer and back, with its time in queues.",
                LinkHistory::delaySeconds);
        ofLinks(
                DiagnosedMetric.PEER_DISCONNECTED,
                "For how long there has been no connection to a peer.",
                LinkHistory::disconnectedSeconds);
        ofLinks(
                DiagnosedMetric.PEER_HANGS,
                "Connections to a peer that hung in the last 25 s, although a new one worked at once.",
                link -> link.hangsNs().size());
        labelled(
                DiagnosedMetric.PEER_FAILURE.metricName(),
                "Why there is no connection to a peer.",
                gauge -> links.get().forEach((id, link) -> {
                    if (!link.stats().isConnected()) {
                        gauge.call(
                                1,
                                Long.toHexString(id),
                                link.stats().lastFailure().reason(),
                                String.valueOf(link.isRefused()));
                    }
                }),
                "peer",
                "reason",
                "refused");
    }

    private void ofLinks(DiagnosedMetric metric, String help, ToDoubleFunction<LinkHistory> value) {
        labelled(
                metric.metricName(),
                help,
                gauge -> links.get().forEach((id, link) -> gauge.call(value.applyAsDouble(link), Long.toHexString(id))),
                "peer");
    }

    private void gauge(DiagnosedMetric metric, String help, DoubleSupplier value) {
        labelled(metric.metricName(), help, gauge -> gauge.call(value.getAsDouble()));
    }

    private void labelled(String name, String help, Consumer<GaugeWithCallback.Callback> values, String... labels) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .callback(values)
                .register(node.registry());
    }
}
