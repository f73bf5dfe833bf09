package dev.binnacle.replication.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberListTest {
    private static final MemberCommand PUBLISH =
            new MemberCommand.PublishMember(1, "m1", List.of("http://127.0.0.1:2379"));

    private final BareReplica node = new BareReplica();
    private final List<List<ClusterMember>> changes = new ArrayList<>();
    private final AtomicInteger removalCount = new AtomicInteger();
    private final MemberList list =
            new MemberList(node.context, () -> true, changes::add, removalCount::incrementAndGet);

    @BeforeEach
    void start() {

        node.start();
    }

    @Test
    void a_member_that_is_not_published_is_not_ready() {
        node.applyCommands(1);

        assertThat(list.ready().toCompletableFuture()).isNotDone();
    }

    @Test
    void a_member_publishes_itself_again_after_a_failure_and_under_a_new_leader() {
        node.inbox.proposals.clear();
        node.pendingProposals().failAll(RequestFailure.TIMEOUT);
        node.clock.advanceMs(1_000);
        assertThat(node.inbox.takeCommands(MemberCodec::decode)).containsExactly(PUBLISH);

        node.follow(2);
        node.applyEmptyEntries(1);
        node.clock.advanceMs(250);
        assertThat(node.inbox.takeCommands(MemberCodec::decode)).containsExactly(PUBLISH);

        node.applyEmptyEntries(1);
        node.clock.advanceMs(250);
        assertThat(node.inbox.takeCommands(MemberCodec::decode)).isEmpty();
    }

    @Test
    void a_member_that_stops_does_not_publish_itself_again() {
        node.inbox.proposals.clear();

        node.pendingProposals().failAll(RequestFailure.STOPPED);
        node.clock.advanceMs(1_000);

        assertThat(node.inbox.takeCommands(MemberCodec::decode)).isEmpty();
    }

    @Test
    void the_connections_and_the_listener_follow_each_change_of_the_members() {
        node.applyCommands(1);
        node.addMembers(Members.voters(1, 2, 3));
        node.applyCommands(1);
        node.changeMembers(new MemberCommand.UpdateMember(2, Members.voter(2).peerUrls()));
        node.changeMembers(new MemberCommand.RemoveMember(3));

        assertThat(changes).containsExactly(Members.voters(1, 2, 3), Members.voters(1, 2));
        assertThat(node.transport.addresses).isEqualTo(Map.of(2L, List.of(Members.peerUrl(2))));
    }

    @Test
    void a_removed_member_stops_after_one_second() {
        node.addMembers(Members.voters(1, 2, 3));

        node.changeMembers(new MemberCommand.RemoveMember(1));

        node.clock.advanceMs(999);
        assertThat(removalCount).hasValue(0);
        node.clock.advanceMs(1);
        assertThat(removalCount).hasValue(1);
    }

    @Test
    void a_removed_leader_stops_only_when_another_member_leads() {
        node.addMembers(Members.voters(1, 2, 3));
        node.lead();
        node.changeMembers(new MemberCommand.RemoveMember(1));
        node.clock.advanceMs(2_000);
        assertThat(removalCount).hasValue(0);

        node.follow(2);
        node.clock.advanceMs(250);

        assertThat(removalCount).hasValue(1);
    }

    /** The last voter may need its vote to learn that the removal is committed. */
    @Test
    void a_removed_member_runs_on_if_one_voter_is_left() {
        node.addMembers(List.of(Members.voter(1), Members.voter(2), Members.learner(3), Members.learner(4)));

        node.changeMembers(new MemberCommand.RemoveMember(1));
        node.clock.advanceMs(5_000);

        assertThat(removalCount).hasValue(0);
    }

    @Test
    void a_member_that_replays_the_time_before_it_was_added_does_not_stop() {
        node.addMembers(Members.voters(2, 3));
        node.addMembers(Members.voters(1));
        node.addMembers(Members.voters(4));
        node.clock.advanceMs(5_000);

        assertThat(removalCount).hasValue(0);
    }
}
