package dev.binnacle.diagnosis;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The metrics that the rules read. No other metric is kept, so nothing else can get into a bundle. */
public enum DiagnosedMetric {
    SERVER_ID("etcd_server_id"),
    SERVER_VERSION("etcd_server_version"),
    HAS_LEADER("etcd_server_has_leader"),
    IS_LEADER("etcd_server_is_leader"),
    LEADER_CHANGES("etcd_server_leader_changes_seen_total"),
    COMMITTED("etcd_server_proposals_committed_total"),
    APPLIED("etcd_server_proposals_applied_total"),
    PENDING("etcd_server_proposals_pending"),
    QUOTA("etcd_server_quota_backend_bytes"),
    ALARMS("etcd_debugging_server_alarms"),
    DATABASE_SIZE("etcd_mvcc_db_total_size_in_bytes"),
    DATABASE_USED("etcd_mvcc_db_total_size_in_use_in_bytes"),
    SYNC_SECONDS("etcd_disk_wal_fsync_duration_seconds_sum"),
    SYNC_COUNT("etcd_disk_wal_fsync_duration_seconds_count"),
    COMMIT_SECONDS("etcd_disk_backend_commit_duration_seconds_sum"),
    COMMIT_COUNT("etcd_disk_backend_commit_duration_seconds_count"),
    KNOWN_PEERS("etcd_network_known_peers"),
    ACTIVE_PEERS("etcd_network_active_peers"),
    RECEIVED_BYTES("etcd_network_peer_received_bytes_total"),
    ROUND_TRIP_SECONDS("etcd_network_peer_round_trip_time_seconds_sum"),
    ROUND_TRIP_COUNT("etcd_network_peer_round_trip_time_seconds_count"),
    RECEIVING_SNAPSHOT("etcd_network_snapshot_receive_inflights_total"),
    PROCESS_START("process_start_time_seconds"),
    REQUESTS_BY_TIME("grpc_server_handling_seconds_bucket"),
    CLIENT_REFUSALS("binnacle_client_refusals_total"),
    RESOURCE_USED("binnacle_client_resource_used"),
    RESOURCE_LIMIT("binnacle_client_resource_limit"),
    LARGEST_HOLDER("binnacle_client_resource_held"),
    FOREIGN_REVISION("binnacle_client_foreign_revision"),
    /** The user and the prefix of a holder. They come from a call that needs a login, and are never saved. */
    HOLDER_NAMES("holder_names"),
    BUILD("binnacle_build_info"),
    UPTIME("binnacle_uptime_seconds"),
    MEMBERS("binnacle_cluster_member"),
    WAITING("binnacle_member_waiting"),
    HEALING("binnacle_member_healing"),
    LAST_TERM("binnacle_log_last_term"),
    LAST_INDEX("binnacle_log_last_index"),
    DISK_HANGING("binnacle_disk_hanging"),
    DISK_WAIT("binnacle_disk_wait_seconds"),
    RECENT_SYNC("binnacle_disk_sync_seconds"),
    PAUSED("binnacle_paused_seconds_total"),
    LONGEST_PAUSE("binnacle_pause_longest_seconds"),
    PEER_DELAY("binnacle_peer_delay_seconds"),
    PEER_DISCONNECTED("binnacle_peer_disconnected_seconds"),
    PEER_FAILURE("binnacle_peer_failure"),
    PEER_HANGS("binnacle_peer_connection_hangs"),
    SPACE_LEFT("binnacle_space_left_bytes"),
    SPACE_LOW("binnacle_space_low"),
    CERTIFICATE_EXPIRY("binnacle_certificate_expiry_timestamp_seconds"),
    TLS_FILE_FAULT("binnacle_tls_file_fault"),
    BACKUP_AGE("binnacle_backup_age_seconds"),
    BACKUP_KEY_MISSING("binnacle_backup_key_missing"),
    BACKUP_LOST("binnacle_backup_timeline_lost");

    private static final Map<String, DiagnosedMetric> BY_NAME =
            Arrays.stream(values()).collect(Collectors.toMap(DiagnosedMetric::metricName, Function.identity()));

    private final String metricName;

    DiagnosedMetric(String metricName) {
        this.metricName = metricName;
    }

    public String metricName() {
        return metricName;
    }

    /** Of the hundreds of buckets of all methods, the rules need two for each kind of read and write. */
    boolean keeps(Map<String, String> labels) {
        return this != REQUESTS_BY_TIME
                || (labels.getOrDefault("grpc_method", "").matches("Range|Put|DeleteRange|Txn")
                        && labels.getOrDefault("le", "").matches("1|1\\.0|\\+Inf"));
    }

    static Optional<DiagnosedMetric> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }
}
