package dev.binnacle.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberPublisherTest {
    private final View view =
            KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT).view();
    private final List<ResponseCallback<StoreResponse>> attempts = new ArrayList<>();

    private MemberPublisher publisher(boolean isOverloaded) {
        return new MemberPublisher(
                new Command.PublishMember(1, "n1", List.of()),
                (command, callback) -> {
                    attempts.add(callback);
                    if (isOverloaded) {
                        callback.fail(RequestFailure.TOO_MANY_REQUESTS);
                    }
                },
                () -> false);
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

        attempts.get(0).succeed(new StoreResponse(1, new Result.Done()));
        publisher.publish();
        assertThat(attempts).hasSize(1);
    }

    @Test
    void a_member_is_ready_only_when_the_cluster_version_is_decided() {
        MemberPublisher publisher = publisher(false);
        KeySpace keySpace = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT);
        publisher.publish();
        attempts.get(0).succeed(new StoreResponse(1, new Result.Done()));

        publisher.published(keySpace.view(), 1);
        assertThat(publisher.ready().toCompletableFuture()).isNotDone();

        keySpace.apply(1, 1, new Command.SetClusterVersion("3.7.0"));
        publisher.published(keySpace.view(), 1);
        assertThat(publisher.ready().toCompletableFuture()).isCompletedWithValue(true);
    }

    /** A new member otherwise waits for the timeout of a command that it gets only within its first snapshot. */
    @Test
    void a_snapshot_makes_a_pending_attempt_be_repeated() {
        MemberPublisher publisher = publisher(false);
        publisher.publish();

        publisher.snapshotInstalled(view);

        assertThat(attempts).hasSize(2);
    }
}
