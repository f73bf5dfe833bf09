package dev.binnacle.testing.recording;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.CampaignRequest;
import dev.binnacle.etcd.api.CampaignResponse;
import dev.binnacle.etcd.api.LeaderKey;
import dev.binnacle.etcd.api.LeaderRequest;
import dev.binnacle.etcd.api.LeaderResponse;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.LockResponse;
import dev.binnacle.testing.recording.CallMapper.Exchange;
import dev.binnacle.testing.recording.KeyLifetimes.Lifetime;
import dev.binnacle.translation.ProtoReader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Mutual exclusion of locks and elections. Each has a queue, the keys below its name in the order of their creation,
 * and a client may be told that it holds the lock or leads only after all older keys are gone.
 */
final class LockRules {
    private static final Set<String> DELETING_METHODS =
            Set.of("Lock/Unlock", "Election/Resign", "KV/DeleteRange", "KV/Txn", CallMapper.REVOKE);

    private final List<RecordedCall> calls;
    private final List<Exchange> exchanges;
    private final ChangeLog log;
    private final LongSupplier latestRevision;
    private KeyLifetimes keys;
    private boolean hasAllChanges;

    /** @param latestRevision asks the cluster; needed only if a campaign ended with a change that no response shows */
    LockRules(
            List<RecordedCall> calls,
            List<Exchange> exchanges,
            KeyLifetimes keys,
            ChangeLog log,
            LongSupplier latestRevision) {
        this.calls = calls;
        this.exchanges = exchanges;
        this.keys = keys;
        this.log = log;
        this.latestRevision = latestRevision;
    }

    /** Returns a sentence about the first violation. */
    Optional<String> findViolation() {
        return calls.stream()
                .flatMap(call -> check(call)
                        .map(sentence -> "NOT_EXCLUSIVE: client " + call.connection + "'s " + call.method
                                + ", called at " + call.callNs + " ns, " + sentence + ".")
                        .stream())
                .findFirst();
    }

    private Optional<String> check(RecordedCall call) {
        return switch (call.method) {
            case "Lock/Lock" ->
                call.response(LockResponse.parser())
                        .flatMap(lock -> checkFirst(
                                call.requests(LockRequest.parser()).get(0).getName(),
                                lock.getKey(),
                                lock.getHeader().getRevision()));
            case "Election/Campaign" ->
                call.response(CampaignResponse.parser()).flatMap(won -> checkCampaign(call, won.getLeader()));
            case "Election/Leader", "Election/Observe" ->
                call.responses(LeaderResponse.parser()).stream()
                        .flatMap(leader ->
                                checkLeader(
                                        call.requests(LeaderRequest.parser())
                                                .get(0)
                                                .getName(),
                                        leader)
                                        .stream())
                        .findFirst();
            default -> Optional.empty();
        };
    }

    /** Returns the revision at which the response names the leader. */
    static long revisionOf(LeaderResponse leader) {
        return Math.max(leader.getHeader().getRevision(), leader.getKv().getModRevision());
    }

    private Optional<String> checkLeader(ByteString name, LeaderResponse leader) {
        long mod = leader.getKv().getModRevision();
        String value = ProtoReader.BINARY.text(leader.getKv().getValue());
        Optional<Lifetime> own = keys.at(ProtoReader.BINARY.text(leader.getKv().getKey()), mod)
                .filter(key -> value.equals(key.values.get(mod)));
        return own.isEmpty()
                ? Optional.of("returned the value " + value + ", which was not proclaimed at revision " + mod)
                : checkFirst(name, own.get(), revisionOf(leader));
    }

    private Optional<String> checkFirst(ByteString name, ByteString key, long revision) {
        Optional<Lifetime> own = keys.at(ProtoReader.BINARY.text(key), revision);
        return own.isEmpty()
                ? Optional.of("returned the key " + ProtoReader.BINARY.text(key) + ", which does not exist at revision "
                        + revision)
                : checkFirst(name, own.get(), revision);
    }

    private Optional<String> checkFirst(ByteString name, Lifetime own, long revision) {
        if (!own.key.startsWith(prefix(name))) {
            return Optional.of("returned the key " + own.key + ", which is not below its name");
        }
        return keys.lastPredecessor(prefix(name), own)
                .filter(older -> older.deleted > revision)
                .map(older -> "returned the key " + own.key + " at revision " + revision + ", while the older key "
                        + older.key + " existed");
    }

    /** The response to a campaign may have the revision at which it began, so only real time says when it was won. */
    private Optional<String> checkCampaign(RecordedCall call, LeaderKey leader) {
        ByteString name = call.requests(CampaignRequest.parser()).get(0).getName();
        Optional<Lifetime> own = keys.at(ProtoReader.BINARY.text(leader.getKey()), leader.getRev())
                .filter(key -> key.created == leader.getRev());
        if (own.isEmpty()) {
            return Optional.of("returned a key that was not created at revision " + leader.getRev());
        }
        Optional<Lifetime> older = keys.lastPredecessor(prefix(name), own.get());
        if (!hasAllChanges && older.isPresent() && older.get().deleted == KeyLifetimes.NEVER) {
            hasAllChanges = true;
            keys = new KeyLifetimes(log.through(latestRevision.getAsLong()));
            return checkCampaign(call, leader);
        }
        return older.filter(key -> key.deleted > leader.getRev() && existsUntilNs(key) > call.returnNs())
                .map(key -> "returned the key " + own.get().key + " at " + call.returnNs() + " ns, while the older key "
                        + key.key + " existed");
    }

    /** Returns a time at which the key certainly was not deleted yet. */
    private long existsUntilNs(Lifetime key) {
        if (key.deleted == KeyLifetimes.NEVER) {
            return Long.MAX_VALUE;
        }
        long seenNs = exchanges.stream()
                .filter(each ->
                        each.response().error().isEmpty() && each.response().revision() < key.deleted)
                .filter(each -> !each.request().isSerializable())
                .mapToLong(Exchange::callNs)
                .max()
                .orElse(0);
        List<RecordedCall> deleters = calls.stream()
                .filter(call -> DELETING_METHODS.contains(call.method)
                        && call.revision().orElse(key.deleted) == key.deleted)
                .toList();
        if (log.hasClockMoved()
                || deleters.stream().noneMatch(call -> call.revision().isPresent())) {
            return seenNs;
        }
        return Math.max(seenNs, Math.min(deleters.get(0).callNs, earliestExpiryNs(key.lease)));
    }

    private long earliestExpiryNs(long lease) {
        return calls.stream()
                .filter(call -> call.method.equals(CallMapper.GRANT))
                .flatMap(call -> call
                        .response(LeaseGrantResponse.parser())
                        .filter(grant -> grant.getID() == lease)
                        .map(grant ->
                                call.callNs + TimeUnit.SECONDS.toNanos(Math.min(grant.getTTL(), Integer.MAX_VALUE)))
                        .stream())
                .findFirst()
                .orElse(0L);
    }

    private static String prefix(ByteString name) {
        return ProtoReader.BINARY.text(name) + "/";
    }
}
