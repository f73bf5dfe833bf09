package dev.binnacle.config;

import static dev.binnacle.config.ConfigException.invalid;

import dev.binnacle.cli.GoDuration;
import dev.binnacle.config.FeatureGates.Gate;
import dev.binnacle.config.MemberConfig.AutoCompactionSettings;
import dev.binnacle.config.MemberConfig.CorruptionCheckSettings;
import dev.binnacle.config.MemberConfig.Directories;
import dev.binnacle.config.MemberConfig.InitialClusterSettings;
import dev.binnacle.config.MemberConfig.LogSettings;
import dev.binnacle.config.MemberConfig.StorageSettings;
import dev.binnacle.config.MemberConfig.TimingSettings;
import dev.binnacle.config.MemberConfig.UrlSettings;
import dev.binnacle.etcd.MonitoringConfig;
import dev.binnacle.etcd.ServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Converts flag values to a {@link MemberConfig}, and rejects incompatible ones. */
final class MemberConfigBuilder {
    private static final int ELECTION_MS_MAX = 50_000;
    private static final int ELECTION_PER_HEARTBEAT_MIN = 5;
    private static final long WATCH_PROGRESS_MS_MIN = 100;
    private static final long PEER_IDLE_MS_MIN = 5_000;
    private static final Duration NEVER = Duration.ofNanos(Long.MAX_VALUE);
    private static final String DEFAULT_OUTPUT = "default";

    private final FlagValues values;
    private final FeatureGates gates;
    private final List<String> warnings;

    private MemberConfigBuilder(FlagValues values, FeatureGates gates, List<String> warnings) {
        this.values = values;
        this.gates = gates;
        this.warnings = warnings;
    }

    /**
     * @param commandLine without secrets
     * @param warnings receives what is accepted but has no effect
     */
    static MemberConfig build(FlagValues values, List<String> commandLine, List<String> warnings)
            throws ConfigException {
        FeatureGates gates = FeatureGates.parse(values.text("feature-gates"), warnings);
        return new MemberConfigBuilder(values, gates, warnings).build(commandLine);
    }

    private MemberConfig build(List<String> commandLine) throws ConfigException {
        ClusterFlags cluster = new ClusterFlags(values, DefaultHost::find);
        UrlSettings urls = cluster.urls();
        InitialClusterSettings initial = cluster.cluster(urls);
        TimingSettings timing = timing();
        LogSettings logging = logging();
        MonitoringConfig monitoring = new MonitoringConfig(
                values.bool("enable-pprof") || logging.level().equals("debug"),
                values.text("metrics").equals("extensive"),
                Duration.ofNanos(values.durationNsOrDefault("warning-unary-request-duration")),
                commandLine);
        return new MemberConfig(
                directories(),
                urls,
                initial,
                timing,
                storage(),
                autoCompaction(),
                corruptionChecks(),
                values.text("backup-url").isBlank() ? Optional.empty() : Optional.of(BackupFlags.read(values)),
                clientPort(urls, timing),
                TlsSettings.read(values, "client"),
                TlsSettings.read(values, "peer"),
                AuthFlags.read(values),
                gates,
                logging,
                monitoring);
    }

    private Directories directories() {
        String name = values.text("name");
        String dataDir = values.text("data-dir");
        Path dataPath = Path.of(dataDir.isEmpty() ? name + ".etcd" : dataDir);
        String walDir = values.text("wal-dir");
        return new Directories(dataPath, walDir.isEmpty() ? Directories.defaultWalDir(dataPath) : Path.of(walDir));
    }

    private TimingSettings timing() throws ConfigException {
        int heartbeatMs = values.positiveInt("heartbeat-interval");
        int electionMs = values.positiveInt("election-timeout");
        if (ELECTION_PER_HEARTBEAT_MIN * (long) heartbeatMs > electionMs) {
            throw invalid("--election-timeout[" + electionMs + "ms] should be at least as 5 times as "
                    + "--heartbeat-interval[" + heartbeatMs + "ms]");
        }
        if (electionMs > ELECTION_MS_MAX) {
            throw invalid("--election-timeout[" + electionMs + "ms] is too long, and should be set less than "
                    + ELECTION_MS_MAX + "ms");
        }
        long peerIdleMs = Math.max(values.durationMs("raft-read-timeout"), values.durationMs("raft-write-timeout"));
        return new TimingSettings(
                heartbeatMs,
                electionMs,
                values.bool("pre-vote"),
                values.bool("initial-election-tick-advance"),
                Math.max(WATCH_PROGRESS_MS_MIN, values.durationMsOrDefault("watch-progress-notify-interval")),
                values.durationMs("warning-apply-duration"),
                (int) Math.min(Integer.MAX_VALUE, Math.max(PEER_IDLE_MS_MIN, peerIdleMs)));
    }

    private StorageSettings storage() throws ConfigException {
        return new StorageSettings(
                values.intOrDefault("snapshot-count"),
                values.intOrDefault("snapshot-catchup-entries"),
                values.number("quota-backend-bytes"),
                (int) values.durationMsOrDefault("backend-batch-interval"),
                values.intOrDefault("backend-batch-limit"),
                values.intOrDefault("compaction-batch-limit"),
                (int) values.durationMsOrDefault("compaction-sleep-interval"),
                (long) values.intFrom(0, "bootstrap-defrag-threshold-megabytes") << 20,
                !values.bool("unsafe-no-fsync"),
                values.bool("force-new-cluster"));
    }

    private CorruptionCheckSettings corruptionChecks() throws ConfigException {
        long compactionIntervalMs = values.durationMs("compact-hash-check-time");
        if (compactionIntervalMs == 0) {
            throw invalid("--compact-hash-check-time must be >0; to turn the check off, leave out the feature gate"
                    + " CompactHashCheck");
        }
        return new CorruptionCheckSettings(
                gates.isOn(Gate.InitialCorruptCheck),
                values.durationMs("corrupt-check-time"),
                gates.isOn(Gate.CompactHashCheck) ? compactionIntervalMs : 0);
    }

    private AutoCompactionSettings autoCompaction() throws ConfigException {
        boolean isPeriodic = values.choice("auto-compaction-mode").equals("periodic");
        String text = values.text("auto-compaction-retention");
        boolean isNumber = text.matches("\\d{1,18}");
        if (isNumber && !isPeriodic) {
            return new AutoCompactionSettings(false, 0, Long.parseLong(text));
        }
        long retentionNs = GoDuration.parseNs(isNumber ? text + "h" : text)
                .orElseThrow(() -> invalid("--auto-compaction-retention \"" + text + "\" is not "
                        + (isPeriodic ? "a duration such as 10h" : "a number of revisions")));
        if (!isPeriodic) {
            // etcd keeps as many revisions as the duration has nanoseconds.
            warnings.add("--auto-compaction-retention=" + text
                    + " has no effect: a duration needs --auto-compaction-mode=periodic");
            return new AutoCompactionSettings(false, 0, 0);
        }
        return new AutoCompactionSettings(true, TimeUnit.NANOSECONDS.toMillis(retentionNs), 0);
    }

    private ServerConfig clientPort(UrlSettings urls, TimingSettings timing) throws ConfigException {
        long streams = values.number("max-concurrent-streams");
        long pingIntervalMs = values.durationMs("grpc-keepalive-interval");
        long pingTimeoutMs = values.durationMs("grpc-keepalive-timeout");
        boolean isPinging = pingIntervalMs > 0 && pingTimeoutMs > 0;
        return new ServerConfig(
                new ServerConfig.ListenUrls(
                        urls.listenClient(),
                        urls.listenClientHttp(),
                        urls.listenMetrics(),
                        values.bool("socket-reuse-port")),
                new ServerConfig.ServerLimits(
                        values.positiveInt("max-request-bytes"),
                        values.positiveInt("max-txn-ops"),
                        streams <= 0 ? Integer.MAX_VALUE : (int) Math.min(streams, Integer.MAX_VALUE),
                        timing.leaseTtlSecondsMin()),
                new ServerConfig.KeepAliveConfig(
                        Duration.ofMillis(values.durationMs("grpc-keepalive-min-time")),
                        isPinging ? Duration.ofMillis(pingIntervalMs) : NEVER,
                        isPinging ? Duration.ofMillis(pingTimeoutMs) : NEVER),
                Duration.ofMillis(timing.electionMs()),
                new ServerConfig.HttpAccess(
                        Set.copyOf(values.list("cors")),
                        Set.copyOf(values.list("host-whitelist")),
                        values.bool("enable-grpc-gateway")),
                null);
    }

    private LogSettings logging() throws ConfigException {
        String level = values.text("log-level").toLowerCase(Locale.ROOT);
        if (!FlagTable.FLAGS.get("log-level").choices().contains(level)) {
            throw values.invalidValue(
                    "log-level",
                    "is one of "
                            + String.join(", ", FlagTable.FLAGS.get("log-level").choices()));
        }
        List<String> outputs = values.list("log-outputs").stream().distinct().toList();
        if (outputs.size() > 1 && outputs.contains(DEFAULT_OUTPUT)) {
            throw invalid("--log-outputs: \"default\" cannot be combined with other outputs; use stderr instead");
        }
        boolean rotates = values.bool("enable-log-rotation");
        long fileCount = outputs.stream().filter(LogSettings::isFile).count();
        if (rotates && fileCount != 1) {
            throw invalid("--enable-log-rotation requires a single file path in --log-outputs, not " + fileCount);
        }
        return new LogSettings(
                level,
                values.choice("log-format").equals("json"),
                outputs,
                rotates
                        ? Optional.of(LogRotation.parse(values.text("log-rotation-config-json"), warnings))
                        : Optional.empty());
    }
}
