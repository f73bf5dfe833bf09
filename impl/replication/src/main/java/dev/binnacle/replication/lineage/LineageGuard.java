package dev.binnacle.replication.lineage;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.replication.runtime.ConditionLog;
import java.net.URI;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Keeps the messages of members with diverged logs away from the core. Each message carries a <i>stamp</i>, which is an
 * excerpt of its sender's {@link Lineage}, and the receiver compares that with its own just before the core would get
 * the message. A comparison in the handshake alone would not do, because two members can part while they are connected.
 *
 * <p>For Raft this is a network that loses messages. Consensus thread only, unless a method says otherwise.
 */
public final class LineageGuard {
    private static final Logger LOG = LoggerFactory.getLogger(LineageGuard.class);
    private static final int STAMP_TERM_COUNT = 3;

    private final OwnLineage own;
    private final Disputes disputes;
    private final ConditionLog refusals;
    // Servers that have sent an impossible message in this term. Their later ones may only look possible.
    private final Set<Long> distrusted = new HashSet<>();
    private long term;

    /** @param term with which the core starts */
    public LineageGuard(OwnLineage own, long term, LongSupplier clockNs) {
        this.own = own;
        this.term = term;
        this.disputes = new Disputes(clockNs);
        this.refusals = new ConditionLog(LOG, Level.WARN, clockNs);
    }

    /** Any thread. */
    public OwnLineage own() {
        return own;
    }

    /** Any thread. */
    public Disputes disputes() {
        return disputes;
    }

    /** Begins or renews a dispute if that lineage is of a diverged log, and returns whether it is. Any thread. */
    public boolean findsDivergence(long serverId, Lineage theirs, boolean isWhole, List<URI> urls) {
        Optional<String> finding = own.current().divergenceFrom(theirs, isWhole);
        finding.ifPresent(text -> disputes.add(serverId, text, urls));
        return finding.isPresent();
    }

    /** Returns a core that shows its steps to this guard. */
    public Consensus observing(Consensus core) {
        return new Consensus() {
            @Override
            public void step(Input input, Consumer<? super Output> outputs) {
                if (input instanceof Input.SnapshotRestored restored) {
                    own.onRestored(restored.meta());
                }
                core.step(input, output -> {
                    onOutput(output);
                    outputs.accept(output);
                });
                if (own.awaitsFirstCommit()) { // no output shows a commit while the own disk lacks the entry
                    own.commitThrough(core.status().positions().commitIndex());
                }
            }

            @Override
            public RaftStatus status() {
                return core.status();
            }

            @Override
            public long readIndexFor(long followerId, long term) {
                return core.readIndexFor(followerId, term);
            }
        };
    }

    private void onOutput(Output output) {
        own.onOutput(output);
        if (output instanceof Output.Transition transition && transition.term() != term) {
            term = transition.term();
            distrusted.clear();
        } else if (output instanceof Output.ImpossibleMessage impossible) {
            distrusted.add(impossible.header().from());
        }
    }

    /** Returns the stamp for a message of the core, or null if the message must not be sent. */
    public byte @Nullable [] stampFor(Message message) {
        if (disputes.has(message.to()) || isDistrusted(message.to(), message)) {
            return null;
        }
        long comparedIndex = 0; // the entry that the receiver's core compares by index and term
        boolean isShort = own.isSettledIn(message.term()) && !(message instanceof Message.VoteReply);
        switch (message) {
            case Message.AppendRequest request
            when request.previousTerm() != request.term() -> {
                comparedIndex = request.previousIndex();
                isShort = false;
            }
            case Message.SnapshotChunk chunk -> {
                comparedIndex = chunk.meta().index();
                isShort = false;
            }
            case Message.AckedIndexNotice notice -> {
                comparedIndex = notice.ackedIndex();
                isShort = false;
            }
            case Message.VoteRequest _,
                    Message.VoteReply _,
                    Message.AppendRequest _,
                    Message.AppendReply _,
                    Message.SnapshotReply _,
                    Message.TimeoutNow _,
                    Message.ForwardedProposals _,
                    Message.ForwardedChange _,
                    Message.ReadIndexRequest _,
                    Message.ReadIndexReply _ -> {}
        }
        return isShort
                ? own.shortStamp()
                : own.current().excerpt(STAMP_TERM_COUNT, comparedIndex).encode();
    }

    /**
     * Whether the core may get this message.
     *
     * @param stamp empty if the message has none; only the core itself checks it then
     */
    public boolean passes(Message message, byte[] stamp) {
        boolean agrees = stamp.length == 0
                || Arrays.equals(stamp, own.shortStamp())
                || Lineage.decode(stamp, 0)
                        .filter(theirs -> agrees(message, theirs))
                        .isPresent();
        return agrees && !disputes.has(message.from()) && !isDistrusted(message.from(), message);
    }

    /**
     * Whether this member has acknowledged entries to the present leader that its log no longer has. The core notices
     * that only if the log is too short. But a volume may go back to a time at which it had a longer tail of an earlier
     * term. The leader then never sends the lost entries again, because it has counted them.
     */
    public boolean showsLostEntries(Message.AckedIndexNotice notice, byte[] stamp) {
        return notice.term() >= term
                && Lineage.decode(stamp, 0)
                        .filter(theirs -> own.current().firstDifference(theirs) <= notice.ackedIndex())
                        .isPresent();
    }

    /** A later term is judged anew. A granted pre-vote only names such a term. */
    private boolean isDistrusted(long serverId, Message message) {
        return !distrusted.isEmpty()
                && distrusted.contains(serverId)
                && (message.term() <= term || message instanceof Message.VoteReply);
    }

    private boolean agrees(Message message, Lineage theirs) {
        if (findsDivergence(message.from(), theirs, false, List.of())) {
            return false;
        }
        Lineage ours = own.current();
        long index = ours.firstDifference(theirs);
        boolean wouldReplace = (index <= ours.commitIndex() && favoursSender(message, ours.newest()))
                || (index <= theirs.commitIndex() && favoursReceiver(message));
        if (wouldReplace && message.term() >= term) {
            String sender = Long.toHexString(message.from());
            refusals.begin(
                    "refusal",
                    () -> "ignoring a message of member " + sender + ", because it could replace the"
                            + " committed entry " + index + ". If the cluster finds no leader, start all its members");
            return false;
        }
        return true;
    }

    /** Whether the core would follow the sender, or could vote for it. */
    private static boolean favoursSender(Message message, TermSpan last) {
        return switch (message) {
            case Message.VoteRequest request ->
                request.lastTerm() > last.term()
                        || (request.lastTerm() == last.term() && request.lastIndex() >= last.lastIndex());
            case Message.AppendRequest _, Message.SnapshotChunk _ -> true;
            case Message.VoteReply _,
                    Message.AppendReply _,
                    Message.SnapshotReply _,
                    Message.AckedIndexNotice _,
                    Message.TimeoutNow _,
                    Message.ForwardedProposals _,
                    Message.ForwardedChange _,
                    Message.ReadIndexRequest _,
                    Message.ReadIndexReply _ -> false;
        };
    }

    /** Whether the core would count the sender as its voter or follower. */
    private boolean favoursReceiver(Message message) {
        if (message instanceof Message.VoteReply reply) {
            return reply.isGranted();
        }
        return own.isLeader() && message.term() == term && !(message instanceof Message.VoteRequest);
    }
}
