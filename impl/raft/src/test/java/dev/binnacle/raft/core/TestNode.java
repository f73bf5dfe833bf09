package dev.binnacle.raft.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One core with a disk, a state machine and an outbox under the control of a test. The disk confirms writes at once
 * unless the test has {@linkplain #pauseDisk paused} it. The state machine applies entries at once and can create
 * snapshots.
 */
public final class TestNode implements Output.Handler {
    static final int ELECTION_TICKS = 10;
    static final int HEARTBEAT_TICKS = 2;
    static final RaftConfig.Timing TIMING = new RaftConfig.Timing(HEARTBEAT_TICKS, ELECTION_TICKS, ELECTION_TICKS);
    static final RaftConfig.Limits LIMITS = new RaftConfig.Limits(200, 4, 1_000, 4, 4_000, 100_000);

    final long id;
    final List<Message> outbox = new ArrayList<>();
    final List<Output> outputs = new ArrayList<>();
    final List<String> applied = new ArrayList<>();
    private final RaftConfig config;
    private Consensus core;

    // State that survives a crash.
    private HardState hardState = HardState.INITIAL;
    private SnapshotMeta snapshot;
    private final List<Entry> disk = new ArrayList<>();
    private long appliedIndex;
    private Membership appliedMembership;

    private boolean isDiskPaused;
    private int syncingCount;
    private int syncTicks;
    private final List<Output.Persist> heldPersists = new ArrayList<>();
    private final List<Input> pendingInputs = new ArrayList<>();
    private byte[] receivedSnapshot = {};
    private @Nullable DiskRequest failingRequest;

    /** The requests of a core that may fail without stopping the member. */
    enum DiskRequest {
        READ_ENTRIES,
        READ_CHUNK,
        STORE_CHUNK,
        RESTORE
    }

    private TestNode(RaftConfig config, Membership membership) {
        this.id = config.memberId();
        this.config = config;
        this.snapshot = new SnapshotMeta(0, 0, membership);
        this.appliedMembership = membership;
        this.core = RaftCore.start(config, hardState, snapshot, disk, 0);
    }

    public static RaftConfig config(long id) {
        return new RaftConfig(id, 7, TIMING, LIMITS, true, true);
    }

    /** A founding member of a cluster with these voters. */
    static TestNode of(long id, Long... voters) {
        return new TestNode(config(id), new Membership(List.of(voters), List.of()));
    }

    static TestNode of(RaftConfig config, Membership membership) {
        return new TestNode(config, membership);
    }

    /** A member that had {@code hardState} and {@code entries} on disk when it started. */
    static TestNode restarted(long id, HardState hardState, List<Entry> entries, Long... voters) {
        return restarted(config(id), hardState, entries, voters);
    }

    static TestNode restarted(RaftConfig config, HardState hardState, List<Entry> entries, Long... voters) {
        TestNode member = of(config, new Membership(List.of(voters), List.of()));
        member.hardState = hardState;
        member.disk.addAll(entries);
        member.restart();
        return member;
    }

    /** Restarts from the durable state. */
    void restart() {
        heldPersists.clear();
        pendingInputs.clear();
        outbox.clear();
        outputs.clear();
        receivedSnapshot = new byte[0];
        core = RaftCore.start(config, hardState, snapshot, List.copyOf(disk), appliedIndex);
    }

    /** Removes confirmed entries from {@code index} on from the disk, and restarts. */
    void loseDurableEntriesFrom(long index) {
        disk.removeIf(entry -> entry.index() >= index);
        restart();
    }

    /** Handles the input and all outputs. Returns the messages that were sent. */
    List<Message> step(Input input) {
        int before = outbox.size();
        core.step(input, output -> {
            outputs.add(output);
            output.deliver(this);
        });
        while (!pendingInputs.isEmpty()) {
            Input nextInput = pendingInputs.remove(0);
            core.step(nextInput, output -> {
                outputs.add(output);
                output.deliver(this);
            });
        }
        return List.copyOf(outbox.subList(before, outbox.size()));
    }

    List<Message> receive(Message message) {
        return step(new Input.Received(message));
    }

    List<Message> tick(int count) {
        int before = outbox.size();
        for (int i = 0; i < count; i++) {
            step(new Input.Tick());
        }
        return List.copyOf(outbox.subList(before, outbox.size()));
    }

    List<Message> propose(String command) {
        return step(new Input.Proposed(List.of(command.getBytes(UTF_8))));
    }

    /** The next request of this kind fails. */
    void failNext(DiskRequest request) {
        failingRequest = request;
    }

    boolean hasPendingFailure() {
        return failingRequest != null;
    }

    private boolean fails(DiskRequest request) {
        boolean isFailing = failingRequest == request;
        failingRequest = isFailing ? null : failingRequest;
        return isFailing;
    }

    void pauseDisk() {
        isDiskPaused = true;
    }

    /** Lets a paused disk work: a sync takes so many calls, and covers the writes that were waiting at its start. */
    void advanceSync(int durationTicks) {
        if (syncingCount > 0 && ++syncTicks >= durationTicks) {
            for (; syncingCount > 0; syncingCount--) {
                Output.Persist persist = heldPersists.remove(0);
                write(persist);
                step(new Input.Persisted(persist.persistId()));
            }
        }
        if (syncingCount == 0) {
            syncingCount = heldPersists.size();
            syncTicks = 0;
        }
    }

    /** Confirms all pending writes. Returns the messages that were sent. */
    List<Message> resumeDisk() {
        isDiskPaused = false;
        int before = outbox.size();
        while (!heldPersists.isEmpty()) {
            Output.Persist persist = heldPersists.remove(0);
            write(persist);
            step(new Input.Persisted(persist.persistId()));
        }
        return List.copyOf(outbox.subList(before, outbox.size()));
    }

    RaftStatus status() {
        return core.status();
    }

    long readIndexFor(long followerId, long term) {
        return core.readIndexFor(followerId, term);
    }

    RoleName role() {
        return status().role();
    }

    long term() {
        return status().hardState().term();
    }

    long commitIndex() {
        return status().positions().commitIndex();
    }

    long lastIndex() {
        return status().positions().lastIndex();
    }

    /** Entries on disk, as {@code term:index}. */
    List<String> log() {
        return disk.stream().map(entry -> entry.term() + ":" + entry.index()).toList();
    }

    <T extends Output> List<T> outputs(Class<T> kind) {
        return outputs.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Takes a snapshot of the state machine; the log keeps the last {@code keptCount} entries before it. */
    void takeSnapshot(int keptCount) {
        var meta = new SnapshotMeta(appliedIndex, termOfApplied(), appliedMembership);
        long through = appliedIndex - keptCount;
        step(new Input.SnapshotTaken(meta, through));
        snapshot = through == appliedIndex ? meta : new SnapshotMeta(through, termAt(through), appliedMembership);
        disk.removeIf(entry -> entry.index() <= through);
    }

    private long termOfApplied() {
        return termAt(appliedIndex);
    }

    private long termAt(long index) {
        return disk.stream()
                .filter(entry -> entry.index() == index)
                .mapToLong(Entry::term)
                .findFirst()
                .orElse(snapshot.term());
    }

    private void write(Output.Persist persist) {
        @Nullable HardState next = persist.hardState();
        if (next != null) {
            hardState = next;
        }
        if (!persist.entries().isEmpty()) {
            long from = persist.entries().get(0).index();
            disk.removeIf(entry -> entry.index() >= from);
            disk.addAll(persist.entries());
        }
    }

    @Override
    public void onPersist(Output.Persist persist) {
        if (isDiskPaused) {
            heldPersists.add(persist);
        } else {
            write(persist);
            pendingInputs.add(new Input.Persisted(persist.persistId()));
        }
    }

    @Override
    public void onSend(Output.Send send) {
        outbox.add(send.message());
    }

    @Override
    public void onApply(Output.Apply apply) {
        for (Entry entry : apply.entries()) {
            appliedIndex = entry.index();
            if (entry.kind() == EntryKind.COMMAND) {
                applied.add(new String(entry.payload(), UTF_8));
            }
        }
        pendingInputs.add(new Input.Applied(appliedIndex));
    }

    @Override
    public void onMembershipChanged(Output.MembershipChanged changed) {
        appliedMembership = changed.membership();
    }

    @Override
    public void onReadEntries(Output.ReadEntries read) {
        List<Entry> entries = new ArrayList<>();
        long sizeBytes = 0;
        for (Entry entry : disk) {
            sizeBytes += entry.index() >= read.fromIndex() ? entry.sizeBytes() : 0;
            boolean fits = entries.isEmpty() || sizeBytes <= read.sizeBytesMax();
            if (entry.index() >= read.fromIndex() && entry.index() <= read.throughIndex() && fits) {
                entries.add(entry);
            }
        }
        List<Entry> result = fails(DiskRequest.READ_ENTRIES) ? List.of() : entries;
        pendingInputs.add(new Input.EntriesRead(read.followerId(), read.fromIndex(), result));
    }

    /** A snapshot consists of the applied commands, one a line. */
    @Override
    public void onReadSnapshotChunk(Output.ReadSnapshotChunk read) {
        if (fails(DiskRequest.READ_CHUNK)) {
            pendingInputs.add(new Input.SnapshotUnavailable(read.followerId()));
            return;
        }
        byte[] all = String.join("\n", applied).getBytes(UTF_8);
        boolean isSame = read.snapshotIndex() == 0 || read.snapshotIndex() == appliedIndex;
        int offset = isSame ? (int) read.offset() : 0;
        int end = Math.min(all.length, offset + read.sizeBytesMax());
        var meta = new SnapshotMeta(appliedIndex, termOfApplied(), appliedMembership);
        byte[] chunk = Arrays.copyOfRange(all, offset, end);
        pendingInputs.add(new Input.SnapshotChunkRead(read.followerId(), meta, offset, chunk, end == all.length));
    }

    @Override
    public void onStoreSnapshotChunk(Output.StoreSnapshotChunk store) {
        if (fails(DiskRequest.STORE_CHUNK)) {
            receivedSnapshot = new byte[0];
            pendingInputs.add(new Input.SnapshotStoreFailed(store.meta()));
            return;
        }
        byte[] extended = Arrays.copyOf(receivedSnapshot, (int) store.offset() + store.bytes().length);
        System.arraycopy(store.bytes(), 0, extended, (int) store.offset(), store.bytes().length);
        receivedSnapshot = extended;
        pendingInputs.add(new Input.SnapshotChunkStored(store.meta(), receivedSnapshot.length));
    }

    @Override
    public void onRestoreSnapshot(Output.RestoreSnapshot restore) {
        if (fails(DiskRequest.RESTORE)) {
            pendingInputs.add(new Input.SnapshotRestoreFailed(restore.meta()));
            return;
        }
        applied.clear();
        applied.addAll(List.of(new String(receivedSnapshot, UTF_8).split("\n")));
        snapshot = restore.meta();
        appliedIndex = snapshot.index();
        appliedMembership = snapshot.membership();
        disk.clear();
        pendingInputs.add(new Input.SnapshotRestored(restore.meta()));
    }

    // The remaining outputs are only recorded.

    @Override
    public void onLogLost(Output.LogLost lost) {}

    @Override
    public void onServeRead(Output.ServeRead serve) {}

    @Override
    public void onReadFailed(Output.ReadFailed failed) {}

    @Override
    public void onProposalsDropped(Output.ProposalsDropped dropped) {}

    @Override
    public void onChangeDropped(Output.ChangeDropped dropped) {}

    @Override
    public void onTransition(Output.Transition transition) {}
}
