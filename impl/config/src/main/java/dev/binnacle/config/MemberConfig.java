package dev.binnacle.config;

import dev.binnacle.backup.location.BackupUrl;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The validated configuration of a member. */
public record MemberConfig(
        Directories directories,
        UrlSettings urls,
        InitialClusterSettings cluster,
        TimingSettings timing,
        StorageSettings storage,
        ServiceSettings service) {

    /** This configuration with the initial members that discovery has found. */
    public MemberConfig withInitialCluster(Map<String, List<URI>> initialMembers, String token) {
        InitialClusterSettings found = new InitialClusterSettings(
                cluster.memberName, initialMembers, cluster.joinsExisting, token, cluster.rules, Optional.empty());
        return new MemberConfig(directories, urls, found, timing, storage, service);
    }

    /**
     * @param dataDir {@code --data-dir}, by default {@code <name>.etcd} in the working directory
     * @param walDir {@code --wal-dir}, by default inside the data dir
     */
    public record Directories(Path dataDir, Path walDir) {
        public static Path defaultWalDir(Path dataDir) {
            return dataDir.resolve("member").resolve("wal");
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
     * @param joinsExisting {@code --initial-cluster-state existing}
     * @param token {@code --initial-cluster-token}
     * @param rules for changes of the membership
     * @param discovery where to find the initial members if {@code --initial-cluster} is not given
     */
    public record InitialClusterSettings(
            String memberName,
            Map<String, List<URI>> initialMembers,
            boolean joinsExisting,
            String token,
            MembershipRules rules,
            Optional<DiscoverySettings> discovery) {
        public InitialClusterSettings {
            initialMembers = Map.copyOf(initialMembers);
        }

        public boolean checksReconfiguration() {
            return rules.checksReconfiguration;
        }

        public int learnersMax() {
            return rules.learnersMax;
        }
    }

    /** {@code --strict-reconfig-check --max-learners}. */
    public record MembershipRules(boolean checksReconfiguration, int learnersMax) {}

    /**
     * @param heartbeatMs {@code --heartbeat-interval}
     * @param electionMs {@code --election-timeout}
     * @param elections how elections begin
     * @param watchProgressMs {@code --watch-progress-notify-interval}
     * @param slowApplyMs {@code --warning-apply-duration}
     * @param peerIdleMs {@code --raft-read-timeout} and {@code --raft-write-timeout}
     */
    public record TimingSettings(
            int heartbeatMs,
            int electionMs,
            ElectionSettings elections,
            long watchProgressMs,
            long slowApplyMs,
            int peerIdleMs) {
        public boolean usesPreVote() {
            return elections.usesPreVote;
        }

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

    /** {@code --pre-vote --initial-election-tick-advance}. */
    public record ElectionSettings(boolean usesPreVote, boolean advancesFirst) {}

    /**
     * @param logCompaction when the log is compacted, and how much of it
     * @param quotaBytes {@code --quota-backend-bytes}; 0 or negative for none
     * @param compaction automatic compaction of the key space
     * @param backend how the database commits and compacts
     * @param corruptionChecks comparisons of the data with that of other members
     * @param recovery what helps after the loss of the cluster
     */
    public record StorageSettings(
            LogCompactionSettings logCompaction,
            long quotaBytes,
            AutoCompactionSettings compaction,
            BackendSettings backend,
            CorruptionCheckSettings corruptionChecks,
            RecoverySettings recovery) {
        public boolean forcesNewCluster() {
            return recovery.forcesNewCluster;
        }
    }

    /**
     * @param forcesNewCluster {@code --force-new-cluster}: continue with the stored data as the only member
     * @param backup empty without {@code --backup-url}
     */
    public record RecoverySettings(boolean forcesNewCluster, Optional<BackupSettings> backup) {}

    /** {@code --backup-url --backup-key-file --backup-retention --backup-base-interval}. */
    public record BackupSettings(BackupUrl url, String keyFile, Duration retention, Duration baseInterval) {}

    /**
     * @param snapshotCount {@code --snapshot-count}: entries between two snapshots
     * @param catchUpCount {@code --snapshot-catchup-entries}: entries before a snapshot that are kept for slow
     *     followers
     */
    public record LogCompactionSettings(long snapshotCount, long catchUpCount) {}

    /**
     * @param atStart the feature gate InitialCorruptCheck
     * @param intervalMs {@code --corrupt-check-time}, 0 to turn it off
     * @param compactionIntervalMs {@code --compact-hash-check-time}, 0 without the feature gate CompactHashCheck
     */
    public record CorruptionCheckSettings(boolean atStart, long intervalMs, long compactionIntervalMs) {}

    /** {@code --auto-compaction-mode} and {@code --auto-compaction-retention}; retention 0 turns it off. */
    public record AutoCompactionSettings(boolean isPeriodic, long retentionMs, long retentionRevisions) {}

    /**
     * @param commitIntervalMs {@code --backend-batch-interval}
     * @param commitCount {@code --backend-batch-limit}
     * @param compactionSliceCount {@code --compaction-batch-limit}
     * @param compactionPauseMs {@code --compaction-sleep-interval}
     * @param defragmentBytesMin {@code --bootstrap-defrag-threshold-megabytes}, 0 to turn it off
     * @param isSynced whether writes wait for the disk: not with {@code --unsafe-no-fsync}
     */
    public record BackendSettings(
            int commitIntervalMs,
            int commitCount,
            int compactionSliceCount,
            int compactionPauseMs,
            long defragmentBytesMin,
            boolean isSynced) {}

    /**
     * @param limits limits on the requests of a client
     * @param security TLS and authentication
     * @param featureGates {@code --feature-gates}
     * @param http HTTP access to the client port
     * @param logging where and how the log is written
     * @param monitoring what is measured and shown
     */
    public record ServiceSettings(
            RequestLimits limits,
            SecuritySettings security,
            FeatureGates featureGates,
            HttpSettings http,
            LogSettings logging,
            MonitoringSettings monitoring) {
        public TlsSettings clientTls() {
            return security.clientTls;
        }

        public TlsSettings peerTls() {
            return security.peerTls;
        }
    }

    /**
     * @param clientTls TLS of the client port
     * @param peerTls TLS of the peer port
     * @param auth authentication of users
     */
    public record SecuritySettings(TlsSettings clientTls, TlsSettings peerTls, AuthSettings auth) {}

    /**
     * @param signedTokens {@code --auth-token jwt,...}; empty for simple ones
     * @param tokenTtlSeconds {@code --auth-token-ttl}, lifetime of a simple token
     * @param bcryptCost {@code --bcrypt-cost}
     */
    public record AuthSettings(Optional<SignedTokens> signedTokens, int tokenTtlSeconds, int bcryptCost) {
        /** {@code jwt,sign-method=,pub-key=,priv-key=,ttl=}; the keys are files, empty where not given. */
        public record SignedTokens(String signMethod, String publicKey, String privateKey, long ttlMs) {}
    }

    /**
     * @param requestBytesMax {@code --max-request-bytes}
     * @param txnOpsMax {@code --max-txn-ops}
     * @param concurrentStreamsMax {@code --max-concurrent-streams}
     * @param keepAliveMinMs {@code --grpc-keepalive-min-time}
     * @param keepAliveIntervalMs {@code --grpc-keepalive-interval}
     * @param keepAliveTimeoutMs {@code --grpc-keepalive-timeout}
     */
    public record RequestLimits(
            int requestBytesMax,
            int txnOpsMax,
            long concurrentStreamsMax,
            long keepAliveMinMs,
            long keepAliveIntervalMs,
            long keepAliveTimeoutMs) {}

    /** Files and rules of one TLS port; empty strings and lists where a flag is not given. */
    public record TlsSettings(
            CertificateFiles certificates,
            TrustSettings trust,
            boolean isAuto,
            int selfSignedYears,
            ProtocolSettings protocol) {
        /** {@code --cert-file --key-file --client-cert-file --client-key-file} or their {@code --peer-} forms. */
        public record CertificateFiles(String certFile, String keyFile, String clientCertFile, String clientKeyFile) {}

        /**
         * Which certificates are accepted: the {@code -cert-auth}, {@code -ca-file}, {@code -crl-file} and
         * {@code -allowed-} flags.
         */
        public record TrustSettings(
                boolean requiresClientCert,
                String trustedCaFile,
                String crlFile,
                List<String> allowedCommonNames,
                List<String> allowedHostnames,
                boolean skipsClientSanCheck) {
            public TrustSettings {
                allowedCommonNames = List.copyOf(allowedCommonNames);
                allowedHostnames = List.copyOf(allowedHostnames);
            }
        }

        /** {@code --tls-min-version --tls-max-version --cipher-suites}. */
        public record ProtocolSettings(String minVersion, String maxVersion, List<String> cipherSuites) {
            public ProtocolSettings {
                cipherSuites = List.copyOf(cipherSuites);
            }
        }
    }

    /**
     * @param servesProfiles {@code --enable-pprof}, or log level debug
     * @param measuresStreams {@code --metrics extensive}
     * @param slowRequestNs {@code --warning-unary-request-duration}
     */
    public record MonitoringSettings(boolean servesProfiles, boolean measuresStreams, long slowRequestNs) {}

    /** {@code --cors --host-whitelist --enable-grpc-gateway --socket-reuse-port}. */
    public record HttpSettings(
            Set<String> corsOrigins, Set<String> hostWhitelist, boolean hasGateway, boolean sharesPort) {
        public HttpSettings {
            corsOrigins = Set.copyOf(corsOrigins);
            hostWhitelist = Set.copyOf(hostWhitelist);
        }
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
