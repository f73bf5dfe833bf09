package dev.binnacle.replication;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.fake.FakeCore;
import dev.binnacle.replication.fake.FakeLog;
import dev.binnacle.replication.fake.FakeProcess;
import dev.binnacle.replication.fake.FakeTransport;
import dev.binnacle.replication.fake.InboxContents;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.fake.Scrape;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.peer.IncomingRequest;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.runtime.Agent;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.MembershipCodec;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.StateMachine;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.RecoveredLog;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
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
public abstract class ScriptedReplica<R> {
    public static final long CLUSTER_ID = 0xc1;
    public static final long REQUEST_TIMEOUT_MS = 7_000;

    public final ManualClock clock;
    public final FakeTransport transport;

    public final FakeLog log;
    public final FakeCore core = new FakeCore();
    public final ReplicaContext<R> replica;
    public final InboxContents inbox;

    private final FakeProcess<?> process;
    private final RunAssembly<R> parts;
    private long lastIndex;
    private long term = 1;

    protected ScriptedReplica(
            FakeProcess<?> process,
            int generation,
            FakeLog log,
            DurableState database,
            StateMachine<R> machine,
            PrometheusRegistry registry) {
        this.process = process;
        this.clock = process.clock;
        this.transport = process.peerPort;
        this.log = log;
        FakeCore scripted = core;
        process.coreFactory = (config, recovered, appliedIndex) -> {
            scripted.seed = config.seed();
            return scripted;
        };
        DataDirRecord record = DataDirRecord.create(process.random(), generation, Origin.EMPTY, List.of());
        RecoveredLog recovered = log.recovered();
        this.parts = new RunAssembly<>(
                process.replicaConfig,
                process,
                new MemberStorage<>(recovered.identity(), record, log, database, recovered, List.of()),
                machine,
                registry,
                name -> new Worker(process.newExecutor(name), ScriptedReplica::rethrow));
        this.replica = parts.context;
        this.inbox = new InboxContents(replica.inbox());
    }

    protected static FakeLog emptyLog() {
        return new FakeLog(new WalIdentity(CLUSTER_ID, 1));
    }

    private static void rethrow(Throwable failure) {
        throw new AssertionError("the member has failed", failure);
    }

    public PendingProposals<R> pendingProposals() {
        return parts.pendingProposals;
    }

    /** Starts the threads "store", "wal" and "consensus". What reaches the last one is kept in {@link #inbox}. */
    public void start() {
        start(inbox);
    }

    public void start(Agent consensus) {
        replica.peers().start(transport);
        run("store", parts.storeSignal, replica.applier());
        run("wal", parts.walSignal, replica.wal());
        run("consensus", parts.consensusSignal, consensus);
        clock.settle();
    }

    private void run(String name, WakeupSignal signal, Agent agent) {
        process.newRunner(name, signal, ScriptedReplica::rethrow, agent).start();
    }

    // ---- the state machine

    public AppliedState applied() {
        return replica.applier().applied();
    }

    public void changeMembers(MemberCommand... commands) {
        applyEncoded(Stream.of(commands).map(MemberCodec::encode).toList());
    }

    /** Commits and applies commands for which no client waits, as one batch. */
    protected void applyEncoded(List<byte[]> commands) {
        commit(commands.stream()
                .map(command -> ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, command))
                .toList());
    }

    public void applyEmptyEntries(int count) {
        commit(Collections.nCopies(count, new byte[0]));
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
        replica.state().advanceCommitIndex(lastIndex);
        replica.applier().enqueueEntries(entries);
        clock.settle();
    }

    /** The state machine and the core learn of these members, with one entry for each. */
    public void addMembers(List<ClusterMember> members) {
        changeMembers(members.stream().map(MemberCommand.AddMember::new).toArray(MemberCommand[]::new));
        replica.state().setMembership(MembershipCodec.membershipOf(applied().members()));
    }

    /** Replaces the state machine by a snapshot, for which the leader has named these members. */
    protected void install(ReceivedSnapshot snapshot, List<ClusterMember> members) {
        lastIndex = snapshot.applied().index();
        SnapshotMeta meta =
                new SnapshotMeta(lastIndex, snapshot.applied().term(), MembershipCodec.membershipOf(members));
        replica.applier().execute(() -> replica.applier().installSnapshot(snapshot, meta));
        clock.settle();
    }

    public void fillStoreQueue() {
        while (!replica.applier().isQueueFull()) {
            replica.applier().execute(() -> {});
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
        ConsensusState state = replica.state();
        state.setLeadership(new Output.Transition(state.leadership().role(), role, ++term, leaderId, "test"));
        clock.settle();
    }

    public void setProgress(long firstIndex, long commitIndex, Map<Long, Long> matchIndexes) {
        ConsensusState state = replica.state();
        core.status = new RaftStatus(
                state.leadership().role(),
                new HardState(term, HardState.NONE, commitIndex),
                state.leadership().leaderId(),
                new RaftStatus.Positions(firstIndex, commitIndex, commitIndex, commitIndex),
                state.membership(),
                matchIndexes);
        state.setRaftStatus(core.status);
    }

    /** Answers the linearizable reads so far with the applied state. */
    public void serveReads() {
        answerReads(callback -> callback.succeed(applied()));
    }

    public void failReads(RequestFailure failure) {
        answerReads(callback -> callback.fail(failure));
    }

    private void answerReads(Consumer<ResponseCallback<AppliedState>> answer) {
        clock.settle();
        List<ReadRequest> reads = List.copyOf(inbox.reads);
        inbox.reads.clear();
        reads.forEach(read -> answer.accept(read.callback()));
        clock.settle();
    }

    /** Fills the queue of the consensus agent with ticks. */
    public void fillInbox() {
        for (int i = 0; i < FakeProcess.QUEUED_COUNT_MAX; i++) {
            replica.inbox().offerInput(new Input.Tick());
        }
    }

    // ---- other members, and operators

    /** Another member sends a request to this one. */
    public <Q, T> Outcome<T> receive(PeerRequest<Q, T> type, Q request) {
        Outcome<T> outcome = IncomingRequest.send(replica.peers(), type, request);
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
        return Scrape.valueOf(replica.registry(), name);
    }
}
