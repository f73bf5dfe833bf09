package dev.binnacle.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.config.EtcdVersion;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.membership.MemberList;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the version of a cluster is decided, and that no member is ready before that. */
class ClusterVersionTest {
    private static final Command PUBLISH =
            new Command.ChangeMembers(new MemberCommand.PublishMember(1, "m1", List.of("http://127.0.0.1:2379")));
    private static final Command SET_VERSION = new Command.SetClusterVersion(EtcdVersion.CLUSTER);

    private final BareNode node = new BareNode();
    private final StoreService service = node.newService();
    private final MemberList list = new MemberList(node.replica, service::isReady, members -> {}, () -> {});

    @BeforeEach
    void start() {
        node.start();
    }

    @Test
    void a_member_is_ready_when_it_is_published_and_the_version_is_decided() {
        node.addMembers(Members.voters(1, 2, 3));
        assertThat(node.inbox.proposals)
                .map(payload -> CommandCodec.decode(payload, ProposalHeader.SIZE_BYTES))
                .contains(PUBLISH);
        node.commitProposals();
        assertThat(list.ready().toCompletableFuture()).isNotDone();

        node.apply(SET_VERSION);

        assertThat(list.ready().toCompletableFuture()).isCompletedWithValue(true);
    }

    @Test
    void a_new_leader_proposes_the_version_at_once_and_repeats_that_until_it_is_set() {
        node.addMembers(Members.voters(1, 2, 3));
        node.commitProposals();
        node.lead();

        node.applyEmptyEntries(1);
        node.applyEmptyEntries(1);
        assertThat(node.takeCommands()).containsExactly(SET_VERSION);
        node.clock.advanceMs(500);
        assertThat(node.takeCommands()).containsExactly(SET_VERSION, SET_VERSION);

        node.apply(SET_VERSION);
        node.clock.advanceMs(1_000);
        assertThat(node.takeCommands()).isEmpty();
    }

    @Test
    void only_a_leader_that_knows_its_members_proposes_the_version() {
        node.lead();
        node.clock.advanceMs(250);
        node.follow(2);
        node.addMembers(Members.voters(1, 2, 3));
        node.clock.advanceMs(250);

        assertThat(node.takeCommands()).doesNotContain(SET_VERSION);
    }

    @ParameterizedTest
    @CsvSource({"3.5.0, true", "3.7.0, false", "3.8.0, false"})
    void the_version_of_a_cluster_is_raised_but_never_lowered(String version, boolean isRaised) {
        node.addMembers(Members.voters(1));
        node.apply(new Command.SetClusterVersion(version));
        node.lead();

        node.applyEmptyEntries(1);

        assertThat(node.takeCommands().contains(SET_VERSION)).isEqualTo(isRaised);
    }
}
