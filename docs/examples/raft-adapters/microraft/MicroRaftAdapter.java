// mvn dependency:copy-dependencies
// binnacle simulate --raft 'java -cp "target/dependency/*" MicroRaftAdapter.java'
import io.microraft.*;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.model.log.*;
import io.microraft.model.message.*;
import io.microraft.model.persistence.*;
import io.microraft.persistence.*;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.time.*;
import java.util.*;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.*;

/** One member of MicroRaft, with its thread, network, state machine and disk. No run is long enough for a snapshot. */
public class MicroRaftAdapter implements RaftNodeExecutor, Transport, StateMachine, RaftStore {
    record Id(Integer getId) implements RaftEndpoint {}

    static final RaftConfig CONFIG =
            RaftConfig.newBuilder().setCommitCountToTakeSnapshot(1000).setMaxPendingLogEntryCount(1000).build();
    static final Map<RaftEndpoint, MicroRaftAdapter> members = new LinkedHashMap<>();
    static final List<RaftMessage> messages = new ArrayList<>();

    final Deque<Runnable> tasks = new ArrayDeque<>(), timers = new ArrayDeque<>();
    Instant now = Instant.EPOCH;
    RaftNodeImpl node;
    RaftEndpointPersistentState storedSelf;
    RaftGroupMembersView storedMembers;
    RaftTermPersistentState storedTerm;
    List<LogEntry> written, synced = List.of();

    public static void main(String[] arguments) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error"); // MicroRaft only logs its exceptions
        for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
            String[] words = input.nextLine().split("[ =]");
            if (words[0].equals("cluster")) {
                members.clear();
                messages.clear();
                for (int id = 1; id <= Integer.parseInt(words[2]); id++) {
                    members.put(new Id(id), new MicroRaftAdapter());
                }
                System.out.println("ready read odd-voters"); // by design, two of four voters commit
            } else {
                Id id = new Id(Integer.valueOf(words[1]));
                members.get(id).step(id, words[0], words[words.length - 1]);
            }
        }
    }

    void step(Id id, String request, String argument) {
        if (node != null && node.state().role() != RaftRole.LEADER) now = now.plusSeconds(60); // heartbeats are old
        int sentCount = messages.size();
        switch (request) {
            case "start" -> start(id);
            case "timeout" -> { // the timers have no names, so they fire in turn until one has an effect
                for (int i = 0; i < 100 && messages.size() == sentCount; i++) timers.remove().run();
            }
            case "deliver" -> node.handle(messages.get(Integer.parseInt(argument)));
            case "propose" -> node.replicate(Long.valueOf(argument));
            case "read" -> node.query("read", QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
                    .thenAccept(result -> print("serve-read", argument, result.getCommitIndex()));
        }
        while (!tasks.isEmpty()) tasks.remove().run();
        var state = node.state();
        if (RaftNodeStatus.isTerminal(node.getStatus())) print("failed the node has stopped");
        else print("state", state.role().name().toLowerCase(Locale.ROOT), state.term(),
                state.votedEndpoint() == null ? 0 : state.votedEndpoint().getId(), state.commitIndex(), 0, 0,
                terms(LongStream.rangeClosed(1, state.log().lastLogOrSnapshotIndex())
                        .mapToObj(state.log()::getLogEntry)));
    }

    void start(Id id) {
        timers.clear();
        written = new ArrayList<>(synced);
        var builder = RaftNode.newBuilder().setGroupId("group").setConfig(CONFIG).setRandom(new Random(1))
                .setClock(((InstantSource) () -> now).withZone(ZoneOffset.UTC))
                .setExecutor(this).setTransport(this).setStateMachine(this).setStore(this);
        if (storedTerm == null) builder.setLocalEndpoint(id).setInitialGroupMembers(members.keySet());
        else builder.setRestoredState(new RestoredRaftState(storedSelf, storedMembers, storedTerm, null, synced));
        node = (RaftNodeImpl) builder.build();
        node.start();
    }

    static String describe(RaftMessage message) {
        if (message instanceof VoteRequest m) return join("vote-request", m.getLastLogIndex(), m.getLastLogTerm());
        if (message instanceof VoteResponse m) return join("vote-reply", m.isGranted());
        if (message instanceof PreVoteRequest m) {
            return join("pre-vote-request", m.getLastLogIndex(), m.getLastLogTerm());
        }
        if (message instanceof PreVoteResponse m) return join("pre-vote-reply", m.isGranted());
        if (message instanceof AppendEntriesSuccessResponse m) return join("append-reply true", m.getLastLogIndex());
        if (message instanceof AppendEntriesFailureResponse m) {
            return join("append-reply false", m.getExpectedNextIndex());
        }
        var m = (AppendEntriesRequest) message;
        return join("append-request", m.getCommitIndex(), m.getPreviousLogIndex(), m.getPreviousLogTerm(),
                terms(m.getLogEntries().stream()));
    }

    static String terms(Stream<LogEntry> entries) { return join(entries.map(LogEntry::getTerm).toArray()); }
    static String join(Object... words) {
        return Stream.of(words).map(String::valueOf).collect(Collectors.joining(" "));
    }
    static void print(Object... words) { System.out.println(join(words)); }

    // RaftNodeExecutor
    public void execute(Runnable task) { tasks.add(task); }
    public void submit(Runnable task) { tasks.add(task); }
    public void schedule(Runnable task, long delay, TimeUnit unit) { timers.add(task); }

    // Transport
    public boolean isReachable(RaftEndpoint target) { return true; }
    public void send(RaftEndpoint target, RaftMessage message) {
        print("send", messages.size(), target.getId(), message.getTerm(), describe(message));
        messages.add(message);
    }

    // StateMachine
    public Object getNewTermOperation() { return "new term"; }
    public void takeSnapshot(long index, Consumer<Object> chunks) {}
    public void installSnapshot(long index, List<Object> chunks) {}
    public Object runOperation(long index, Object operation) {
        if (operation instanceof Long) print("apply", index, operation);
        return operation;
    }

    // RaftStore
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState self) { storedSelf = self; }
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView view) { storedMembers = view; }
    public void persistAndFlushTerm(RaftTermPersistentState term) { storedTerm = term; }
    public void persistLogEntries(List<LogEntry> entries) { written.addAll(entries); }
    public void truncateLogEntriesFrom(long index) { written.removeIf(entry -> entry.getIndex() >= index); }
    public void flush() { synced = List.copyOf(written); }
    public void persistSnapshotChunk(SnapshotChunk chunk) {}
    public void truncateLogEntriesUntil(long index) {}
    public void deleteSnapshotChunks(long index, int count) {}
}
