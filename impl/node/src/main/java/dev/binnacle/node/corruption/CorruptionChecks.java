package dev.binnacle.node.corruption;

import dev.binnacle.config.MemberConfig.CorruptionCheckSettings;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the data of this member with that of the others: before it starts, and while it is the leader at intervals
 * and after compactions. Hashing reads all records, so it has a thread of its own.
 */
public final class CorruptionChecks {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptionChecks.class);
    private static final int WAITING_MAX = 16;
    private static final long AWAITED_SIZE_BYTES_MAX = 128L << 20;

    /** A revision → hash (4), compact revision (8), hash revision (8), current revision (8). */
    static final PeerRequest<Long, MemberHash> HASH_KV =
            new PeerRequest<>(5, PeerRpcCodec.LONG, new PeerRequest.Codec<>(MemberHash::encode, MemberHash::decode));

    private final NodeContext node;
    private final Worker hasher;
    private final AtomicInteger waitingCount = new AtomicInteger();
    private volatile boolean isComparing;

    private long checkedCompaction; // owned by the thread of the hasher

    public CorruptionChecks(NodeContext node) {
        this.node = node;
        this.hasher = node.replica().newWorker("corruption-check");
        node.peers().serve(HASH_KV, this::serveHash);
        CorruptionCheckSettings settings = node.config().corruptionChecks();
        compareEvery(settings.intervalMs(), this::compareWithPeers);
        compareEvery(settings.compactionIntervalMs(), () -> {
            View view = node.store().view();
            return checkCompactions(view, view.compactionHashes());
        });
    }

    /** @param intervalMs 0 for never */
    private void compareEvery(long intervalMs, Supplier<CompletableFuture<Void>> comparison) {
        if (intervalMs > 0) {
            node.timers().every(Duration.ofMillis(intervalMs), () -> {
                if (node.state().isLeader()) {
                    startComparison(comparison);
                }
            });
        }
    }

    private void serveHash(long revision, ResponseCallback<MemberHash> callback) {
        if (waitingCount.incrementAndGet() > WAITING_MAX) {
            waitingCount.decrementAndGet();
            callback.fail(RequestFailure.TOO_MANY_REQUESTS);
            return;
        }
        hasher.execute(() -> {
            waitingCount.decrementAndGet();
            View view = node.store().view();
            View.HashKv hash = view.hashKv(revision);
            if (hash.error() == null) {
                callback.succeed(MemberHash.of(hash, view.revision()));
            } else {
                callback.fail(RequestFailure.TIMEOUT); // compacted, or in the future: the sender leaves this member out
            }
        });
    }

    /** The size of the store up to which each compaction computes the hash that CompactHashCheck compares. */
    public static long hashedSizeBytesMax(CorruptionCheckSettings settings) {
        return settings.compactionIntervalMs() > 0 ? Long.MAX_VALUE : StoreConfig.SMALL_STORE_BYTES;
    }

    /**
     * The check of the feature gate InitialCorruptCheck. Members that cannot respond are left out. Fails with a {@link
     * DataDiffersException} if the data differs. A large store does not wait for the check, which then raises the
     * alarm.
     */
    public CompletableFuture<Void> checkAtStart() {
        LOG.info("starting initial corruption check");
        View view = node.store().view();
        boolean isLarge = node.store().backend().size().usedBytes() > AWAITED_SIZE_BYTES_MAX;
        CompletableFuture<Void> check = hashesOfPeers(view.revision(), isLarge).thenAccept(hashes -> {
            if (!hashes.isEmpty()) {
                MemberHash own = MemberHash.of(view, 0);
                if (isLarge && hashes.values().stream().anyMatch(own::contradicts)) {
                    raiseAlarm(node.memberId(), own.hashRevision());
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
        var _ = check.exceptionally(failure -> {
            LOG.warn("the initial corruption check could not finish: {}", failure.getMessage());
            return null;
        });
        return CompletableFuture.completedFuture(null);
    }

    private void requireSame(MemberHash own, long peerId, MemberHash hash) {
        if (hash.contradicts(own)) {
            throw new CompletionException(new DataDiffersException(Long.toHexString(node.memberId())
                    + " found data inconsistency with peers: at revision " + own.hashRevision() + " the data of member "
                    + Long.toHexString(peerId)
                    + " differs; remove the corrupt member from the cluster, delete its data dir and add it again"));
        }
    }

    /**
     * Completes on the thread of the hasher.
     *
     * @param takesTurns whether a member is asked only when the one before has answered, so that no two of them read
     *     all their records at the same time
     */
    private CompletableFuture<Map<Long, MemberHash>> hashesOfPeers(long revision, boolean takesTurns) {
        Map<Long, MemberHash> hashes = new ConcurrentHashMap<>();
        CompletableFuture<Void> replies = CompletableFuture.completedFuture(null);
        for (ClusterMember each : node.store().view().members()) {
            if (each.memberId() != node.memberId()) {
                replies = takesTurns
                        ? replies.thenCompose(done -> addHash(each.memberId(), revision, hashes))
                        : CompletableFuture.allOf(replies, addHash(each.memberId(), revision, hashes));
            }
        }
        return replies.thenApplyAsync(done -> hashes, hasher);
    }

    private CompletableFuture<Void> addHash(long peerId, long revision, Map<Long, MemberHash> hashes) {
        CompletableFuture<Void> reply = new CompletableFuture<>();
        node.peers().request(peerId, HASH_KV, revision, (hash, failure) -> {
            if (hash != null) {
                hashes.put(peerId, hash);
            }
            reply.complete(null);
        });
        return reply;
    }

    /** One comparison runs at a time. */
    private void startComparison(Supplier<CompletableFuture<Void>> comparison) {
        if (!isComparing) {
            isComparing = true;
            var _ = CompletableFuture.completedFuture(comparison)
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
        MemberHash before = MemberHash.of(node.store().view(), 0);
        return hashesOfPeers(before.hashRevision(), true).thenCompose(hashes -> {
            CompletableFuture<Optional<View>> newest = new CompletableFuture<>();
            node.read((view, failure) -> newest.complete(Optional.ofNullable(view)));
            return newest.thenAcceptAsync(view -> view.ifPresent(after -> compare(before, after, hashes)), hasher);
        });
    }

    private void compare(MemberHash before, View after, Map<Long, MemberHash> hashes) {
        HashComparison.findCorrupt(node.memberId(), before, MemberHash.of(after, 0), hashes)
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
        return hashesOfPeers(own.hashRevision(), true)
                .thenCompose(hashes -> isDecided(own, hashes, peerCount)
                        ? CompletableFuture.completedFuture(null)
                        : checkCompactions(view, compactions.subList(1, compactions.size())));
    }

    private boolean isDecided(MemberHash own, Map<Long, MemberHash> hashes, int peerCount) {
        List<Long> corrupt = HashComparison.findCorruptAfterCompaction(node.memberId(), own, hashes);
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
        node.proposeAsRoot(new Command.AlarmChange(true, new Alarm(memberId, Alarm.Kind.CORRUPT)));
    }
}
