package dev.binnacle.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.config.EtcdVersion;
import dev.binnacle.node.BareNode;
import dev.binnacle.node.fake.InboxContents;
import dev.binnacle.node.fake.Members;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.request.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberListTest {
    private static final Command PUBLISH = new Command.PublishMember(1, "m1", List.of("http://127.0.0.1:2379"));
    private static final Command SET_VERSION = new Command.SetClusterVersion(EtcdVersion.CLUSTER);

    private final BareNode node = new BareNode();
    private final List<List<ClusterMember>> changes = new ArrayList<>();
    private final AtomicInteger removalCount = new AtomicInteger();
    private final MemberList list = new MemberList(node.context, changes::add, removalCount::incrementAndGet);

    @BeforeEach
    void start() {
        ClusterVersionProposer.register(node.context);
        node.start();
    }

    @Test
    void a_member_is_ready_when_it_is_published_and_the_version_is_decided() {
        node.addMembers(Members.voters(1, 2, 3));
        assertThat(node.inbox.proposals).map(InboxContents::commandOf).contains(PUBLISH);
        node.commitProposals();
        assertThat(list.ready().toCompletableFuture()).isNotDone();

        node.apply(SET_VERSION);

        assertThat(list.ready().toCompletableFuture()).isCompletedWithValue(true);
    }

    @Test
    void a_member_that_is_not_published_is_not_ready() {
        node.apply(SET_VERSION);

        assertThat(list.ready().toCompletableFuture()).isNotDone();
    }

    @Test
    void a_member_publishes_itself_again_after_a_failure_and_under_a_new_leader() {
        node.inbox.proposals.clear();
        node.pendingProposals().failAll(RequestFailure.TIMEOUT);
        node.clock.advanceMs(1_000);
        assertThat(node.inbox.takeCommands()).containsExactly(PUBLISH);

        node.follow(2);
        node.applyEmptyEntries(1);
        node.clock.advanceMs(250);
        assertThat(node.inbox.takeCommands()).containsExactly(PUBLISH);

        node.applyEmptyEntries(1);
        node.clock.advanceMs(250);
        assertThat(node.inbox.takeCommands()).isEmpty();
    }

    @Test
    void a_member_that_stops_does_not_publish_itself_again() {
        node.inbox.proposals.clear();

        node.pendingProposals().failAll(RequestFailure.STOPPED);
        node.clock.advanceMs(1_000);

        assertThat(node.inbox.takeCommands()).isEmpty();
    }

    @Test
    void a_new_leader_proposes_the_version_at_once_and_repeats_that_until_it_is_set() {
        node.addMembers(Members.voters(1, 2, 3));
        node.commitProposals();
        node.lead();

        node.applyEmptyEntries(1);
        node.applyEmptyEntries(1);
        assertThat(node.inbox.takeCommands()).containsExactly(SET_VERSION);
        node.clock.advanceMs(500);
        assertThat(node.inbox.takeCommands()).containsExactly(SET_VERSION, SET_VERSION);

        node.apply(SET_VERSION);
        node.clock.advanceMs(1_000);
        assertThat(node.inbox.takeCommands()).isEmpty();
    }

    @Test
    void only_a_leader_that_knows_its_members_proposes_the_version() {
        node.lead();
        node.clock.advanceMs(250);
        node.follow(2);
        node.addMembers(Members.voters(1, 2, 3));
        node.clock.advanceMs(250);

        assertThat(node.inbox.takeCommands()).doesNotContain(SET_VERSION);
    }

    @ParameterizedTest
    @CsvSource({"3.5.0, true", "3.7.0, false", "3.8.0, false"})
    void the_version_of_a_cluster_is_raised_but_never_lowered(String version, boolean isRaised) {
        node.addMembers(Members.voters(1));
        node.apply(new Command.SetClusterVersion(version));
        node.lead();

        node.applyEmptyEntries(1);

        assertThat(node.inbox.takeCommands().contains(SET_VERSION)).isEqualTo(isRaised);
    }

    @Test
    void the_connections_and_the_listener_follow_each_change_of_the_members() {
        node.put(1);
        node.addMembers(Members.voters(1, 2, 3));
        node.put(1);
        node.apply(new Command.UpdateMember(2, Members.voter(2).peerUrls()));
        node.apply(new Command.RemoveMember(3));

        assertThat(changes).containsExactly(Members.voters(1, 2, 3), Members.voters(1, 2));
        assertThat(node.transport.addresses).isEqualTo(Map.of(2L, List.of(Members.peerUrl(2))));
    }

    @Test
    void a_removed_member_stops_after_one_second() {
        node.addMembers(Members.voters(1, 2, 3));

        node.apply(new Command.RemoveMember(1));

        node.clock.advanceMs(999);
        assertThat(removalCount).hasValue(0);
        node.clock.advanceMs(1);
        assertThat(removalCount).hasValue(1);
    }

    @Test
    void a_removed_leader_stops_only_when_another_member_leads() {
        node.addMembers(Members.voters(1, 2, 3));
        node.lead();
        node.apply(new Command.RemoveMember(1));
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

        node.apply(new Command.RemoveMember(1));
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
