package dev.binnacle.replication.serving;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.fake.FakeTransport;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.healing.Callers;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.StartRules;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.ManualExecutor;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.Label;
import dev.binnacle.statemachine.members.ClusterMember;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The empty member m1, whose survey a test answers for the other members. */
abstract class EmptyMemberFixture {
    static final List<ClusterMember> AFTER_ADDING = List.of(Members.unstarted(1), Members.voter(2), Members.voter(3));

    final ManualClock clock = new ManualClock();
    final FakeTransport transport = new FakeTransport(clock);
    final List<String> reasons = new ArrayList<>();
    final Map<String, Optional<String>> names = new HashMap<>();
    private final Worker worker = new Worker(new ManualExecutor(clock), failure -> {});
    private final PeerAddresses addresses = new PeerAddresses(host -> names.getOrDefault(host, Optional.of(host)));
    final List<Sender> answersToPeers = new ArrayList<>();
    String restoreSource = "";
    Optional<String> otherData = Optional.empty();
    Optional<String> ofBackup = Optional.empty();
    boolean isBackupOff;
    final Callers callers = new Callers();
    Findings files = findings(StartRules.RecordState.ABSENT, StartRules.PartState.ABSENT, /* record= */ null);

    static Settings among(long... ids) {
        return new Settings().initialCluster(ids);
    }

    static Findings findings(
            StartRules.RecordState state, StartRules.PartState database, @Nullable DataDirRecord record) {
        return new Findings(state, StartRules.PartState.ABSENT, database, record, null, new Label(0, 0), "");
    }

    static DataDirRecord recordOf(Origin origin, long restoreId) {
        return new DataDirRecord(
                5, 0, origin, restoreId, DataDirRecord.Stage.CREATING, 0, new TreeMap<>(), List.of(), Map.of());
    }

    CompletableFuture<InitialState> start(Settings settings) {
        ReplicaConfig config = settings.config();
        InitialData data = new InitialData() {
            @Override
            public String source() {
                return restoreSource;
            }

            @Override
            public Optional<String> otherData() {
                return otherData;
            }

            @Override
            public Optional<String> obstacle() throws IOException {
                if (isBackupOff) {
                    throw new IOException("no such bucket");
                }
                return ofBackup;
            }
        };
        CompletableFuture<InitialState> state = new CompletableFuture<>();
        try {
            Situation situation = Situation.withoutEntries(new LocalFacts(config, files, addresses, data, clock));

            Survey survey =
                    new Survey(() -> situation, callers, () -> transport, worker, verdict -> act(verdict, state));
            var _ = state.whenComplete((found, failure) -> survey.close());
            survey.beginRound();
        } catch (StartException e) {
            state.completeExceptionally(e);
        }
        return state;
    }

    private void act(Verdict verdict, CompletableFuture<InitialState> state) {
        switch (verdict.action()) {
            case WAIT -> {
                reasons.add(verdict.explanation());
                answersToPeers.add(verdict.answerToPeers().sender());
            }
            case EXIT -> state.completeExceptionally(new StartException(verdict.explanation()));
            case HEAL ->
                state.completeExceptionally(
                        new DataLostException(Action.HEAL, verdict.explanation(), List.of(verdict.witness())));
            default -> state.complete(verdict.state());
        }
    }

    CompletableFuture<InitialState> startWithAuto() {
        files = findings(StartRules.RecordState.NEW, StartRules.PartState.ABSENT, recordOf(Origin.EMPTY, 0));
        return start(among(1, 2, 3).auto());
    }

    static List<ClusterMember> founders() throws StartException {
        return InitialState.ofNewCluster(among(1, 2, 3).config()).members();
    }

    static long idOf(int number) {
        return ClusterIds.ofInitialMember(List.of(Members.peerUrl(number).toString()), "token");
    }

    static ClusterMembers empty(int number, long dataDirId, String source) throws StartException {
        return ClusterMembers.ofEmptyMember(new Sender(
                idOf(number),
                ClusterIds.ofPlan(founders(), source),
                Map.of(idOf(number), new KnownDataDir(0, dataDirId)),
                null));
    }

    static ClusterMembers founderThatKnows(long dataDirId) throws StartException {
        return new ClusterMembers(
                clusterIdOfFlags(),
                founders(),
                0,
                new Sender(
                        idOf(2),
                        0,
                        Map.of(idOf(1), new KnownDataDir(0, dataDirId), idOf(2), new KnownDataDir(0, 7)),
                        null));
    }

    /** Answers one round. The remaining members are silent. */
    void answer(ClusterMembers... replies) {
        List<SentRequest> requests = transport.takeRequests();
        for (int i = 0; i < replies.length; i++) {
            requests.get(i).answer(PeerRpcCodec.MEMBERS, replies[i]);
        }
        requests.forEach(SentRequest::lose);
        clock.settle();
        clock.advance(Duration.ofSeconds(1));
    }

    /** Also for the members of which the first answers tell. */
    void answerAll(ClusterMembers cluster) {
        List<SentRequest> requests = transport.takeRequests();
        requests.forEach(request -> request.answer(PeerRpcCodec.MEMBERS, cluster));
        clock.settle();
        if (cluster.members().size() > 1 + requests.size()) {
            transport.takeRequests().forEach(SentRequest::lose);
            clock.settle();
        }
    }

    static long clusterIdOfFlags() throws StartException {
        return InitialState.ofNewCluster(among(1, 2, 3).config()).identity().clusterId();
    }
}
