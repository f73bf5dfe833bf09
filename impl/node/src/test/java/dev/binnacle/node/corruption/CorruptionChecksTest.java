package dev.binnacle.node.corruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.node.BareNode;
import dev.binnacle.node.compaction.RevisionCompactor;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CorruptionChecksTest {
    private static final String PERIODIC = "corrupt-check-time=1s";
    private static final String[] AFTER_COMPACTIONS = {
        "feature-gates=CompactHashCheck=true", "compact-hash-check-time=1s"
    };

    @RegisterExtension
    final LogLines log = new LogLines(CorruptionChecks.class);

    private BareNode node;
    private CorruptionChecks checks;

    @BeforeEach
    void startWithoutPeriodicChecks() {
        start();
    }

    /** Leads three members, at revision 6. */
    private void start(String... flags) {
        node = new BareNode(flags);
        checks = new CorruptionChecks(node.context);
        var _ = new RevisionCompactor(node.context);
        node.start();
        node.addMembers(Members.voters(1, 2, 3));
        node.lead();
        node.put(5);
    }

    private MemberHash own() {
        return MemberHash.of(node.view(), 0);
    }

    private MemberHash ofCompaction(int age) {
        return MemberHash.of(
                node.view().compactionHashes().get(age), node.view().revision());
    }

    private static MemberHash changed(MemberHash hash) {
        return new MemberHash(hash.hash() + 1, hash.compactRevision(), hash.hashRevision(), hash.currentRevision());
    }

    /** Members 2 and 3 were asked for {@code revision}. Null stands for no answer. */
    private void answer(long revision, @Nullable MemberHash second, @Nullable MemberHash third) {
        List<SentRequest> requests = new ArrayList<>(node.transport.takeRequests());
        answer(requests.get(0), second);
        requests.addAll(node.transport.takeRequests());
        assertThat(requests).map(SentRequest::receiver).containsExactly(2L, 3L);
        assertThat(requests)
                .map(request -> request.as(CorruptionChecks.HASH_KV))
                .containsOnly(revision);
        answer(requests.get(1), third);
        node.clock.settle();
    }

    private static void answer(SentRequest request, @Nullable MemberHash hash) {
        if (hash == null) {
            request.lose();
        } else {
            request.answer(CorruptionChecks.HASH_KV, hash);
        }
    }

    private static Command alarmOf(long memberId) {
        return new Command.AlarmChange(true, new Alarm(memberId, Alarm.Kind.CORRUPT));
    }

    private List<SentRequest> requestsWithin(long durationMs) {
        node.clock.advanceMs(durationMs);
        return node.transport.takeRequests();
    }

    @Test
    void a_member_tells_its_hash_of_a_revision_that_it_has() {
        View.HashKv hash = node.view().hashKv(4);

        assertThat(node.receive(CorruptionChecks.HASH_KV, 4L).value()).isEqualTo(new MemberHash(hash.hash(), -1, 4, 6));
        assertThat(node.receive(CorruptionChecks.HASH_KV, 7L).failure()).isEqualTo(RequestFailure.TIMEOUT);
    }

    @Test
    void sixteen_requests_for_a_hash_wait_at_most() {
        for (int round = 0; round < 2; round++) {
            node.environment.thread("corruption-check").stall();
            for (int i = 0; i < 16; i++) {
                assertThat(node.receive(CorruptionChecks.HASH_KV, 4L).isPending())
                        .isTrue();
            }
            assertThat(node.receive(CorruptionChecks.HASH_KV, 4L).failure())
                    .isEqualTo(RequestFailure.TOO_MANY_REQUESTS);
            node.environment.thread("corruption-check").resume();
            node.clock.settle();
        }
    }

    @Test
    void compactions_of_a_large_store_compute_a_hash_only_for_the_check() {
        assertThat(CorruptionChecks.hashedSizeBytesMax(new MemberConfig.CorruptionCheckSettings(true, 1, 0)))
                .isEqualTo(StoreConfig.SMALL_STORE_BYTES);
        assertThat(CorruptionChecks.hashedSizeBytesMax(new MemberConfig.CorruptionCheckSettings(false, 0, 1)))
                .isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void the_check_at_the_start_leaves_out_members_that_do_not_answer() {
        CompletableFuture<Void> check = checks.checkAtStart();
        assertThat(check).isNotDone();

        answer(6, own(), null);

        assertThat(check).isCompleted();
        assertThat(log.take()).last().asString().endsWith("no corruption number-of-peers-checked=1");
    }

    @Test
    void a_member_whose_data_differs_does_not_start() {
        node.database.statedSize = new Size(0, 128L << 20);
        CompletableFuture<Void> check = checks.checkAtStart();

        answer(6, own(), changed(own()));

        assertThatThrownBy(() -> check.getNow(null))
                .hasCauseInstanceOf(DataDiffersException.class)
                .hasMessageContaining("at revision 6 the data of member 3 differs");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_large_store_starts_at_once_and_raises_its_alarm_if_it_differs(boolean differs) {
        node.database.statedSize = new Size(0, (128L << 20) + 1);

        assertThat(checks.checkAtStart()).isCompleted();
        answer(6, own(), differs ? changed(own()) : own());

        assertThat(node.takeCommands()).isEqualTo(differs ? List.of(alarmOf(1)) : List.of());
    }

    @Test
    void nothing_is_compared_without_the_flags_or_by_a_follower() {
        assertThat(requestsWithin(3_600_000)).isEmpty();

        start(PERIODIC);
        node.follow(2);

        assertThat(requestsWithin(5_000)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_periodic_check_raises_the_alarm_of_a_member_that_differs(boolean differs) {
        start(PERIODIC);
        node.clock.advanceMs(1_000);

        answer(6, own(), differs ? changed(own()) : own());
        node.serveReads();

        assertThat(node.takeCommands()).isEqualTo(differs ? List.of(alarmOf(3)) : List.of());
        assertThat(log.take()).last().isEqualTo("INFO finished peer corruption check number-of-peers-checked=2");
    }

    @Test
    void the_next_comparison_begins_only_when_the_last_one_has_ended() {
        start(PERIODIC);
        node.clock.advanceMs(3_000);
        answer(6, own(), own());
        assertThat(requestsWithin(3_000)).isEmpty();

        node.serveReads();

        assertThat(requestsWithin(1_000)).hasSize(1);
        assertThat(log.take()).noneMatch(line -> line.startsWith("WARN"));
    }

    @Test
    void a_leader_that_cannot_confirm_its_state_accuses_nobody() {
        start(PERIODIC);
        node.clock.advanceMs(1_000);

        answer(6, own(), changed(own()));
        node.failReads(RequestFailure.LEADER_CHANGED);

        assertThat(node.takeCommands()).isEmpty();
        assertThat(requestsWithin(1_000)).hasSize(1);
    }

    @Test
    void the_next_member_hashes_only_when_the_one_before_has_finished() {
        start(PERIODIC);
        List<SentRequest> first = requestsWithin(3_000);
        assertThat(first).map(SentRequest::receiver).containsExactly(2L);

        answer(first.get(0), own());

        assertThat(requestsWithin(0)).map(SentRequest::receiver).containsExactly(3L);
    }

    private void compact(long revision) {
        node.apply(new Command.Compact(revision));
        node.clock.settle();
    }

    @Test
    void each_compaction_is_compared_once() {
        start(AFTER_COMPACTIONS);
        assertThat(requestsWithin(1_000)).isEmpty();
        compact(3);
        node.clock.advanceMs(1_000);

        answer(3, ofCompaction(0), ofCompaction(0));

        assertThat(requestsWithin(5_000)).isEmpty();
        assertThat(node.takeCommands()).isEmpty();
        assertThat(log.take())
                .containsExactly("INFO finished compaction hash check revision=3 number-of-peers-checked=2");
    }

    @Test
    void the_minority_of_a_compaction_gets_the_alarm() {
        start(AFTER_COMPACTIONS);
        compact(3);
        node.clock.advanceMs(1_000);

        answer(3, changed(ofCompaction(0)), ofCompaction(0));

        assertThat(node.takeCommands()).containsExactly(alarmOf(2));
    }

    @Test
    void a_difference_decides_a_compaction_also_if_a_member_does_not_answer() {
        start(AFTER_COMPACTIONS);
        compact(3);
        node.clock.advanceMs(1_000);

        answer(3, changed(ofCompaction(0)), null);

        assertThat(node.takeCommands()).containsExactly(alarmOf(0));
        assertThat(requestsWithin(5_000)).isEmpty();
    }

    @Test
    void older_compactions_are_compared_while_a_member_lacks_the_newest() {
        start(AFTER_COMPACTIONS);
        compact(2);
        compact(3);
        compact(5);
        node.clock.advanceMs(1_000);

        answer(5, ofCompaction(0), ofCompaction(1));
        answer(3, ofCompaction(1), ofCompaction(1));
        assertThat(node.transport.takeRequests()).isEmpty();

        node.clock.advanceMs(1_000);
        answer(5, ofCompaction(0), null);
        assertThat(node.transport.takeRequests()).isEmpty();
        assertThat(log.take()).hasSize(1);
    }

    @Test
    void a_single_member_has_no_compaction_to_compare() {
        start(AFTER_COMPACTIONS);
        node.apply(
                new Command.ChangeMembers(new MemberCommand.RemoveMember(2)),
                new Command.ChangeMembers(new MemberCommand.RemoveMember(3)));
        compact(3);

        node.clock.advanceMs(1_000);

        assertThat(log.take()).isEmpty();
    }
}
