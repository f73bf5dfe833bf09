package dev.binnacle.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.datadir.DataDirRecord;
import dev.binnacle.datadir.DataDirRecord.Origin;
import dev.binnacle.datadir.MemberStorage;
import dev.binnacle.datadir.MembershipCodec;
import dev.binnacle.datadir.ProposalHeader;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.node.consensus.ReadRequest;
import dev.binnacle.node.fake.FakeCore;
import dev.binnacle.node.fake.FakeDatabase;
import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.node.fake.FakeLog;
import dev.binnacle.node.fake.FakeReceiver;
import dev.binnacle.node.fake.FakeTransport;
import dev.binnacle.node.fake.InboxContents;
import dev.binnacle.node.fake.Outcome;
import dev.binnacle.node.fake.Scrape;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.peer.IncomingRequest;
import dev.binnacle.node.peer.PeerRequest;
import dev.binnacle.node.runtime.Agent;
import dev.binnacle.node.runtime.ManualClock;
import dev.binnacle.node.runtime.WakeupSignal;
import dev.binnacle.node.runtime.Worker;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.RecoveredLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Member 1 with its agents, but without features and without Raft. A test adds the feature that it is about, calls
 * {@link #start}, and then plays the core and the other members.
 */
public final class BareNode {
    public static final long CLUSTER_ID = 0xc1;
    public static final long REQUEST_TIMEOUT_MS = 7_000;

    public final FakeEnvironment environment;
    public final ManualClock clock;
    public final FakeTransport transport;
    public final FakeDatabase database = new FakeDatabase(new MemoryBackend());
    public final FakeLog log = new FakeLog(new WalIdentity(CLUSTER_ID, 1));
    public final FakeCore core = new FakeCore();
    public final NodeContext context;
    public final InboxContents inbox;

    private final NodeAssembly parts;
    private long lastIndex;
    private long term = 1;

    /** @param flags as for {@code Members.configOfFirst} */
    public BareNode(String... flags) {
        this(new FakeEnvironment(flags), 0);
    }

    public BareNode(FakeEnvironment environment, int generation) {
        this.environment = environment;
        this.clock = environment.clock;
        this.transport = environment.peerPort;
        FakeCore scripted = core;
        environment.coreFactory = (config, recovered, appliedIndex) -> scripted;
        DataDirRecord record = DataDirRecord.create(environment.random(), generation, Origin.EMPTY, List.of());
        RecoveredLog recovered = log.recovered();
        this.parts = new NodeAssembly(
                environment.config,
                environment,
                new MemberStorage(recovered.identity(), record, log, database, recovered, List.of()),
                name -> new Worker(environment.newExecutor(name), BareNode::rethrow));
        this.context = parts.context;
        this.inbox = new InboxContents(context.inbox());
    }

    private static void rethrow(Throwable failure) {
        throw new AssertionError("the member has failed", failure);
    }

    public PendingProposals pendingProposals() {
        return parts.pendingProposals;
    }

    public ChangeJournal journal() {
        return requireNonNull(parts.journal);
    }

    /** Starts the threads "store", "wal" and "consensus". What reaches the last one is kept in {@link #inbox}. */
    public void start() {
        start(inbox);
    }

    public void start(Agent consensus) {
        context.peers().start(transport);
        run("store", parts.storeSignal, context.store());
        run("wal", parts.walSignal, context.wal());
        run("consensus", parts.consensusSignal, consensus);
        clock.settle();
    }

    private void run(String name, WakeupSignal signal, Agent agent) {
        environment.newRunner(name, signal, BareNode::rethrow, agent).start();
    }

    // ---- the state machine

    public View view() {
        return context.store().view();
    }

    /** Commits and applies commands for which no client waits, as one batch. */
    public void apply(Command... commands) {
        commit(Stream.of(commands)
                .map(command -> ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, CommandCodec.encode(command)))
                .toList());
    }

    public void applyEmptyEntries(int count) {
        commit(Collections.nCopies(count, new byte[0]));
    }

    /** Writes the same key so many times. */
    public void put(int count) {
        apply(Collections.nCopies(count, putOf("key")).toArray(Command[]::new));
    }

    public static Command putOf(String key) {
        return new TxnOp.Put(key.getBytes(UTF_8), new byte[1], 0, false, false, false);
    }

    /** Commits and applies the commands and the changes of the members that were proposed so far. */
    public void commitProposals() {
        clock.settle();
        List<byte[]> payloads = new ArrayList<>(inbox.proposals);
        inbox.changes.forEach(change -> payloads.add(change.context()));
        inbox.proposals.clear();
        inbox.changes.clear();
        commit(payloads);
    }

    private void commit(List<byte[]> payloads) {
        List<Entry> entries = new ArrayList<>();
        payloads.forEach(payload -> entries.add(new Entry(++lastIndex, term, EntryKind.COMMAND, payload)));
        context.state().advanceCommitIndex(lastIndex);
        context.store().enqueueEntries(entries);
        clock.settle();
    }

    /** The store and the core learn of these members, with one entry for each. */
    public void addMembers(List<ClusterMember> members) {
        apply(members.stream().map(Command.AddMember::new).toArray(Command[]::new));
        context.state().setMembership(MembershipCodec.membershipOf(view().members()));
    }

    /** Replaces the state machine by a snapshot from the leader. */
    public void install(MemoryBackend contents) {
        lastIndex = contents.appliedIndex();
        context.store().execute(agent -> agent.installSnapshot(new FakeReceiver.Received(contents)));
        clock.settle();
    }

    public void fillStoreQueue() {
        while (!context.store().isQueueFull()) {
            context.store().execute(agent -> {});
        }
    }

    // ---- the core

    /** Leads in the next term, of which no entry is applied yet. */
    public void lead() {
        becomeInNextTerm(RoleName.LEADER, 1);
    }

    /** @param leaderId of the next term; 0 for none */
    public void follow(long leaderId) {
        becomeInNextTerm(RoleName.FOLLOWER, leaderId);
    }

    private void becomeInNextTerm(RoleName role, long leaderId) {
        ConsensusState state = context.state();
        state.setLeadership(new Output.Transition(state.leadership().role(), role, ++term, leaderId, "test"));
        clock.settle();
    }

    public void setProgress(long firstIndex, long commitIndex, Map<Long, Long> matchIndexes) {
        ConsensusState state = context.state();
        core.status = new RaftStatus(
                state.leadership().role(),
                new HardState(term, HardState.NONE, commitIndex),
                state.leadership().leaderId(),
                new RaftStatus.Positions(firstIndex, commitIndex, commitIndex, commitIndex),
                state.membership(),
                matchIndexes);
        state.setRaftStatus(core.status);
    }

    /** Answers the linearizable reads so far with the current view. */
    public void serveReads() {
        answerReads(callback -> callback.succeed(view()));
    }

    public void failReads(RequestFailure failure) {
        answerReads(callback -> callback.fail(failure));
    }

    private void answerReads(Consumer<ResponseCallback<View>> answer) {
        clock.settle();
        List<ReadRequest> reads = List.copyOf(inbox.reads);
        inbox.reads.clear();
        reads.forEach(read -> answer.accept(read.callback()));
        clock.settle();
    }

    /** Fills the queue of the consensus agent with ticks. */
    public void fillInbox() {
        for (int i = 0; i < FakeEnvironment.QUEUED_COUNT_MAX; i++) {
            context.inbox().offerInput(new Input.Tick());
        }
    }

    // ---- other members, and operators

    /** Another member sends a request to this one. */
    public <Q, R> Outcome<R> receive(PeerRequest<Q, R> type, Q request) {
        Outcome<R> outcome = IncomingRequest.send(context.peers(), type, request);
        clock.settle();
        return outcome;
    }

    /** A client sends a request, and the member does what it can do at once. */
    public <T> Outcome<T> call(Consumer<ResponseCallback<T>> request) {
        Outcome<T> outcome = Outcome.of(request);
        clock.settle();
        return outcome;
    }

    public double metric(String name) {
        return Scrape.valueOf(context.registry(), name);
    }
}
