package dev.binnacle.simulation.story;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.OperatedMachine;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The client of a story. It writes keys of which each is new, reads them all, and judges the answers since the last
 * deliberate restore. LaterWritesKept: a linearizable read has every write that was acknowledged before it, and a write
 * follows them. OneDataPerRevision: no two answers have different writes at one revision. NewNumbers: after a restore
 * for running clients, no answer has a revision or a term that the client has seen before.
 */
final class StoryJudge {
    private static final String KEPT = "LaterWritesKept";
    private static final RangeRequest ALL_KEYS = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setRangeEnd(ByteString.copyFromUtf8("l"))
            .build();

    private final EventQueue events;
    private final Set<OperatedMachine> unreached = new HashSet<>();
    private final Set<OperatedMachine> writtenAlone = new HashSet<>();
    private Period period = new Period();
    private Set<OperatedMachine> served = new HashSet<>();
    private int writeCount;
    private long seenRevision;
    private long seenTerm;
    private @Nullable List<String> unexcusedKeys;
    private boolean hasExcused;

    /** From one deliberate restore to the next. An answer counts for the period in which it was asked for. */
    private static final class Period {
        final List<String> acknowledged = new ArrayList<>();
        final Map<Long, String> keysByRevision = new HashMap<>();
        long acknowledgedRevision;
        long usedRevision;
        long usedTerm;
        boolean judgesWrites = true;
        boolean judgesReads = true;
    }

    StoryJudge(EventQueue events) {
        this.events = events;
    }

    /** The operator has given up the writes so far, except for these keys. */
    void onRestore(Collection<String> keptKeys) {
        period.judgesWrites = false;
        period.judgesReads = false;
        period = new Period();
        period.acknowledged.addAll(keptKeys);
    }

    /** A leader that has run through the event may show writes that no majority has, until it commits another one. */
    void ignoreReadsUntilNextWrite() {
        period.judgesReads = false;
    }

    /** {@link Exemption#OWN_CLUSTER}: this machine gets requests, but its answers count only once it has healed. */
    void ignoreWhileAlone(OperatedMachine machine) {
        unreached.add(machine);
    }

    /** Whether this machine was emptied, and may still be a cluster of its own. */
    boolean isIgnored(OperatedMachine machine) {
        if (unreached.contains(machine) && machine.acceptsCalls() && !machine.isAlone()) {
            unreached.remove(machine);
            if (writtenAlone.contains(machine)) {
                fail(KEPT, machine, "has healed, and has so given up the writes that it had acknowledged alone");
            }
        }
        return unreached.contains(machine);
    }

    /** The operator gives up what this machine has acknowledged alone. */
    void onWipe(OperatedMachine machine) {
        writtenAlone.remove(machine);
    }

    /** These keys must stay too. */
    void keepAlso(Collection<String> keys) {
        period.acknowledged.addAll(keys);
    }

    /** For a story that the manual excepts. Until {@link #endExcuse}, all other writes may be lost. */
    void excuseAllBut(List<String> keys) {
        unexcusedKeys = keys;
    }

    boolean isExcusing() {
        return unexcusedKeys != null;
    }

    void endExcuse() {
        onRestore(Objects.requireNonNull(unexcusedKeys));
        unexcusedKeys = null;
    }

    /** Whether the story would have failed without its exception. */
    boolean hasExcused() {
        return hasExcused;
    }

    void requireNewNumbers() {
        period.usedRevision = seenRevision;
        period.usedTerm = seenTerm;
    }

    /** The keys that must stay, the oldest first. */
    List<String> acknowledgedKeys() {
        return List.copyOf(period.acknowledged);
    }

    /** The result collects the machines that acknowledge a write from now on, and then answer a read. */
    Set<OperatedMachine> newRound() {
        served = new HashSet<>();
        return served;
    }

    void write(OperatedMachine machine) {
        String key = "k" + ++writeCount;
        Period asked = period;
        long earlierRevision = asked.acknowledgedRevision;
        Set<OperatedMachine> round = served;
        PutRequest put =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        if (isIgnored(machine)) {
            machine.call(KVGrpc.getPutMethod(), put, response -> {
                if (machine.acceptsCalls() && machine.isAlone()) {
                    writtenAlone.add(machine);
                }
            });
            return;
        }
        machine.call(KVGrpc.getPutMethod(), put, response -> {
            long revision = response.getHeader().getRevision();
            see(machine, asked, response.getHeader());
            if (asked.judgesWrites) {
                if (revision <= earlierRevision) {
                    failUnlessExcused(
                            KEPT, machine, "acknowledges revision " + revision + " after revision " + earlierRevision);
                }
                see(machine, revision, key);
                asked.acknowledged.add(key);
                asked.acknowledgedRevision = Math.max(asked.acknowledgedRevision, revision);
                asked.judgesReads = true;
            }
            if (!round.contains(machine) && machine.acceptsCalls()) {
                read(machine, () -> round.add(machine));
            }
        });
    }

    void read(OperatedMachine machine, Runnable onAnswer) {
        if (isIgnored(machine)) {
            return;
        }
        Period asked = period;
        boolean isJudged = asked.judgesReads;
        int earlierCount = asked.acknowledged.size();
        machine.call(KVGrpc.getRangeMethod(), ALL_KEYS, response -> {
            see(machine, asked, response.getHeader());
            if (isJudged && asked.judgesReads) {
                Set<String> missing = new TreeSet<>(asked.acknowledged.subList(0, earlierCount));
                response.getKvsList()
                        .forEach(found -> missing.remove(found.getKey().toStringUtf8()));
                hasExcused |= unexcusedKeys != null && missing.retainAll(unexcusedKeys);
                if (!missing.isEmpty()) {
                    fail(KEPT, machine, "lacks the acknowledged writes " + missing);
                }
                response.getKvsList()
                        .forEach(found -> see(
                                machine, found.getModRevision(), found.getKey().toStringUtf8()));
            }
            onAnswer.run();
        });
    }

    /** Such a read may be stale. But an empty answer, or an empty snapshot, would pass for the whole store. */
    void peek(OperatedMachine machine) {
        machine.call(
                KVGrpc.getRangeMethod(),
                ALL_KEYS.toBuilder().setSerializable(true).build(),
                response -> {
                    if (response.getCount() == 0 && !period.acknowledged.isEmpty()) {
                        fail("NothingShown", machine, "shows an empty store");
                    }
                });
    }

    /** @param onNews runs when the client gets a write, or learns that it must read again */
    void resumeWatch(OperatedMachine machine, Runnable onNews) {
        var create = WatchCreateRequest.newBuilder()
                .setKey(ALL_KEYS.getKey())
                .setRangeEnd(ALL_KEYS.getRangeEnd())
                .setStartRevision(seenRevision + 1);
        machine.call(
                WatchGrpc.getWatchMethod(),
                WatchRequest.newBuilder().setCreateRequest(create).build(),
                response -> {
                    if (response.getEventsCount() > 0 || response.getCompactRevision() > 0) {
                        onNews.run();
                    }
                });
    }

    private void see(OperatedMachine machine, Period asked, ResponseHeader header) {
        if (header.getRevision() <= asked.usedRevision || header.getRaftTerm() <= asked.usedTerm) {
            fail(
                    "NewNumbers",
                    machine,
                    "answers with revision " + header.getRevision() + " in term " + header.getRaftTerm()
                            + ", but clients have seen revision " + asked.usedRevision + " and term " + asked.usedTerm);
        }
        seenRevision = Math.max(seenRevision, header.getRevision());
        seenTerm = Math.max(seenTerm, header.getRaftTerm());
    }

    private void see(OperatedMachine machine, long revision, String key) {
        String first = period.keysByRevision.computeIfAbsent(revision, any -> key);
        if (!first.equals(key)) {
            failUnlessExcused(
                    "OneDataPerRevision", machine, "has " + key + " at revision " + revision + ", and not " + first);
        }
    }

    private void failUnlessExcused(String property, OperatedMachine machine, String finding) {
        if (isExcusing()) {
            hasExcused = true;
        } else {
            fail(property, machine, finding);
        }
    }

    private void fail(String property, OperatedMachine machine, String finding) {
        events.fail(new InvariantViolation(property, "m" + machine.number() + " " + finding));
    }
}
