package dev.binnacle.simulation.machine;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes keys of which each is new, reads them all, and judges the answers to what it asks after disks have gone back.
 * LaterWritesKept: a linearizable read has every write that was acknowledged before it, and a write follows them.
 * OneDataPerRevision: no two answers have different writes at one revision.
 */
final class RollbackClient {
    private static final String KEPT = "LaterWritesKept";
    private static final RangeRequest ALL_KEYS = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setRangeEnd(ByteString.copyFromUtf8("l"))
            .build();

    private final EventQueue events;
    private final List<String> acknowledged = new ArrayList<>();
    private final Map<Long, String> keysByRevision = new HashMap<>();
    private Set<Machine> served = new HashSet<>();
    private long acknowledgedRevision;
    private int writeCount;
    private boolean judgesWrites;
    private boolean judgesReads;

    RollbackClient(EventQueue events) {
        this.events = events;
    }

    /**
     * @param haveAllStopped if not, a leader may still show writes that no majority has any more, until it has
     *     committed another one
     */
    void onDisksBack(boolean haveAllStopped) {
        judgesWrites = true;
        judgesReads = haveAllStopped;
    }

    /** The result collects the machines that acknowledge a write from now on, and then answer a read. */
    Set<Machine> newRound() {
        served = new HashSet<>();
        return served;
    }

    void write(Machine machine) {
        String key = "k" + ++writeCount;
        boolean isJudged = judgesWrites;
        long earlierRevision = acknowledgedRevision;
        Set<Machine> round = served;
        PutRequest put =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        PodSet.call(machine, KVGrpc.getPutMethod(), put, response -> {
            long revision = response.getHeader().getRevision();
            if (isJudged) {
                if (revision <= earlierRevision) {
                    fail(KEPT, machine, "acknowledges revision " + revision + " after revision " + earlierRevision);
                }
                see(machine, revision, key);
                acknowledged.add(key);
                acknowledgedRevision = Math.max(acknowledgedRevision, revision);
                judgesReads = true;
            }
            if (!round.contains(machine) && machine.acceptsCalls()) {
                read(machine, () -> round.add(machine));
            }
        });
    }

    void read(Machine machine, Runnable onAnswer) {
        boolean isJudged = judgesReads;
        int earlierCount = acknowledged.size();
        PodSet.call(machine, KVGrpc.getRangeMethod(), ALL_KEYS, response -> {
            if (isJudged) {
                Set<String> missing = new TreeSet<>(acknowledged.subList(0, earlierCount));
                response.getKvsList()
                        .forEach(found -> missing.remove(found.getKey().toStringUtf8()));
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

    private void see(Machine machine, long revision, String key) {
        String first = keysByRevision.computeIfAbsent(revision, any -> key);
        if (!first.equals(key)) {
            fail("OneDataPerRevision", machine, "has " + key + " at revision " + revision + ", and not " + first);
        }
    }

    private void fail(String property, Machine machine, String finding) {
        events.fail(
                new InvariantViolation(property, "after disks have gone back, m" + machine.number() + " " + finding));
    }
}
