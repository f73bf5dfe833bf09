package dev.binnacle.replication.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.statemachine.storage.AppliedState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberPublisherTest {
    private boolean canServe;
    private final List<ResponseCallback<Boolean>> attempts = new ArrayList<>();

    private MemberPublisher publisher(boolean isOverloaded) {
        return new MemberPublisher(
                callback -> {
                    attempts.add(callback);
                    if (isOverloaded) {
                        callback.fail(RequestFailure.TOO_MANY_REQUESTS);
                    }
                },
                () -> canServe);
    }

    /** Otherwise the refusals of an overloaded member would fill the stack. */
    @Test
    void an_attempt_that_is_refused_at_once_is_repeated_later() {
        MemberPublisher publisher = publisher(true);

        publisher.publish();
        assertThat(attempts).hasSize(1);
        publisher.publish();
        assertThat(attempts).hasSize(2);
        assertThat(publisher.ready().toCompletableFuture()).isNotDone();
    }

    @Test
    void one_attempt_at_a_time_is_made_until_one_succeeds() {
        MemberPublisher publisher = publisher(false);
        publisher.publish();
        publisher.publish();
        assertThat(attempts).hasSize(1);

        attempts.get(0).succeed(true);
        publisher.publish();
        assertThat(attempts).hasSize(1);
    }

    @Test
    void a_member_is_ready_only_when_it_can_serve() {
        MemberPublisher publisher = publisher(false);

        publisher.publish();
        attempts.get(0).succeed(true);

        publisher.published(new AppliedState(1, 1, MemberTable.EMPTY));
        assertThat(publisher.ready().toCompletableFuture()).isNotDone();

        canServe = true;
        publisher.published(new AppliedState(1, 1, MemberTable.EMPTY));
        assertThat(publisher.ready().toCompletableFuture()).isCompletedWithValue(true);
    }

    /** A new member otherwise waits for the timeout of a command that it gets only within its first snapshot. */
    @Test
    void a_snapshot_makes_a_pending_attempt_be_repeated() {
        MemberPublisher publisher = publisher(false);
        publisher.publish();

        publisher.snapshotInstalled(AppliedState.EMPTY);

        assertThat(attempts).hasSize(2);
    }
}
