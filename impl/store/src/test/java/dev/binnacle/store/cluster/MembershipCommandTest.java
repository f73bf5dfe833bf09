package dev.binnacle.store.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each command on members follows the rules of the table, and is in the backend when it returns. */
class MembershipCommandTest {
    private static final ClusterMember FIRST = member(5, "five", false);
    private static final ClusterMember LEARNER = member(-1, "last", true);

    private final MemoryBackend backend = new MemoryBackend();
    private final KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);

    @BeforeEach
    void bootstrap() {
        store.bootstrap(List.of(LEARNER, FIRST));
    }

    private static ClusterMember member(long memberId, String peerUrl, boolean isLearner) {
        return new ClusterMember(memberId, "", List.of(peerUrl), List.of(), isLearner);
    }

    private Result apply(Command command) {
        return store.apply(store.appliedIndex() + 1, 1, command).response().result();
    }

    private View restarted() {
        return KeySpace.open(backend, StoreConfig.DEFAULT).view();
    }

    private void assertMembersAfter(MemberCommand command, ClusterMember... expected) {
        apply(new Command.ChangeMembers(command));
        assertThat(store.view().members()).containsExactly(expected);
        assertThat(ClusterMembership.tableIn(backend).members()).containsExactly(expected);
    }

    private void assertRefused(MemberCommand command, RequestFailure refusal) {
        MemberTable before = ClusterMembership.tableIn(backend);

        apply(new Command.ChangeMembers(command));

        assertThat(before.refusalOf(command)).contains(refusal);
        assertThat(before.after(command)).isEqualTo(before);
        assertThat(ClusterMembership.tableIn(backend)).isEqualTo(before);
        assertThat(store.view().members()).isEqualTo(before.members());
    }

    @Test
    void the_first_members_survive_a_crash_before_any_entry() {
        backend.flush();
        backend.crash(0);

        assertThat(restarted().members()).containsExactly(FIRST, LEARNER);
    }

    @Test
    void members_are_in_the_unsigned_order_of_their_ids() {
        ClusterMember added = member(7, "seven", false);

        assertMembersAfter(new MemberCommand.AddMember(added), FIRST, added, LEARNER);
    }

    @Test
    void the_limit_of_learners_is_left_to_the_leader() {
        ClusterMember added = member(7, "seven", true);

        assertMembersAfter(new MemberCommand.AddMember(added), FIRST, added, LEARNER);
        assertMembersAfter(new MemberCommand.PromoteMember(-1), FIRST, added, LEARNER.promoted());
    }

    @Test
    void a_removed_member_is_remembered() {
        assertMembersAfter(new MemberCommand.RemoveMember(-1), FIRST);

        assertThat(List.of(store.view(), restarted()))
                .allMatch(view -> view.isRemovedMember(-1) && !view.isRemovedMember(5));
        assertRefused(new MemberCommand.AddMember(LEARNER), RequestFailure.MEMBER_NOT_FOUND);
    }

    @Test
    void a_change_of_one_member_keeps_its_earlier_ones() {
        ClusterMember published = FIRST.published("one", List.of("client"));
        List<String> urls = List.of("five", "more");

        assertMembersAfter(new MemberCommand.PublishMember(5, "one", List.of("client")), published, LEARNER);
        assertMembersAfter(new MemberCommand.ReplaceDataDir(5, 0), published.withNewDataDir(), LEARNER);
        assertMembersAfter(
                new MemberCommand.UpdateMember(5, urls),
                published.withNewDataDir().withPeerUrls(urls),
                LEARNER);
    }

    @Test
    void ids_and_peer_urls_are_unique() {
        assertRefused(new MemberCommand.AddMember(member(5, "other", false)), RequestFailure.MEMBER_ID_EXISTS);
        assertRefused(new MemberCommand.AddMember(member(7, "last", false)), RequestFailure.PEER_URL_EXISTS);
        assertRefused(new MemberCommand.UpdateMember(5, List.of("five", "last")), RequestFailure.PEER_URL_EXISTS);
    }

    @Test
    void a_change_needs_its_member_and_a_promotion_a_learner() {
        assertRefused(new MemberCommand.RemoveMember(7), RequestFailure.MEMBER_NOT_FOUND);
        assertRefused(new MemberCommand.PromoteMember(7), RequestFailure.MEMBER_NOT_FOUND);
        assertRefused(new MemberCommand.UpdateMember(7, List.of()), RequestFailure.MEMBER_NOT_FOUND);
        assertRefused(new MemberCommand.PublishMember(7, "", List.of()), RequestFailure.MEMBER_NOT_FOUND);
        assertRefused(new MemberCommand.ReplaceDataDir(7, 0), RequestFailure.MEMBER_NOT_FOUND);
        assertRefused(new MemberCommand.PromoteMember(5), RequestFailure.MEMBER_NOT_LEARNER);
    }

    @Test
    void the_cluster_version_and_the_target_of_a_downgrade_are_set_independently() {
        assertThat(apply(new Command.SetDowngradeTarget("3.6.0"))).isEqualTo(new Result.Done());
        assertThat(apply(new Command.SetClusterVersion("3.7.0"))).isEqualTo(new Result.Done());

        assertThat(List.of(store.view(), restarted()))
                .extracting(View::clusterVersion, View::downgradeTarget)
                .containsOnly(tuple("3.7.0", "3.6.0"));
    }
}
