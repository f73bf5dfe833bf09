package dev.binnacle.node.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.BareNode;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.Login;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.CommandCodec;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 1 leads. All changes come with root's first token. */
class AuthChangesTest {
    private static final Result ENDED = new Result.Refused(StoreError.AUTH_OLD_REVISION);

    private final BareNode node = new BareNode();
    private final AuthChanges changes = new AuthChanges(node.context);
    private Login login = new Login("", "");

    @BeforeEach
    void enable() {
        node.start();
        node.lead();
        node.apply(
                new AuthCommand.AddUser("root", new byte[0], false),
                new AuthCommand.GrantRole("root", "root"),
                new AuthCommand.Enable());
        login = new Login("root", node.view().authState().passwordId("root"));
    }

    private Outcome<StoreResponse> send(AuthCommand change) {
        byte[] command = CommandCodec.encode(node.view().authState().asRoot(change));
        return node.call(callback -> changes.replicate(login, command, callback));
    }

    private static AuthCommand newPassword(int length) {
        return new AuthCommand.ChangePassword("root", new byte[length]);
    }

    private void serve() {
        for (int round = 0; round < 4; round++) {
            node.serveReads();
            if (!node.inbox.proposals.isEmpty()) {
                node.commitProposals();
            }
        }
    }

    @Test
    void a_change_that_is_under_way_cannot_undo_a_new_password() {
        var unrelated = send(new AuthCommand.AddRole("other"));
        var first = send(newPassword(1));
        var second = send(newPassword(2));

        serve();

        assertThat(Stream.of(unrelated, first, second)
                        .map(outcome -> outcome.value().result()))
                .containsExactly(new Result.Done(), new Result.Done(), ENDED);
    }

    @Test
    void a_change_that_has_timed_out_is_settled_before_the_next_is_judged() {
        send(newPassword(1));
        node.serveReads();
        node.clock.advanceMs(BareNode.REQUEST_TIMEOUT_MS + 500);
        var second = send(newPassword(2));

        serve();

        assertThat(second.value().result()).isEqualTo(ENDED);
    }

    @Test
    void an_equal_change_without_a_caller_does_not_answer_the_proposed_one() {
        var change = send(new AuthCommand.AddRole("other"));
        node.serveReads();

        node.apply(new AuthCommand.AddRole("other"));
        serve();

        assertThat(change.value().result()).isEqualTo(new Result.Done());
    }

    @Test
    void a_new_user_without_a_name_is_refused() {
        var change = send(new AuthCommand.AddUser("", new byte[0], false));

        serve();

        assertThat(change.value().result()).isEqualTo(new Result.Refused(StoreError.USER_EMPTY));
    }

    @Test
    void a_leader_that_was_replaced_meanwhile_proposes_nothing() {
        var change = send(newPassword(1));

        node.follow(2);
        node.lead();
        node.serveReads();

        assertThat(node.takeCommands()).isEmpty();
        assertThat(change.failure()).isEqualTo(RequestFailure.LEADER_CHANGED);
    }

    @Test
    void a_follower_passes_on_the_answer_of_its_leader() {
        node.follow(2);
        var change = send(newPassword(1));

        node.transport.takeRequest().answer(AuthChanges.CHANGE, new StoreResponse(1, ENDED));
        node.serveReads();

        assertThat(change.value().result()).isEqualTo(ENDED);
    }

    @Test
    void a_thousand_changes_wait_behind_the_one_that_is_judged_and_the_next_is_refused() {
        var accepted = Stream.generate(() -> send(newPassword(1))).limit(1_001).toList();

        var refused = send(newPassword(1));

        assertThat(accepted).allMatch(Outcome::isPending);
        assertThat(refused.failure()).isEqualTo(RequestFailure.TOO_MANY_REQUESTS);
    }

    @Test
    void a_change_that_waits_too_long_for_its_turn_times_out_and_is_never_proposed() {
        send(new AuthCommand.AddRole("first"));
        var waiting = send(new AuthCommand.AddRole("second"));

        node.clock.advanceMs(BareNode.REQUEST_TIMEOUT_MS + 500);
        serve();

        assertThat(waiting.failure()).isEqualTo(RequestFailure.TIMEOUT);
        assertThat(node.view().authState().role("second")).isNull();
    }

    @Test
    void a_change_is_proposed_only_for_the_term_in_which_it_was_judged() {
        send(newPassword(1));

        node.serveReads();

        assertThat(node.inbox.proposalTerms)
                .containsExactly(node.context.state().leadership().term());
    }

    @Test
    void a_proposed_change_is_lost_with_the_first_entry_of_a_later_term() {
        var change = send(newPassword(1));
        node.serveReads();
        node.applyEmptyEntries(1);
        node.follow(2);
        assertThat(change.isPending()).isTrue();

        node.applyEmptyEntries(1);

        assertThat(change.failure()).isEqualTo(RequestFailure.TIMEOUT_LEADER_LOST);
    }

    @Test
    void an_equal_change_from_a_later_term_does_not_answer_the_proposed_one() {
        AuthCommand addRole = new AuthCommand.AddRole("other");
        var change = send(addRole);
        node.serveReads();
        node.follow(2);

        node.apply(node.view().authState().asRoot(addRole));

        assertThat(change.failure()).isEqualTo(RequestFailure.TIMEOUT_LEADER_LOST);
    }

    @Test
    void a_change_that_cannot_be_judged_fails_and_leaves_its_turn_to_the_next() {
        var first = send(new AuthCommand.AddRole("first"));
        var second = send(new AuthCommand.AddRole("second"));

        node.failReads(RequestFailure.TIMEOUT);
        serve();

        assertThat(first.failure()).isEqualTo(RequestFailure.TIMEOUT);
        assertThat(second.value().result()).isEqualTo(new Result.Done());
        assertThat(node.view().authState().role("first")).isNull();
    }

    @Test
    void a_follower_that_cannot_confirm_a_change_tells_that_it_may_have_taken_effect() {
        node.follow(2);
        var change = send(newPassword(1));

        node.transport.takeRequest().answer(AuthChanges.CHANGE, new StoreResponse(1, new Result.Done()));
        node.failReads(RequestFailure.LEADER_CHANGED);

        assertThat(change.failure()).isEqualTo(RequestFailure.TIMEOUT_WAIT_APPLIED);
    }
}
