package dev.binnacle.node.space;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.etcd.rpc.SpaceApi;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.storage.DiskSpace;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.statemachine.file.FreeSpace;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.StorageBackend.Size;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which writes this member proposes, from the {@link Fullness} of quota, heap and disk.
 *
 * <p>While it refuses writes, the member reports the alarm NOSPACE, but does not replicate it. A replicated alarm makes
 * the state machine refuse every put, also in earlier releases, and that would stop Kubernetes' compactor for good.
 * Members with the same flags need no agreement either, because they measure the same contents. Only a heap that is
 * exhausted by the writes of other members' clients raises the replicated alarm.
 */
public final class SpaceLimits implements SpaceApi, StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceLimits.class);
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);
    private static final long BUSY_DISK_INTERVAL_NS = 20_000_000L;
    private static final long WARNING_INTERVAL_NS = 60_000_000_000L;
    private static final long SMALL_WRITE_BYTES = 2048;

    /** To return space, the database rewrites some of its files, but not more than this at once. */
    private static final long REWRITE_BYTES_MAX = 192L << 20;

    private final Alarm alarm;
    private final long quotaBytes;
    private final long heapBytesMax;
    private final Gauges gauges;
    private final Consumer<Command> proposer;

    // written by the store thread, read by any
    private volatile Fullness fullness = Fullness.ROOMY;
    private volatile Fullness ofDisk = Fullness.ROOMY;
    private volatile Fullness ofQuota = Fullness.ROOMY;
    private volatile Fullness ofHeap = Fullness.ROOMY;
    private volatile boolean isDiskKnown = true;
    private volatile long spareDiskBytes;
    private volatile long heapBytes;

    // owned by the store thread
    private double room = Double.POSITIVE_INFINITY;
    private boolean endsAlarm; // not one that an operator has raised
    private boolean hasJustStarted;
    private boolean hasJustRemoved;
    private final Set<Alarm> alarmsOfFormerMembers = new LinkedHashSet<>();
    private double roomOfDisk;
    private long diskMeasuredNs;
    private long warnedNs;

    /** What is measured. Called on the store thread, and {@link #size} on any. */
    interface Gauges {
        long nowNs();

        Size size();

        /** The memory of the index of the keys and of the leases. */
        long heapBytes();

        DiskSpace diskSpace();

        /** Whether the other members are a quorum with ample disk space, so that this one may stop at a full disk. */
        boolean othersHaveDiskSpace();
    }

    /**
     * @param quotaBytes 0 or less for none
     * @param heapBytesMax for {@link Gauges#heapBytes}
     */
    SpaceLimits(long memberId, long quotaBytes, long heapBytesMax, Gauges gauges, Consumer<Command> proposer) {
        this.alarm = new Alarm(memberId, Alarm.Kind.NOSPACE);
        this.quotaBytes = quotaBytes > 0 ? quotaBytes : Long.MAX_VALUE;
        this.heapBytesMax = heapBytesMax;
        this.gauges = gauges;
        this.proposer = proposer;
        this.warnedNs = gauges.nowNs() - WARNING_INTERVAL_NS;
        this.diskMeasuredNs = gauges.nowNs() - BUSY_DISK_INTERVAL_NS;
    }

    public static SpaceLimits register(NodeContext node, MemberFiles<DurableBackend> files) {
        SpaceLimits limits = new SpaceLimits(
                node.memberId(),
                node.config().storage().quotaBytes(),
                node.limits().indexSizeBytesMax(),
                new MemberGauges(node, files),
                node::proposeAsRoot);
        node.store().addObserver(limits);
        limits.registerMetrics(node.registry());
        node.store()
                .timers()
                .nowAndEvery(IDLE_INTERVAL, () -> limits.check(node.store().view()));
        node.peers()
                .serve(
                        MemberGauges.HAS_DISK_SPACE,
                        (nothing, callback) -> callback.succeed(limits.hasAmpleDiskSpace() ? 1L : 0L));
        return limits;
    }

    private void registerMetrics(PrometheusRegistry registry) {
        GaugeWithCallback.builder()
                .name("binnacle_space_left_bytes")
                .help("By how much the store can grow until a limit refuses writes.")
                .labelNames("limit")
                .callback(gauge -> {
                    if (isDiskKnown) {
                        gauge.call((double) spareDiskBytes, "disk");
                    }
                    gauge.call((double) (heapBytesMax - heapBytes), "heap");
                    if (quotaBytes < Long.MAX_VALUE) {
                        gauge.call((double) (quotaBytes - gauges.size().usedBytes()), "quota");
                    }
                })
                .register(registry);
        GaugeWithCallback.builder()
                .name("binnacle_space_low")
                .help("Whether the store is near a limit, or has reached it.")
                .labelNames("limit")
                .callback(gauge -> {
                    gauge.call(ofDisk == Fullness.ROOMY ? 0 : 1, "disk");
                    gauge.call(ofHeap == Fullness.ROOMY ? 0 : 1, "heap");
                    gauge.call(ofQuota == Fullness.ROOMY ? 0 : 1, "quota");
                })
                .register(registry);
    }

    // ---- any thread

    /** Whether a write that adds {@code costBytes} may be proposed. */
    @Override
    public boolean hasRoomFor(long costBytes) {
        return costBytes == 0 || (!fullness.isAtLeast(Fullness.FULL) && costBytes < quotaBytes);
    }

    /** The same for puts that replace values by ones that are not larger. */
    @Override
    public boolean hasRoomToOverwrite(long costBytes) {
        return !fullness.isAtLeast(costBytes <= SMALL_WRITE_BYTES ? Fullness.EXHAUSTED : Fullness.OVERFULL);
    }

    /** Whether the store is near one of its limits, or beyond it. */
    public boolean isShort() {
        return fullness != Fullness.ROOMY;
    }

    public boolean hasAmpleDiskSpace() {
        return ofDisk == Fullness.ROOMY;
    }

    /** The replicated alarms, and this member's NOSPACE while it refuses writes. */
    public List<Alarm> alarms(View view) {
        if (!fullness.isAtLeast(Fullness.FULL) || view.alarms().contains(alarm)) {
            return view.alarms();
        }
        List<Alarm> alarms = new ArrayList<>(view.alarms());
        alarms.add(alarm);
        return alarms;
    }

    /** The quota, or else the size to which the disk lets the database grow. Alerts compare the size with this. */
    public long quotaBytes() {
        return quotaBytes < Long.MAX_VALUE ? quotaBytes : gauges.size().totalBytes() + Math.max(0, spareDiskBytes);
    }

    // ---- the store thread

    /** What is left until the nearest limit: 1 where the store becomes nearly full, and 0 while it is full. */
    public double room() {
        return room;
    }

    /** A member publishes its name at each start, before it serves clients. An alarm from before that is its own. */
    @Override
    public void applied(Command command, StoreResponse response) {
        if (command instanceof Command.ChangeMembers members) {
            hasJustStarted |= members.change() instanceof MemberCommand.PublishMember publish
                    && publish.memberId() == alarm.memberId();
            hasJustRemoved |= members.change() instanceof MemberCommand.RemoveMember;
        } else if (command instanceof Command.AlarmChange change
                && change.alarm().equals(alarm)) {
            endsAlarm &= change.isRaised();
        }
    }

    @Override
    public void published(View view, long appliedTerm) {
        endsAlarm |= hasJustStarted && view.alarms().contains(alarm);
        if (hasJustStarted || hasJustRemoved) {
            view.alarms().stream()
                    .filter(raised -> isOfFormerMember(raised, view))
                    .forEach(alarmsOfFormerMembers::add);
        }
        hasJustStarted = false;
        hasJustRemoved = false;
        measure(gauges.nowNs(), view);
    }

    /**
     * Such an alarm came with a restored snapshot, or its member was removed. It says nothing about the space of the
     * present members, and its own member cannot end it. No member has the id 0, so only an operator raises that one.
     */
    private boolean isOfFormerMember(Alarm raised, View view) {
        return raised.kind() == Alarm.Kind.NOSPACE
                && raised.memberId() != 0
                && raised.memberId() != alarm.memberId()
                && ClusterMember.find(view.members(), raised.memberId()) == null;
    }

    private void endAlarmsOfFormerMembers(View view) {
        for (Alarm former : List.copyOf(alarmsOfFormerMembers)) {
            if (!view.alarms().contains(former)) {
                alarmsOfFormerMembers.remove(former);
                LOG.info(
                        "the alarm NOSPACE of member {} has ended, because this cluster has no such member",
                        Long.toHexString(former.memberId()));
            } else if (!ofHeap.isAtLeast(Fullness.OVERFULL)) {
                proposer.accept(new Command.AlarmChange(false, former));
            }
        }
    }

    /** Measures also while no entries are applied, and raises or ends the replicated alarm. */
    void check(View view) {
        measure(gauges.nowNs(), view);
        endAlarmsOfFormerMembers(view);
        boolean isRaised = view.alarms().contains(alarm);
        if (ofHeap == Fullness.EXHAUSTED && !isRaised) {
            endsAlarm = true;
            proposer.accept(new Command.AlarmChange(true, alarm));
        } else if (endsAlarm && isRaised && !ofHeap.isAtLeast(Fullness.OVERFULL)) {
            proposer.accept(new Command.AlarmChange(false, alarm));
        }
    }

    private void measure(long nowNs, View view) {
        Size size = gauges.size();
        if (nowNs - diskMeasuredNs >= BUSY_DISK_INTERVAL_NS) {
            diskMeasuredNs = nowNs;
            DiskSpace disk = gauges.diskSpace();
            long reserveBytes = disk.reserveBytes() + Math.min(size.fileBytes(), REWRITE_BYTES_MAX);
            isDiskKnown = new FreeSpace(disk.freeBytes()).isKnown();
            spareDiskBytes = disk.freeBytes() - reserveBytes;
            ofDisk = ofDisk.ofDisk(disk.freeBytes(), reserveBytes);
            roomOfDisk = (double) spareDiskBytes / Math.max(1, reserveBytes);
        }
        // Small overwrites go on above any quota: the disk limits them.
        ofQuota = ofQuota.ofUse(size.usedBytes(), quotaBytes).min(Fullness.OVERFULL);
        heapBytes = gauges.heapBytes();
        ofHeap = ofHeap.ofUse(heapBytes, heapBytesMax);
        boolean countsDisk = ofDisk != Fullness.ROOMY && !gauges.othersHaveDiskSpace();
        Fullness before = fullness;
        fullness = ofQuota.max(ofHeap).max(countsDisk ? ofDisk : ofDisk.min(Fullness.NEARLY_FULL));
        boolean isFull = fullness.isAtLeast(Fullness.FULL);
        double roomInside =
                Math.min(Fullness.room(size.usedBytes(), quotaBytes), Fullness.room(heapBytes, heapBytesMax));
        room = isFull ? 0 : Math.max(0, Math.min(roomInside, roomOfDisk));
        if (before.isAtLeast(Fullness.FULL) && !isFull) {
            LOG.info("the store has room again; the alarm NOSPACE has ended");
        } else if (isFull != before.isAtLeast(Fullness.FULL)
                || (fullness != Fullness.ROOMY && nowNs - warnedNs >= WARNING_INTERVAL_NS)) {
            warnedNs = nowNs;
            warn(isFull, size, view);
        }
    }

    private void warn(boolean isFull, Size size, View view) {
        String limit;
        if (ofQuota == fullness) {
            limit = String.format(
                    Locale.ROOT,
                    "the store uses %,d of the %,d bytes of --quota-backend-bytes. Raise that",
                    size.usedBytes(),
                    quotaBytes);
        } else if (ofHeap == fullness) {
            limit = String.format(
                    Locale.ROOT,
                    "keys and leases take %,d of their %,d bytes of heap. Raise -Xmx in BINNACLE_JAVA_OPTS",
                    gauges.heapBytes(),
                    heapBytesMax);
        } else {
            limit = "the disk of the data dir or the log is nearly full. Free space on it";
        }
        LOG.atWarn()
                .addKeyValue("growing-prefix", GrowingPrefix.of(view))
                .addKeyValue("current-size-bytes", size.usedBytes())
                .addKeyValue("quota-size-bytes", quotaBytes())
                .log((isFull
                                ? "database space exceeded; alarm NOSPACE refuses writes that grow the store: "
                                : "the store will soon refuse writes that grow it: ")
                        + limit + ", or delete keys and compact old revisions");
    }
}
