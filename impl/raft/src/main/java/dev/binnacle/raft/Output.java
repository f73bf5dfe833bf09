package dev.binnacle.raft;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the surroundings of the core must do, in the order given. */
public sealed interface Output {

    /** Calls the method of {@code handler} for this kind of output. */
    void deliver(Handler handler);

    /** One method for each kind of output, so that the compiler reports a kind that is not handled. */
    interface Handler {
        void onPersist(Persist persist);

        void onSend(Send send);

        void onApply(Apply apply);

        void onServeRead(ServeRead serveRead);

        void onReadFailed(ReadFailed readFailed);

        void onProposalsDropped(ProposalsDropped proposalsDropped);

        void onChangeDropped(ChangeDropped changeDropped);

        void onTransition(Transition transition);

        void onMembershipChanged(MembershipChanged membershipChanged);

        void onReadEntries(ReadEntries readEntries);

        void onReadSnapshotChunk(ReadSnapshotChunk readSnapshotChunk);

        void onStoreSnapshotChunk(StoreSnapshotChunk storeSnapshotChunk);

        void onRestoreSnapshot(RestoreSnapshot restoreSnapshot);

        void onLogLost(LogLost logLost);

        /** Unless a caller expects disks that go back in time, such a message shows a bug. */
        default void onImpossibleMessage(ImpossibleMessage impossible) {
            throw new AssertionError(impossible.describe());
        }
    }

    /**
     * Make this durable, then reply with {@link Input.Persisted}. Ids increase by one. The entries replace everything
     * in the log from the index of the first one on.
     *
     * @param hardState new hard state, or null if unchanged
     * @param entries entries to append, ascending without gaps; may be empty
     */
    record Persist(long persistId, @Nullable HardState hardState, List<Entry> entries) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onPersist(this);
        }
    }

    /** Pass this message to the transport. It may be lost. */
    record Send(Message message) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onSend(this);
        }
    }

    /**
     * These entries are committed and durable on this member. Apply them in order, then reply with {@link
     * Input.Applied}.
     */
    record Apply(List<Entry> entries) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onApply(this);
        }
    }

    /** The read may run once the state machine has applied {@code index}. */
    record ServeRead(long readId, long index) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onServeRead(this);
        }
    }

    /** No read index is available; the client may retry. */
    record ReadFailed(long readId, RejectionReason reason) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onReadFailed(this);
        }
    }

    /** This member has not appended or forwarded these commands. */
    record ProposalsDropped(List<byte[]> payloads, RejectionReason reason) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onProposalsDropped(this);
        }
    }

    /** This member has not appended or forwarded this change. */
    record ChangeDropped(ConfigurationChange change, RejectionReason reason) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onChangeDropped(this);
        }
    }

    /** This member changed its role or its known leader. {@code leaderId} may be {@link HardState#NONE}. */
    record Transition(RoleName from, RoleName to, long term, long leaderId, String reason) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onTransition(this);
        }
    }

    /** A configuration change took effect, because its entry was passed to {@link Apply}. */
    record MembershipChanged(Membership membership, long index) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onMembershipChanged(this);
        }
    }

    /**
     * Read the entries {@code fromIndex} to {@code throughIndex} from the log on disk for {@code followerId}, as many
     * as {@code sizeBytesMax} permits but at least one, and reply with {@link Input.EntriesRead}. They are durable and
     * applied, so no later {@link Persist} replaces them.
     */
    record ReadEntries(long followerId, long fromIndex, long throughIndex, int sizeBytesMax) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onReadEntries(this);
        }
    }

    /**
     * Read up to {@code sizeBytesMax} bytes of the newest snapshot for {@code followerId}, starting at {@code offset},
     * and reply with {@link Input.SnapshotChunkRead} or {@link Input.SnapshotUnavailable}. {@code offset} refers to the
     * snapshot of entry {@code snapshotIndex} (0 with offset 0: any snapshot). If that one no longer exists, reply with
     * the start of the newest one.
     */
    record ReadSnapshotChunk(long followerId, long snapshotIndex, long offset, int sizeBytesMax) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onReadSnapshotChunk(this);
        }
    }

    /**
     * Store this chunk of an incoming snapshot and reply with {@link Input.SnapshotChunkStored} or {@link
     * Input.SnapshotStoreFailed}. Offset 0 starts a new snapshot and replaces any other.
     */
    record StoreSnapshotChunk(SnapshotMeta meta, long offset, byte[] bytes, boolean isLast) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onStoreSnapshotChunk(this);
        }
    }

    /**
     * All chunks are stored. Replace the state machine with this snapshot, durably remove all entries from the log on
     * disk (they do not connect to the snapshot), then reply with {@link Input.SnapshotRestored}. If the state machine
     * cannot be replaced, leave both as they are and reply with {@link Input.SnapshotRestoreFailed}. Until then no
     * {@link Persist} has entries; the next ones start after {@code meta.index()}.
     */
    record RestoreSnapshot(SnapshotMeta meta) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onRestoreSnapshot(this);
        }
    }

    /**
     * Stop this member permanently. It had acknowledged the log up to {@code ackedIndex}, but its log now ends at
     * {@code lastIndex}. The leader counts those acknowledgements, so a member that continued could cause the loss of
     * committed entries. The core ignores all further inputs.
     */
    record LogLost(long ackedIndex, long lastIndex) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onLogLost(this);
        }
    }

    /**
     * The core has refused a message that cannot occur while every disk keeps what it has confirmed. It has taken at
     * most the term and the leader from it, and goes on. The proof of the code shows that this output never occurs
     * under its assumptions.
     */
    record ImpossibleMessage(Message.Header header, Contradiction contradiction) implements Output {
        @Override
        public void deliver(Handler handler) {
            handler.onImpossibleMessage(this);
        }

        public String describe() {
            return contradiction.property + ": in term " + header.term() + ", member " + Long.toHexString(header.from())
                    + " " + contradiction.finding;
        }
    }

    /** Why a message is impossible. */
    enum Contradiction {
        SECOND_LEADER("ElectionSafety", "acts as the leader, although that term has another one"),
        ACKNOWLEDGEMENT_BEYOND_LOG("LeaderCompleteness", "acknowledges entries that its leader does not have"),
        COMMITTED_ENTRY_DIFFERS("CommittedEntriesAgree", "has another entry in place of a committed one");

        private final String property;
        private final String finding;

        Contradiction(String property, String finding) {
            this.property = property;
            this.finding = finding;
        }
    }

    /** Why a proposal, a change or a read was rejected. */
    enum RejectionReason {
        NO_LEADER,
        /** A leadership transfer is in progress (thesis §3.10). */
        TRANSFERRING,
        /** The leader or the term changed before the result was certain. */
        LEADER_CHANGED,
        /** Too many entries are not yet committed or applied. */
        OVERLOADED,
        /** A membership change is in flight, or no entry of this term is committed yet (thesis §4.1). */
        CHANGE_IN_FLIGHT,
        /** The change is not valid for the current membership. */
        INVALID_CHANGE,
        /** This member is not, or no longer, part of the cluster. */
        NOT_A_MEMBER
    }
}
