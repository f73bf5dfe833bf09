package dev.binnacle.replication.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.fake.FakeProcess;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.healing.Callers;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.NewGeneration;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.StartRules;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.ManualExecutor;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataDirRecord.Stage;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.wal.format.WalIdentity;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member 1 asks members 2 and 3. */
class LossTest {
    private static final URI SECOND = Members.peerUrl(2);
    private static final URI THIRD = Members.peerUrl(3);
    private static final WalIdentity IDENTITY = new WalIdentity(9, 1);
    private static final ClusterMembers CLUSTER = new ClusterMembers(9, Members.voters(1, 2, 3));
    private static final List<ClusterMember> NEVER_RUN = List.of(Members.unstarted(1), Members.voter(2));
    private static final String NO_MAJORITY =
            "this member has lost its data; it waits for a majority of the other members with their data";

    private final FakeProcess<?> environment = new FakeProcess<>(new Settings().config());
    private final ManualClock clock = environment.clock;
    private final List<SentRequest> open = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private DataLostException loss = new DataLostException("the log is gone");
    private @Nullable WalIdentity logIdentity;
    private long restoreId;
    private String status = "";
    private @Nullable Survey survey;
    private final CompletableFuture<Optional<Granted>> result = new CompletableFuture<>();

    private record Granted(InitialState state, int generation) {}

    private Survey survey() {
        return Objects.requireNonNull(survey);
    }

    private void run(URI... urls) {
        Worker worker = new Worker(new ManualExecutor(clock), failures::add);
        StartRules.PartState absent = StartRules.PartState.ABSENT;
        var record = new DataDirRecord(
                5, 0, Origin.EMPTY, restoreId, Stage.CREATING, 0, new TreeMap<>(), List.of(urls), Map.of());
        var files = new Findings(StartRules.RecordState.NEW, absent, absent, record, logIdentity, record.label(), "");
        var own = new LocalFacts(environment.replicaConfig, files, PeerAddresses.SYSTEM, InitialData.NONE, clock);
        survey = new Survey(
                () -> Situation.lost(own, loss), new Callers(), () -> environment.peerClient, worker, this::act);
        var _ = result.thenRun(survey()::close);
        survey().beginRound();
    }

    private void act(Verdict verdict) {
        if (verdict.action() == Action.HEAL) {
            status = verdict.explanation();
            survey().askForGeneration(
                            verdict,
                            (state, generation) -> result.complete(Optional.of(new Granted(state, generation))));
        } else {
            result.complete(Optional.empty());
        }
    }

    @AfterEach
    void nothing_has_thrown() {
        assertThat(failures).isEmpty();
    }

    private List<SentRequest> openRequests() {
        clock.settle();
        open.addAll(environment.peerClient.takeRequests());
        open.removeIf(request -> request.response().isDone());
        return open;
    }

    private SentRequest requestTo(URI url, PeerRequest<?, ?> kind) {
        return openRequests().stream()
                .filter(request -> request.receiver().equals(url) && request.method() == kind.method())
                .findFirst()
                .orElseThrow();
    }

    private void tellMembers(URI url, ClusterMembers cluster) {
        requestTo(url, PeerRpcCodec.MEMBERS).answer(PeerRpcCodec.MEMBERS, cluster);
        clock.advanceMs(250);
    }

    /** Returns whether that member was told that another member knows this one. */
    private boolean refuse(URI url, ClusterMembers cluster, RequestFailure failure) {
        tellMembers(url, cluster);
        SentRequest request = requestTo(url, PeerRpcCodec.REPLACE_DATA_DIR);
        request.refuse(failure);
        clock.settle();
        return request.as(PeerRpcCodec.REPLACE_DATA_DIR).flag();
    }

    @Test
    void the_leader_grants_a_generation_with_the_restore_id_of_its_cluster_although_another_member_is_silent() {
        logIdentity = IDENTITY;
        restoreId = 77;
        run(SECOND, THIRD);

        tellMembers(SECOND, Members.answerOf(9, CLUSTER.members(), 77));
        requestTo(SECOND, PeerRpcCodec.REPLACE_DATA_DIR)
                .answer(PeerRpcCodec.REPLACE_DATA_DIR, new NewGeneration(4, CLUSTER));
        clock.settle();

        InitialState state = new InitialState(IDENTITY, CLUSTER.members(), List.of(), 77);
        assertThat(result).isCompletedWithValue(Optional.of(new Granted(state, 4)));
    }

    @Test
    void a_member_is_asked_again_only_after_its_last_request_has_ended() {
        run(SECOND, THIRD);
        clock.advanceMs(1_000);

        requestTo(SECOND, PeerRpcCodec.MEMBERS).lose();
        clock.advanceMs(249);
        assertThat(openRequests()).map(SentRequest::receiver).containsExactly(THIRD);
        clock.advanceMs(1);

        assertThat(openRequests()).map(SentRequest::receiver).containsExactly(THIRD, SECOND);
    }

    @Test
    void members_of_which_another_one_tells_are_asked_too() {
        run(SECOND);

        refuse(SECOND, CLUSTER, RequestFailure.NOT_LEADER);

        assertThat(openRequests()).map(SentRequest::receiver).containsExactlyInAnyOrder(SECOND, THIRD);
    }

    @Test
    void a_closed_survey_asks_for_nothing_more() {
        run(SECOND);

        survey().close();
        tellMembers(SECOND, CLUSTER);

        assertThat(openRequests()).isEmpty();
    }

    @Test
    void the_explanation_names_the_rescue_first_and_says_how_a_member_that_lists_only_itself_begins_anew() {
        run(SECOND);

        assertThat(status)
                .startsWith(NO_MAJORITY)
                .containsSubsequence("--initial-restore=member:NAME@TIME", "restore a backup")
                .endsWith("stop the former members, and restart this one");
    }

    @Test
    void only_a_request_for_a_generation_that_was_open_by_then_delays_a_reopening() {
        run(SECOND);
        long beforeRequestNs = clock.nowNs();
        tellMembers(SECOND, CLUSTER);
        long afterRequestNs = clock.nowNs();

        assertThat(survey().awaitsGeneration(beforeRequestNs)).isFalse();
        assertThat(survey().awaitsGeneration(afterRequestNs)).isTrue();

        refuse(SECOND, CLUSTER, RequestFailure.NOT_LEADER);
        tellMembers(SECOND, CLUSTER);
        assertThat(survey().awaitsGeneration(afterRequestNs)).isFalse();
    }

    @Test
    void the_explanation_names_the_latest_obstacle() {
        run(SECOND);

        refuse(SECOND, CLUSTER, PeerRpcCodec.ALREADY_RUNNING);
        refuse(SECOND, CLUSTER, RequestFailure.TIMEOUT);
        assertThat(status).endsWith("another process runs as this member. Stop the one without working data");

        refuse(SECOND, CLUSTER, RequestFailure.NOT_LEADER);
        assertThat(status).startsWith(NO_MAJORITY);

        tellMembers(SECOND, new ClusterMembers(9, Members.voters(2, 3)));
        assertThat(status).contains(SECOND + " knows no member with the URLs", "and start it again");
        assertThat(result).isNotDone();
    }

    @Test
    void a_leader_that_has_never_met_this_member_gets_the_word_of_a_follower_for_as_long_as_that_holds() {
        ClusterMembers neverMet = new ClusterMembers(9, NEVER_RUN);
        run(SECOND, THIRD, Members.peerUrl(4));

        assertThat(refuse(SECOND, neverMet, RequestFailure.MEMBER_NOT_FOUND)).isFalse();
        tellMembers(THIRD, CLUSTER);
        assertThat(refuse(SECOND, neverMet, RequestFailure.TIMEOUT)).isTrue();
        tellMembers(THIRD, neverMet);
        assertThat(refuse(SECOND, neverMet, RequestFailure.TIMEOUT)).isFalse();
    }

    @Test
    void the_member_begins_anew_when_the_witness_of_its_loss_no_longer_knows_it() {
        loss = new DataLostException(Action.HEAL, "known with another data dir", List.of(THIRD));
        run(SECOND, THIRD);

        tellMembers(THIRD, CLUSTER);
        assertThat(result).isNotDone();
        tellMembers(THIRD, new ClusterMembers(9, NEVER_RUN));

        assertThat(result).isCompletedWithValue(Optional.empty());
    }

    @Test
    void the_member_waits_for_a_former_cluster_for_as_long_as_its_witness_answers() {
        loss = new DataLostException(Action.PAUSE, "known in a former cluster", List.of(THIRD));
        run(SECOND, THIRD);

        refuse(THIRD, CLUSTER, RequestFailure.TIMEOUT);
        clock.advanceMs(60_000);
        assertThat(result).isNotDone();
        requestTo(THIRD, PeerRpcCodec.MEMBERS).lose();
        clock.settle();

        assertThat(result).isCompletedWithValue(Optional.empty());
    }

    @Test
    void one_answer_of_a_restored_member_that_has_never_met_this_one_gives_it_no_identity() {
        loss = new DataLostException(Action.HEAL, "known with another data dir", List.of(THIRD));
        run(SECOND, THIRD);

        refuse(SECOND, Members.answerOf(9, NEVER_RUN, 77), RequestFailure.MEMBER_NOT_FOUND);
        clock.advanceMs(10_000);

        assertThat(result).isNotDone();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "66, true", "77, false"})
    void the_word_of_a_witness_does_not_keep_an_empty_member_from_another_restore(long ofWitness, boolean looksAgain) {
        loss = new DataLostException(Action.HEAL, "known with another data dir", List.of(THIRD));
        run(SECOND, THIRD);

        tellMembers(THIRD, Members.answerOf(9, CLUSTER.members(), ofWitness));
        tellMembers(SECOND, Members.answerOf(9, NEVER_RUN, 77));

        assertThat(result.isDone()).isEqualTo(looksAgain);
        assertThat(result.getNow(Optional.empty())).isEmpty();
    }

    @Test
    void restored_files_are_not_given_up_for_another_history() {
        restoreId = 77;
        run(SECOND);

        tellMembers(SECOND, CLUSTER);

        assertThat(openRequests()).map(SentRequest::method).containsOnly(PeerRpcCodec.MEMBERS.method());
        assertThat(status).contains("the member at " + SECOND + " has other data", "drops all later writes");
    }

    @Test
    void the_log_of_another_member_is_left_alone() {
        logIdentity = new WalIdentity(9, 2);
        run(SECOND);

        tellMembers(SECOND, CLUSTER);

        assertThat(openRequests()).map(SentRequest::method).containsOnly(PeerRpcCodec.MEMBERS.method());
        assertThat(status).contains("belongs to member 2 of cluster 9");
    }
}
