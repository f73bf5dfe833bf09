package dev.binnacle.simulation.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.raft.RoleName;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.transport.PeerHttpResponse;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * StateIsReported: the metrics of a member at rest, and the pages of its peer port, tell the true state of the cluster.
 * They also show what a member has forgotten to release: watches, proposals, and copies of its database.
 */
public record MemberReports(Machine machine) {
    private static final String TIMELINE_LOST = "binnacle_backup_timeline_lost";
    private static final String BACKUP_FAILURES = "binnacle_backup_failures_total";

    private static final List<String> ZERO_AT_REST = List.of(
            "binnacle_member_healing",
            "binnacle_disk_hanging",
            "etcd_server_proposals_pending",
            "etcd_server_snapshot_apply_in_progress_total",
            "etcd_disk_defrag_inflight",
            "etcd_mvcc_db_open_read_transactions",
            "etcd_debugging_mvcc_watch_stream_total",
            "etcd_debugging_mvcc_watcher_total",
            "etcd_debugging_mvcc_slow_watcher_total",
            "etcd_debugging_mvcc_pending_events_total");

    /** Describes the first report that differs from the state of the cluster; empty if all are true. */
    public Optional<String> firstMistake() {
        Optional<String> mistake = machine.acceptsCalls()
                ? firstWrongMetric().or(this::firstWrongPage)
                : Optional.of("does not serve its metrics");
        return mistake.map(text -> "m" + machine.number() + " " + text);
    }

    public boolean hasLostTimeline() {
        return valueOf(TIMELINE_LOST) == 1;
    }

    public long backupFailureCount() {
        return valueOf(BACKUP_FAILURES);
    }

    private long valueOf(String name) {
        return Objects.requireNonNull(read(Set.of(name)).get(name), name);
    }

    private Optional<String> firstWrongMetric() {
        Map<String, Long> expected = expectedMetrics();
        Map<String, Long> actual = read(expected.keySet());
        return expected.entrySet().stream()
                .filter(metric -> !metric.getValue().equals(actual.get(metric.getKey())))
                .map(metric -> "reports " + metric.getKey() + " as " + actual.get(metric.getKey()) + ", and not as "
                        + metric.getValue())
                .findFirst();
    }

    private Map<String, Long> expectedMetrics() {
        ReplicatedState state = machine.context().state();
        boolean isLeader = machine.raftStatus()
                .filter(status -> status.role() == RoleName.LEADER)
                .isPresent();
        boolean isLearner = state.members().stream()
                .anyMatch(member -> member.isLearner()
                        && member.peerUrls().contains(machine.peerUrl().toString()));
        Map<String, Long> metrics = new LinkedHashMap<>();
        ZERO_AT_REST.forEach(name -> metrics.put(name, 0L));
        metrics.put("etcd_server_has_leader", 1L);
        metrics.put("etcd_server_is_leader", isLeader ? 1L : 0L);
        metrics.put("etcd_server_is_learner", isLearner ? 1L : 0L);
        metrics.put("etcd_server_proposals_committed_total", state.appliedIndex());
        metrics.put("etcd_server_proposals_applied_total", state.appliedIndex());
        metrics.put("etcd_network_known_peers", (long) state.members().size());
        metrics.put("etcd_debugging_mvcc_current_revision", state.revision());
        metrics.put("etcd_debugging_mvcc_keys_total", (long) state.keys().size());
        if (!state.compactions().isEmpty()) {
            metrics.put(
                    "etcd_debugging_mvcc_compact_revision", state.compactions().last());
        }
        if (machine.context().backup().isUsed()) {
            metrics.put("binnacle_backup_revision", state.revision());
            metrics.put("binnacle_backup_age_seconds", 0L);
            metrics.put("binnacle_backup_retention_failing_seconds", 0L);
            metrics.put(TIMELINE_LOST, 0L);
        }
        return metrics;
    }

    /** The sum over all labels of each of these gauges and counters. */
    private Map<String, Long> read(Set<String> names) {
        Map<String, Long> sums = new HashMap<>();
        // The library leaves out the suffix in the name of a counter.
        for (MetricSnapshot metric : machine.clientPort()
                .registry()
                .scrape(name -> names.contains(name) || names.contains(name + "_total"))) {
            String name = metric.getMetadata().getPrometheusName();
            for (DataPointSnapshot point : metric.getDataPoints()) {
                double value = point instanceof CounterSnapshot.CounterDataPointSnapshot counter
                        ? counter.getValue()
                        : ((GaugeSnapshot.GaugeDataPointSnapshot) point).getValue();
                sums.merge(names.contains(name) ? name : name + "_total", (long) value, Long::sum);
            }
        }
        return sums;
    }

    private Optional<String> firstWrongPage() {
        // A founder has its name from the start, and may still be repeating the proposal with its URLs.
        for (ClusterMember member : machine.context().state().members()) {
            if (!member.name().isEmpty() && member.clientUrls().isEmpty()) {
                return Optional.of("lacks the client URLs of " + member.name());
            }
        }
        return firstLack("/members", 200, partsOfMemberList())
                .or(() -> firstLack("/version", 200, List.of("\"etcdserver\":\"3.", "\"etcdcluster\":\"3.")))
                .or(() -> firstLack("/raft/probing?from=tool", 200, List.of("\"OK\":true")))
                .or(() -> firstLack("/downgrade/enabled", 200, List.of()))
                .or(() -> firstLack("/unknown", 404, List.of()));
    }

    private List<String> partsOfMemberList() {
        List<String> parts = new ArrayList<>();
        for (ClusterMember member : machine.context().state().members()) {
            parts.add((parts.isEmpty() ? "[" : ",") + "{\"id\":" + Long.toUnsignedString(member.memberId())
                    + ",\"peerURLs\":[\"" + member.peerUrls().get(0) + "\"]"
                    + (member.isLearner() ? ",\"isLearner\":true" : "")
                    + (member.name().isEmpty()
                            ? "}"
                            : ",\"name\":\"" + member.name() + "\",\"clientURLs\":[\""
                                    + member.clientUrls().get(0) + "\"]}"));
        }
        return parts;
    }

    private Optional<String> firstLack(String path, int status, List<String> parts) {
        PeerHttpResponse page = machine.peerPage(path);
        String body = new String(page.body(), UTF_8);
        if (page.status() != status) {
            return Optional.of("answers " + path + " with the status " + page.status() + ", and not with " + status);
        }
        return parts.stream()
                .filter(part -> !body.contains(part))
                .map(part -> "answers " + path + " with " + body.strip() + ", and not with " + part)
                .findFirst();
    }
}
