package dev.binnacle.simulation.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backup.format.TableChange;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.simulation.scenario.ClusterAge;
import dev.binnacle.spec.invariant.CheckedInvariants;
import dev.binnacle.spec.invariant.InvariantChecker;
import dev.binnacle.spec.invariant.StateSummary;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.wal.log.RecoveredLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/**
 * What the cluster has committed and applied, as no client can know it: each entry counts when the first member applies
 * it. The invariants and the checks of the clients compare with this.
 */
public final class ReplicatedState {
    private static final int ENTRIES_PER_COMPARISON = 32;

    private final Map<Long, ObservedServer> servers = new HashMap<>();
    private final Map<Long, Long> machineNumbers = new HashMap<>();
    private final InvariantChecker invariants;
    private final List<MvccKeyValue> records = new ArrayList<>();
    private final SortedMap<String, MvccKeyValue> keys = new TreeMap<>();
    private final SortedSet<Long> compactions = new TreeSet<>();
    private final List<TableChange> tableChanges = new ArrayList<>();
    private final RuleHistory rules = new RuleHistory();
    private LongConsumer leaseListener = lease -> {};
    private Runnable leaderListener = () -> {};
    private List<ClusterMember> members = List.of();
    private boolean hasEnded;
    private final List<Long> reachedMs = new ArrayList<>(List.of(0L)); // by revision, from the first one on
    private long firstRevision = 1;
    private long appliedTerm;
    private int leaseCount;
    private long membersIndex;
    private long promotionIndex;
    private long appliedIndex;

    public ReplicatedState(CheckedInvariants checked) {
        this.invariants = new InvariantChecker(servers::get, checked);
    }

    /** The founders start with the data of {@link AgedData}. */
    public void startAt(ClusterAge age) {
        MvccKeyValue record = AgedData.recordOf(age);
        records.add(record);
        keys.put(new String(record.key(), UTF_8), record);
        firstRevision = age.revision();
        appliedIndex = age.index();
    }

    /** The revision with which the cluster has started. */
    public long firstRevision() {
        return firstRevision;
    }

    /** The revision that is {@code count} before the current one, or the first one. */
    public long revisionBefore(long count) {
        return Math.max(firstRevision, revision() - count);
    }

    /** The term of the newest applied entry. */
    public long appliedTerm() {
        return appliedTerm;
    }

    public RuleHistory rules() {
        return rules;
    }

    public InvariantChecker invariants() {
        return invariants;
    }

    /** Every version of every key, in the order of the revisions. */
    public List<MvccKeyValue> records() {
        return records;
    }

    List<TableChange> tableChanges() {
        return tableChanges;
    }

    /** The keys that exist now. */
    public SortedMap<String, MvccKeyValue> keys() {
        return keys;
    }

    public long revision() {
        return records.isEmpty() ? 1 : records.getLast().modRevision();
    }

    /** When the first member published this revision; the end of time if none has. */
    long reachedMs(long revision) {
        long position = Math.max(0, revision - firstRevision);
        return position < reachedMs.size() ? reachedMs.get((int) position) : Long.MAX_VALUE;
    }

    public int leaseCount() {
        return leaseCount;
    }

    public SortedSet<Long> compactions() {
        return compactions;
    }

    public List<ClusterMember> members() {
        return members;
    }

    /** An index at or after the last promotion of a member that had lost its data; 0 if there was none. */
    public long promotionIndex() {
        return promotionIndex;
    }

    private static long healingCount(List<ClusterMember> members) {
        return members.stream().filter(ClusterMember::isHealing).count();
    }

    /** The number of the machine of a Raft server. Any other number stays as it is. */
    public long numberOf(long serverId) {
        return machineNumbers.getOrDefault(serverId, serverId);
    }

    public long appliedIndex() {
        return appliedIndex;
    }

    public void onLeaseEnd(LongConsumer listener) {
        leaseListener = listener;
    }

    /** The listener runs when a leader stops, for whatever reason. */
    public void onLeaderLoss(Runnable listener) {
        leaderListener = listener;
    }

    void onLeaderDown() {
        leaderListener.run();
    }

    /** From now on there are several histories, and the invariants of one cluster do not apply. */
    public void end() {
        hasEnded = true;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Returns false if the id of the server belongs to another data dir. */
    boolean register(ObservedServer server, int machineNumber, RecoveredLog log) {
        if (hasEnded) {
            return false;
        }
        if (servers.isEmpty() && log.snapshot().index() > 0) {
            invariants.onFounded(log.snapshot());
        } else if (servers.isEmpty()) {
            invariants.onFounded(log.entries());
        }
        machineNumbers.put(server.id(), (long) machineNumber);
        return servers.computeIfAbsent(server.id(), id -> server) == server;
    }

    void onApplied(ObservedServer server, AppliedWrites writes) {
        if (server.isForgetful()) {
            return;
        }
        invariants.onApplied(
                server, new Entry(writes.index(), writes.term(), EntryKind.NOOP, new byte[0]), writes.digest());
        if (writes.index() > appliedIndex) {
            appliedIndex = writes.index();
            appliedTerm = writes.term();
            for (MvccKeyValue record : writes.records()) {
                records.add(record);
                keys.compute(new String(record.key(), UTF_8), (key, before) -> record.version() == 0 ? null : record);
            }
            writes.tableChanges()
                    .forEach(change -> tableChanges.add(
                            new TableChange(appliedIndex, revision(), change.table(), change.key(), change.value())));
            writes.endedLeases().forEach(this::endLease);
        }
    }

    private void endLease(long lease) {
        if (keys.values().stream().anyMatch(key -> key.lease() == lease)) {
            invariants.reportViolation("LeaseTakesItsKeys", "keys of lease " + lease + " outlive it");
        }
        leaseListener.accept(lease);
    }

    /** Compares the state of a member with that of the others now and then, and follows the membership. */
    StoreObserver newObserver(SimulatedProcess process, ObservedServer server, StoreAgent store) {
        return new StoreObserver() {
            private long comparedIndex;

            @Override
            public void applied(Command command, StoreResponse response) {
                if (command instanceof Command.Compact compact && response.result() instanceof Result.Done) {
                    compactions.add(compact.revision());
                } else if (command instanceof AuthCommand change
                        && response.result() instanceof Result.Done
                        && !server.isForgetful()) {
                    rules.onChanged(store.keySpace().appliedIndex(), response.revision(), change);
                }
            }

            @Override
            public void snapshotInstalled(View view) {
                rules.onSkipped(process.machine().number(), view.appliedIndex());
                process.machine()
                        .context()
                        .backup()
                        .onSnapshot(process.machine().number(), view.appliedIndex());
                if (!hasEnded) {
                    process.events().check(() -> invariants.onRestored(server, stateOf(view)));
                }
            }

            @Override
            public void published(View view, long appliedTerm) {
                if (server.isForgetful()) {
                    return;
                }
                process.machine().setView(view);
                while (reachedMs.size() <= view.revision() - firstRevision) {
                    reachedMs.add(process.events().nowMs());
                }
                if (view.appliedIndex() > membersIndex) {
                    membersIndex = view.appliedIndex();
                    boolean hasHealed = healingCount(view.members()) < healingCount(members);
                    promotionIndex = hasHealed ? membersIndex : promotionIndex;
                    members = view.members();
                    leaseCount = view.leases().size();
                }
                if (view.appliedIndex() % ENTRIES_PER_COMPARISON == 0 && view.appliedIndex() != comparedIndex) {
                    comparedIndex = view.appliedIndex();
                    process.events().check(() -> compare(server, view));
                }
            }
        };
    }

    void compare(ObservedServer server, View view) {
        invariants.onState(server, stateOf(view));
    }

    private static StateSummary stateOf(View view) {
        String state = "revision " + view.revision() + ", compacted " + view.compactRevision() + ", leases "
                + view.leases().stream()
                        .map(lease -> lease.leaseId() + ":" + lease.keys().size())
                        .sorted()
                        .toList()
                + ", auth revision " + view.authState().revision() + ", members "
                + view.members().size();
        View.HashKv hash = view.hashKv(0);
        return new StateSummary(view.appliedIndex(), state, hash.compactRevision(), hash.hash());
    }
}
