package dev.binnacle.node.corruption;

import dev.binnacle.config.MemberConfig.CorruptionCheckSettings;
import dev.binnacle.config.StartException;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.peer.PeerNetwork;
import dev.binnacle.node.peer.PeerRpcCodec;
import dev.binnacle.node.runtime.Worker;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the data of this member with that of the others: before it starts, and while it is the leader at intervals
 * and after compactions. Hashing reads all records, so it has a thread of its own.
 */
public final class CorruptionChecks implements StoreObserver, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptionChecks.class);
    private static final int WAITING_MAX = 16;
    private static final long AWAITED_SIZE_BYTES_MAX = 128L << 20;

    private final MemberApi member;
    private final PeerNetwork peers;
    private final CorruptionCheckSettings settings;
    private final Consumer<Command> proposer;
    private final Worker hasher;
    private final AtomicInteger waitingCount = new AtomicInteger();
    private volatile boolean isComparing;

    // owned by the store thread
    private long nextComparisonNs;
    private long nextCompactionCheckNs;

    private long checkedCompaction; // owned by the thread of the hasher

    /** @param proposer of the alarm */
    public CorruptionChecks(
            MemberApi member,
            PeerNetwork peers,
            CorruptionCheckSettings settings,
            Consumer<Command> proposer,
            Worker hasher) {
        this.member = member;
        this.peers = peers;
        this.settings = settings;
        this.proposer = proposer;
        this.hasher = hasher;
    }

    @Override
    public void started(long nowNs) {
        nextComparisonNs = next(nowNs, settings.intervalMs());
        nextCompactionCheckNs = next(nowNs, settings.compactionIntervalMs());
    }

    private static long next(long nowNs, long intervalMs) {
        return nowNs + (intervalMs == 0 ? NEVER_NS : TimeUnit.MILLISECONDS.toNanos(intervalMs));
    }

    /** Runs requests of other members for a hash. Rejects them while too many wait. */
    public Executor hasher() {
        return task -> {
            if (waitingCount.incrementAndGet() > WAITING_MAX) {
                waitingCount.decrementAndGet();
                throw new RejectedExecutionException("too many requests for a hash are waiting");
            }
            hasher.execute(() -> {
                waitingCount.decrementAndGet();
                task.run();
            });
        };
    }

    /** The size of the store up to which each compaction computes the hash that CompactHashCheck compares. */
    public static long hashedSizeBytesMax(CorruptionCheckSettings settings) {
        return settings.compactionIntervalMs() > 0 ? Long.MAX_VALUE : StoreConfig.SMALL_STORE_BYTES;
    }

    /**
     * The check of the feature gate InitialCorruptCheck. Members that cannot respond are left out. Fails with a {@link
     * StartException} if the data differs. A large store does not wait for the check, which then raises the alarm.
     */
    public CompletableFuture<Void> checkAtStart() {
        LOG.info("starting initial corruption check");
        View view = member.view();
        boolean isLarge = member.status().dbUsedBytes() > AWAITED_SIZE_BYTES_MAX;
        CompletableFuture<Void> check = hashesOfPeers(view.revision()).thenAccept(hashes -> {
            if (!hashes.isEmpty()) {
                MemberHash own = MemberHash.of(view, 0);
                if (isLarge && hashes.values().stream().anyMatch(own::contradicts)) {
                    raiseAlarm(member.memberId(), own.hashRevision());
                    return;
                }
                hashes.forEach((peerId, hash) -> requireSame(own, peerId, hash));
            }
            LOG.atInfo()
                    .addKeyValue("number-of-peers-checked", hashes.size())
                    .log("initial corruption checking passed; no corruption");
        });
        if (!isLarge) {
            return check;
        }
        var unused = check.exceptionally(failure -> {
            LOG.warn("the initial corruption check could not finish: {}", failure.getMessage());
            return null;
        });
        return CompletableFuture.completedFuture(null);
    }

    private void requireSame(MemberHash own, long peerId, MemberHash hash) {
        if (hash.contradicts(own)) {
            throw new CompletionException(new StartException(Long.toHexString(member.memberId())
                    + " found data inconsistency with peers: at revision " + own.hashRevision() + " the data of member "
                    + Long.toHexString(peerId)
                    + " differs; remove the corrupt member from the cluster, delete its data dir and add it again"));
        }
    }

    /** Completes on the thread of the hasher. */
    private CompletableFuture<Map<Long, MemberHash>> hashesOfPeers(long revision) {
        Map<Long, MemberHash> hashes = new ConcurrentHashMap<>();
        List<CompletableFuture<Void>> replies = new ArrayList<>();
        for (ClusterMember each : member.view().members()) {
            if (each.memberId() != member.memberId()) {
                CompletableFuture<Void> reply = new CompletableFuture<>();
                replies.add(reply);
                peers.request(
                        each.memberId(),
                        PeerRpcCodec.HASH_KV,
                        PeerRpcCodec.encodeLong(revision),
                        MemberHash::decode,
                        (hash, failure) -> {
                            if (hash != null) {
                                hashes.put(each.memberId(), hash);
                            }
                            reply.complete(null);
                        });
            }
        }
        return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(done -> hashes, hasher);
    }

    @Override
    public void runPeriodic(long nowNs, View view) {
        boolean isLeader = member.leaderId() == member.memberId();
        if (nextComparisonNs - nowNs <= 0) {
            nextComparisonNs = next(nowNs, settings.intervalMs());
            if (isLeader) {
                startComparison(this::compareWithPeers);
            }
        }
        if (nextCompactionCheckNs - nowNs <= 0) {
            nextCompactionCheckNs = next(nowNs, settings.compactionIntervalMs());
            if (isLeader) {
                startComparison(() -> checkCompactions(view, view.compactionHashes()));
            }
        }
    }

    @Override
    public long nextRunNs(long nowNs) {
        return nowNs + Math.min(nextComparisonNs - nowNs, nextCompactionCheckNs - nowNs);
    }

    /** One comparison runs at a time. */
    private void startComparison(Supplier<CompletableFuture<Void>> comparison) {
        if (!isComparing) {
            isComparing = true;
            var unused = CompletableFuture.completedFuture(comparison)
                    .thenComposeAsync(Supplier::get, hasher)
                    .whenComplete((done, failure) -> {
                        isComparing = false;
                        if (failure != null) {
                            LOG.warn(
                                    "cannot compare the data with that of the other members: {}", failure.getMessage());
                        }
                    });
        }
    }

    private CompletableFuture<Void> compareWithPeers() {
        MemberHash before = MemberHash.of(member.view(), 0);
        return hashesOfPeers(before.hashRevision()).thenCompose(hashes -> {
            CompletableFuture<Optional<View>> newest = new CompletableFuture<>();
            member.linearizableView((view, failure) -> newest.complete(Optional.ofNullable(view)));
            return newest.thenAcceptAsync(view -> view.ifPresent(after -> compare(before, after, hashes)), hasher);
        });
    }

    private void compare(MemberHash before, View after, Map<Long, MemberHash> hashes) {
        HashComparison.findCorrupt(member.memberId(), before, MemberHash.of(after, 0), hashes)
                .ifPresent(id -> raiseAlarm(id, before.hashRevision()));
        LOG.atInfo().addKeyValue("number-of-peers-checked", hashes.size()).log("finished peer corruption check");
    }

    /** Starts with the newest compaction, and takes older ones while not all members can respond. */
    private CompletableFuture<Void> checkCompactions(View view, List<View.HashKv> compactions) {
        int peerCount = view.members().size() - 1;
        if (peerCount == 0 || compactions.isEmpty() || compactions.get(0).hashRevision() <= checkedCompaction) {
            return CompletableFuture.completedFuture(null);
        }
        MemberHash own = MemberHash.of(compactions.get(0), view.revision());
        return hashesOfPeers(own.hashRevision())
                .thenCompose(hashes -> isDecided(own, hashes, peerCount)
                        ? CompletableFuture.completedFuture(null)
                        : checkCompactions(view, compactions.subList(1, compactions.size())));
    }

    private boolean isDecided(MemberHash own, Map<Long, MemberHash> hashes, int peerCount) {
        List<Long> corrupt = HashComparison.findCorruptAfterCompaction(member.memberId(), own, hashes);
        corrupt.forEach(id -> raiseAlarm(id, own.hashRevision()));
        long comparedCount = hashes.values().stream()
                .filter(hash -> hash.compactRevision() == own.compactRevision())
                .count();
        if (comparedCount < peerCount && corrupt.isEmpty()) {
            return false;
        }
        checkedCompaction = own.hashRevision();
        LOG.atInfo()
                .addKeyValue("revision", own.hashRevision())
                .addKeyValue("number-of-peers-checked", hashes.size())
                .log("finished compaction hash check");
        return true;
    }

    private void raiseAlarm(long memberId, long revision) {
        LOG.atError()
                .addKeyValue("corrupt-member-id", Long.toHexString(memberId))
                .addKeyValue("revision", revision)
                .log("the data of the members differs; raising alarm CORRUPT");
        proposer.accept(new Command.AlarmChange(true, new Alarm(memberId, Alarm.Kind.CORRUPT)));
    }

    @Override
    public void close() {
        hasher.shutDown();
    }
}
