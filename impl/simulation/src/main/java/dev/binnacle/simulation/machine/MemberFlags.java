package dev.binnacle.simulation.machine;

import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The flags and memory limits of one member. Those that need not be equal in a cluster may differ, by the seed. */
final class MemberFlags {

    private static final int HEARTBEATS_PER_ELECTION_MIN = 5;
    /** So small that the ring wraps and fills, and that some writes are too large for it. */
    private static final int RING_SIZE_BYTES = 2 << 10;

    private static final long HEAP_BYTES = 64L << 20;
    private static final long PHYSICAL_HEAP_BYTES = 256L << 20;

    /** The judges ask for these URLs so often that parsing them would take a tenth of a run. */
    private static final Map<Integer, URI> PEER_URLS = new ConcurrentHashMap<>();

    private final SimulationConfig.MemberSettings settings;
    private final boolean isPhysical;
    private final Map<String, String> flags = new HashMap<>();
    private Optional<String> fixedState = Optional.empty();
    private InitialData initialData = InitialData.NONE;
    private int queuedCountMax = 1 << 9;
    private long unappliedSizeBytesMax = 2 << 20;

    MemberFlags(SimulationConfig config, int number, SimulationRandom random) {
        this.settings = config.members();
        this.isPhysical = config.isPhysical();
        String clientUrl = "http://127.0.0." + number + ":2379";
        set("name", nameOf(number));
        set("listen-peer-urls", peerUrlOf(number));
        set("initial-advertise-peer-urls", peerUrlOf(number));
        set("listen-client-urls", clientUrl);
        set("advertise-client-urls", clientUrl);
        set("bcrypt-cost", 4);
        if (!isPhysical || config.variesFlags()) {
            set("snapshot-count", isPhysical ? 100 : 40);
            set("snapshot-catchup-entries", 10);
        }
        if (!isPhysical) {
            tune(config, random);
        }
    }

    private void tune(SimulationConfig config, SimulationRandom random) {
        int electionMs = config.electionMs();
        set("election-timeout", electionMs);
        set(
                "heartbeat-interval",
                Math.min(
                        2 * settings.timing().heartbeatTicks() * SimulationConfig.TICK_MS,
                        electionMs / HEARTBEATS_PER_ELECTION_MIN));
        set("pre-vote", settings.usesPreVote());
        set("strict-reconfig-check", false);
        set("max-learners", 3);
        if (config.variesFlags()) {
            varyStorage(random);
            varyLimits(random);
        }
    }

    static String nameOf(int number) {
        return "m" + number;
    }

    static URI peerUrlOf(int number) {
        return PEER_URLS.computeIfAbsent(number, key -> URI.create("http://127.0.0." + key + ":2380"));
    }

    private void varyStorage(SimulationRandom random) {
        set("snapshot-count", random.pick(List.of(3, 15, 60, 10_000)));
        set("snapshot-catchup-entries", random.pick(List.of(1, 5, 5_000)));
        set("compaction-batch-limit", random.pick(List.of(2, 20, 1_000)));
        set("watch-progress-notify-interval", random.pick(List.of("300ms", "10m")));
        if (random.nextBoolean(0.2)) {
            set("feature-gates", "InitialCorruptCheck=true,CompactHashCheck=true");
            set("corrupt-check-time", "2s");
            set("compact-hash-check-time", "1s");
        }
        if (random.nextBoolean(0.1)) {
            set("auto-compaction-mode", "periodic");
            set("auto-compaction-retention", "2s");
        }
    }

    private void varyLimits(SimulationRandom random) {
        set("strict-reconfig-check", random.nextBoolean(0.1));
        set("max-learners", random.between(1, 3));
        set("initial-election-tick-advance", random.nextBoolean(0.7));
        if (random.nextBoolean(0.15)) {
            queuedCountMax = random.pick(List.of(4, 16));
            unappliedSizeBytesMax = random.pick(List.of(400L, 4_000L));
        }
    }

    void set(String flag, Object value) {
        flags.put(flag, value.toString());
    }

    /** @param initialCluster the numbers of the members in {@code --initial-cluster} */
    MemberConfig config(List<Integer> initialCluster, boolean joinsExisting) {
        set(
                "initial-cluster",
                initialCluster.stream()
                        .map(each -> nameOf(each) + "=" + peerUrlOf(each))
                        .collect(Collectors.joining(",")));
        set("initial-cluster-state", fixedState.orElse(joinsExisting ? "existing" : "new"));
        try {
            return ConfigLoader.load(flags, Map.of()).config();
        } catch (ConfigException e) {
            throw new IllegalArgumentException("the settings of the scenario give invalid flags: " + e.getMessage(), e);
        }
    }

    /** The member has this {@code --initial-cluster-state} for its whole life. */
    void fixState(String state) {
        fixedState = Optional.of(state);
    }

    boolean hasState(String state) {
        return fixedState.equals(Optional.of(state));
    }

    void setInitialData(InitialData data) {
        initialData = data;
    }

    InitialData initialData() {
        return initialData;
    }

    void forceNewCluster() {
        set("force-new-cluster", true);
    }

    boolean isPhysical() {
        return isPhysical;
    }

    boolean hasSmallQueues() {
        return unappliedSizeBytesMax < 2 << 20;
    }

    MemoryLimits memoryLimits() {
        MemoryLimits usual = MemoryLimits.ofHeap(isPhysical ? PHYSICAL_HEAP_BYTES : HEAP_BYTES);
        return new MemoryLimits(
                queuedCountMax,
                isPhysical ? usual.unappliedSizeBytesMax() : unappliedSizeBytesMax,
                usual.logSizeBytesMax(),
                usual.inflightSizeBytesMax(),
                usual.writeBufferSizeBytesMax(),
                usual.responseSizeBytesMax(),
                isPhysical ? usual.responsePartSizeBytes() : 1 + unappliedSizeBytesMax / 64,
                RING_SIZE_BYTES);
    }

    /** No flag makes batches, windows and the spread of timeouts as small as the rare cases of Raft need them. */
    RaftConfig adjust(RaftConfig config) {
        if (isPhysical) {
            return config;
        }
        RaftConfig.Timing timing = config.timing();
        int spreadTicks = timing.electionTicks()
                * settings.timing().electionSpreadTicks()
                / settings.timing().electionTicks();
        return new RaftConfig(
                config.memberId(),
                config.seed(),
                new RaftConfig.Timing(timing.heartbeatTicks(), timing.electionTicks(), Math.max(2, spreadTicks)),
                settings.limits(),
                config.usesPreVote(),
                settings.usesCheckQuorum(),
                config.firstPayload());
    }
}
