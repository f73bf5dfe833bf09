package dev.binnacle.replication.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.healing.Callers;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.peer.WaitingMemberHandler;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.Rescue;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.transport.Responder;
import dev.binnacle.wal.format.WalIdentity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The member has the URL of m1, and its data lists m2 and m3. */
class RescueObservationsTest {
    private static final LogPosition POSITION = new LogPosition(9, 0, Lineage.UNKNOWN, 0);
    private final Replies answers = new Replies();

    private record Flag(String survivorName, Instant decidedAt) implements InitialData {
        @Override
        public String source() {
            return "member:" + survivorName + "@" + decidedAt;
        }

        @Override
        public Optional<Rescue> rescue() {
            return Optional.of(new Rescue(survivorName, decidedAt.toEpochMilli()));
        }
    }

    private Verdict decide(Settings settings, long second) throws StartException {
        var urls = List.of(Members.peerUrl(2), Members.peerUrl(3));
        var record = DataDirRecord.create(new SplittableRandom(1), 0, Origin.EMPTY, urls);
        var own = new LocalFacts(
                settings.auto().config(),
                Findings.of(record, new WalIdentity(9, 1)),
                new PeerAddresses(Optional::of),
                new Flag("m1", Instant.ofEpochSecond(second)),
                new ManualClock());
        return answers.decide(Situation.rescued(own, POSITION, null));
    }

    private void run(List<ClusterMember> members, long... ids) {
        for (long id : ids) {
            answers.replies.put(
                    Members.peerUrl(id), new ClusterMembers(9, members, 0, new Sender(id, 0, Map.of(), null)));
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 0, 1, WAIT", "3, 0, 2, SERVE", "3, 2, 2, SERVE", "4, 0, 2, WAIT", "5, 0, 3, SERVE"})
    void the_survivor_follows_if_as_many_others_run_as_make_a_majority_of_the_voters(
            int voterCount, int learnerCount, int runningCount, Action action) throws StartException {
        List<ClusterMember> members = LongStream.rangeClosed(1, voterCount + learnerCount)
                .mapToObj(id -> id <= voterCount ? Members.voter(id) : Members.learner(id))
                .toList();
        run(members, LongStream.range(2, 2 + runningCount).toArray());

        Verdict verdict = decide(new Settings().initialCluster(1, 2, 3), 0);

        assertThat(verdict.action()).isEqualTo(action);
    }

    @Test
    void a_majority_that_the_list_leaves_out_takes_part_and_a_minority_does_not() throws StartException {
        run(Members.voters(1, 2, 3), 2);
        assertThat(decide(new Settings(), 0).action()).isEqualTo(Action.SET_ASIDE);

        run(Members.voters(1, 2, 3), 3);
        assertThat(decide(new Settings(), 0).action()).isEqualTo(Action.SERVE);
    }

    @Test
    void a_copy_at_other_urls_ignores_its_original() throws StartException {
        run(Members.voters(2, 3, 4), 2, 3, 4);

        assertThat(decide(new Settings(), 0).action()).isEqualTo(Action.SET_ASIDE);
    }

    @Test
    void a_copy_ignores_the_original_that_answers_at_its_advertised_urls() throws StartException {
        run(Members.voters(1, 2, 3), 1, 2, 3);

        assertThat(decide(new Settings(), 0).action()).isEqualTo(Action.SET_ASIDE);
    }

    @Test
    void members_with_different_orders_show_both() throws StartException {
        Sender other = new Sender(2, 5, Map.of(), POSITION, "--initial-restore=member:m1@1970-01-01T00:00:07Z");
        var codec = PeerRpcCodec.MEMBERS.reply();
        answers.replies.put(
                Members.peerUrl(2), codec.decoder().apply(codec.encoder().apply(ClusterMembers.ofEmptyMember(other))));

        Verdict verdict = decide(new Settings().initialCluster(1, 2), 0);

        assertThat(verdict.explanation())
                .contains("This member has --initial-restore=member:m1@1970-01-01T00:00:00Z")
                .contains("that one has --initial-restore=member:m1@1970-01-01T00:00:07Z");
    }

    @Test
    void a_waiting_member_tells_its_peers_its_flags() throws StartException {
        List<byte[]> replies = new ArrayList<>();
        Responder responder = new Responder() {
            @Override
            public void succeed(byte[] body) {
                replies.add(body);
            }

            @Override
            public void refuse(String reason) {}
        };

        ClusterMembers answer = decide(new Settings(), 0).answerToPeers();
        new WaitingMemberHandler(() -> answer, new Callers())
                .onRequest(0, PeerRpcCodec.MEMBERS.method(), new byte[] {2}, responder);

        ClusterMembers reply = PeerRpcCodec.MEMBERS.reply().decoder().apply(replies.getFirst());
        assertThat(reply.sender().flags()).contains("member:m1@");
    }
}
