package dev.binnacle.config;

import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.ship.RetentionPolicy;
import dev.binnacle.etcd.MonitoringConfig;
import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.ReplicaConfig;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The validated configuration of a member.
 *
 * @param clientPort without its TLS context, for which the process must read files
 * @param backup empty without {@code --backup-url}
 */
public record MemberConfig(
        Directories directories,
        UrlSettings urls,
        InitialClusterSettings cluster,
        TimingSettings timing,
        StorageSettings storage,
        AutoCompactionSettings autoCompaction,
        CorruptionCheckSettings corruptionChecks,
        Optional<BackupSettings> backup,
        ServerConfig clientPort,
        TlsSettings clientTls,
        TlsSettings peerTls,
        AuthSettings auth,
        FeatureGates featureGates,
        LogSettings logging,
        MonitoringConfig monitoring) {

    /** The settings that replication reads. */
    public ReplicaConfig replica() {
        return new ReplicaConfig(
                new MemberPaths(directories.dataDir, directories.walDir),
                urls.initialAdvertisePeer,
                urls.advertiseClient,
                new ReplicaConfig.Cluster(
                        cluster.memberName,
                        cluster.initialMembers,
                        cluster.state,
                        cluster.token,
                        cluster.checksReconfiguration,
                        cluster.learnersMax),
                new ReplicaConfig.Timing(
                        timing.heartbeatMs,
                        timing.electionMs,
                        timing.requestTimeoutMs(),
                        timing.usesPreVote,
                        timing.advancesFirstElection,
                        timing.slowApplyMs),
                new ReplicaConfig.Storage(
                        storage.snapshotCount, storage.catchUpCount, storage.isSynced, storage.forcesNewCluster));
    }

    /** This configuration with the initial members that discovery has found. */
    public MemberConfig withInitialCluster(Map<String, List<URI>> initialMembers, String token) {
        InitialClusterSettings found = new InitialClusterSettings(
                cluster.memberName,
                initialMembers,
                cluster.state,
                cluster.restore,
                token,
                cluster.checksReconfiguration,
                cluster.learnersMax,
                Optional.empty());
        return new MemberConfig(
                directories,
                urls,
                found,
                timing,
                storage,
                autoCompaction,
                corruptionChecks,
                backup,
                clientPort,
                clientTls,
                peerTls,
                auth,
                featureGates,
                logging,
                monitoring);
    }

    /**
     * @param dataDir {@code --data-dir}, by default {@code <name>.etcd} in the working directory
     * @param walDir {@code --wal-dir}, by default inside the data dir
     */
    public record Directories(Path dataDir, Path walDir) {
        public static Path defaultWalDir(Path dataDir) {
            return MemberPaths.at(dataDir).wal();
        }
    }

    /** The flags {@code --listen-*-urls} and {@code --*advertise-*-urls}. */
    public record UrlSettings(
            List<URI> listenPeer,
            List<URI> listenClient,
            List<URI> listenClientHttp,
            List<URI> listenMetrics,
            List<URI> initialAdvertisePeer,
            List<URI> advertiseClient) {
        public UrlSettings {
            listenPeer = List.copyOf(listenPeer);
            listenClient = List.copyOf(listenClient);
            listenClientHttp = List.copyOf(listenClientHttp);
            listenMetrics = List.copyOf(listenMetrics);
            initialAdvertisePeer = List.copyOf(initialAdvertisePeer);
            advertiseClient = List.copyOf(advertiseClient);
        }
    }

    /**
     * @param memberName {@code --name}
     * @param initialMembers {@code --initial-cluster}: member name to its peer URLs
     * @param state {@code --initial-cluster-state}
     * @param restore {@code --initial-restore}
     * @param token {@code --initial-cluster-token}
     * @param checksReconfiguration {@code --strict-reconfig-check}
     * @param learnersMax {@code --max-learners}
     * @param discovery where to find the initial members if {@code --initial-cluster} is not given
     */
    public record InitialClusterSettings(
            String memberName,
            Map<String, List<URI>> initialMembers,
            ClusterState state,
            Optional<RestoreSource> restore,
            String token,
            boolean checksReconfiguration,
            int learnersMax,
            Optional<DiscoverySettings> discovery) {
        public InitialClusterSettings {
            initialMembers = Map.copyOf(initialMembers);
        }
    }

    /**
     * @param heartbeatMs {@code --heartbeat-interval}
     * @param electionMs {@code --election-timeout}
     * @param usesPreVote {@code --pre-vote}
     * @param advancesFirstElection {@code --initial-election-tick-advance}
     * @param watchProgressMs {@code --watch-progress-notify-interval}
     * @param slowApplyMs {@code --warning-apply-duration}
     * @param peerIdleMs {@code --raft-read-timeout} and {@code --raft-write-timeout}
     */
    public record TimingSettings(
            int heartbeatMs,
            int electionMs,
            boolean usesPreVote,
            boolean advancesFirstElection,
            long watchProgressMs,
            long slowApplyMs,
            int peerIdleMs) {

        /** Time limit of a request to the cluster: 5 s and two election timeouts (etcd's ReqTimeout). */
        public long requestTimeoutMs() {
            return 5_000L + 2L * electionMs;
        }

        /**
         * Smallest time to live of a lease. As in etcd, one and a half election timeouts, rounded up: a lease must not
         * expire while a leader is elected.
         */
        public long leaseTtlSecondsMin() {
            return (electionMs * 3L / 2 + 999) / 1000;
        }
    }

    /**
     * @param snapshotCount {@code --snapshot-count}: entries between two snapshots
     * @param catchUpCount {@code --snapshot-catchup-entries}: entries before a snapshot that slow followers still find
     * @param quotaBytes {@code --quota-backend-bytes}; 0 or negative for none
     * @param commitIntervalMs {@code --backend-batch-interval}
     * @param commitCount {@code --backend-batch-limit}
     * @param compactionSliceCount {@code --compaction-batch-limit}
     * @param compactionPauseMs {@code --compaction-sleep-interval}
     * @param defragmentBytesMin {@code --bootstrap-defrag-threshold-megabytes}, 0 to turn it off
     * @param isSynced whether writes wait for the disk: not with {@code --unsafe-no-fsync}
     * @param forcesNewCluster {@code --force-new-cluster}: continue with the stored data as the only member
     */
    public record StorageSettings(
            long snapshotCount,
            long catchUpCount,
            long quotaBytes,
            int commitIntervalMs,
            int commitCount,
            int compactionSliceCount,
            int compactionPauseMs,
            long defragmentBytesMin,
            boolean isSynced,
            boolean forcesNewCluster) {}

    /** The flags that begin with {@code --backup}. */
    public record BackupSettings(
            BackupUrl url, String keyFile, Duration interval, Duration baseInterval, RetentionPolicy retention) {}

    /**
     * @param atStart the feature gate InitialCorruptCheck
     * @param intervalMs {@code --corrupt-check-time}, 0 to turn it off
     * @param compactionIntervalMs {@code --compact-hash-check-time}, 0 without the feature gate CompactHashCheck
     */
    public record CorruptionCheckSettings(boolean atStart, long intervalMs, long compactionIntervalMs) {}

    /** {@code --auto-compaction-mode} and {@code --auto-compaction-retention}; retention 0 turns it off. */
    public record AutoCompactionSettings(boolean isPeriodic, long retentionMs, long retentionRevisions) {}

    /**
     * @param signedTokens {@code --auth-token jwt,...}; empty for simple ones
     * @param tokenTtlSeconds {@code --auth-token-ttl}, lifetime of a simple token
     * @param bcryptCost {@code --bcrypt-cost}
     * @param rootPassword {@code --root-password}, or the content of its file; empty for none
     */
    public record AuthSettings(
            Optional<SignedTokens> signedTokens, int tokenTtlSeconds, int bcryptCost, String rootPassword) {
        /** {@code jwt,sign-method=,pub-key=,priv-key=,ttl=}; the keys are files, empty where not given. */
        public record SignedTokens(String signMethod, String publicKey, String privateKey, long ttlMs) {}
    }

    /** {@code --log-level --log-format --log-outputs --enable-log-rotation --log-rotation-config-json}. */
    public record LogSettings(String level, boolean isJson, List<String> outputs, Optional<LogRotation> rotation) {
        private static final Set<String> STREAMS = Set.of("default", "stderr", "stdout", "systemd/journal");

        public LogSettings {
            outputs = List.copyOf(outputs);
        }

        /** Whether an output is a file, not a stream of the process. */
        public static boolean isFile(String output) {
            return !STREAMS.contains(output);
        }
    }
}
