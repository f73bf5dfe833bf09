package dev.binnacle.peers;

import dev.binnacle.replication.onefile.Image;
import dev.binnacle.replication.onefile.ImageFiles;
import dev.binnacle.replication.onefile.ImageSnapshots;
import dev.binnacle.statemachine.StateMachine;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * The map of {@link LibraryMember} as a state machine of Binnacle's Raft. That Raft always compacts its log, so this
 * map is also written to a file before each compaction, and can be sent to a follower.
 */
final class MapState implements StateMachine<Boolean>, DurableState {
    private final LibraryMember member;
    private final ImageFiles<MapState> files;
    private final ImageSnapshots.Receiver receiver = new ImageSnapshots.Receiver();
    private final Executor writer = Executors.newSingleThreadExecutor(task -> new Thread(task, "map-file"));
    private final CompletableFuture<BackendException> failure = new CompletableFuture<>();
    private long lastIndex;
    private long lastTerm;
    private MemberTable members;
    private volatile boolean hasClientWrites;

    MapState(LibraryMember member, ImageFiles<MapState> files) {
        this.member = member;
        this.files = files;
        replaceBy(files.load());
    }

    private void replaceBy(Image image) {
        lastIndex = image.applied().index();
        lastTerm = image.applied().term();
        members = image.applied().table();
        member.entries.clear();
        image.entries().forEach(member::apply);
        publish();
    }

    private Image image() {
        return new Image(applied(), List.copyOf(member.entries.values()));
    }

    @Override
    public Boolean apply(long index, long term, byte[] bytes, int offset, boolean isAwaited) {
        member.apply(Arrays.copyOfRange(bytes, offset, bytes.length));
        applyInternal(index, term, null);
        return true;
    }

    @Override
    public void applyInternal(long index, long term, MemberCommand command) {
        lastIndex = index;
        lastTerm = term;
        if (command != null) {
            members = members.after(command);
        }
    }

    @Override
    public void publish() {
        hasClientWrites = hasContents();
    }

    @Override
    public DurableState install(ReceivedSnapshot snapshot) {
        replaceBy(receiver.finished());
        flushAsync().join();
        return this;
    }

    @Override
    public boolean hasClientWrites() {
        return hasClientWrites;
    }

    @Override
    public AppliedState applied() {
        return new AppliedState(lastIndex, lastTerm, members);
    }

    @Override
    public CompletableFuture<Long> flushAsync() {
        Image image = image();
        return CompletableFuture.supplyAsync(() -> store(image), writer);
    }

    private long store(Image image) {
        try {
            files.store(image);
            return image.applied().index();
        } catch (BackendException e) {
            failure.complete(e);
            throw e;
        }
    }

    @Override
    public CompletionStage<BackendException> failure() {
        return failure;
    }

    @Override
    public long snapshotSizeBytes() {
        return member.entries.values().stream().mapToLong(entry -> entry.length).sum();
    }

    @Override
    public CompletableFuture<CopyStream> openSnapshot(byte[] header) {
        return CompletableFuture.completedFuture(new ImageSnapshots.Copy(image(), header));
    }

    @Override
    public SnapshotReceiver snapshotReceiver() {
        return receiver;
    }

    @Override
    public boolean hasContents() {
        return !member.entries.isEmpty();
    }

    @Override
    public long contentHash() {
        long entries = member.entries.values().stream().mapToLong(Arrays::hashCode).sum();
        return 2L * Arrays.hashCode(new long[] {lastIndex, lastTerm, entries}) + 1;
    }

    @Override
    public void close() {
        flushAsync().join();
    }
}
