package dev.binnacle.etcd.token;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.store.Permission;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.mvcc.StoreConfig;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** New watches on a stream that has outlived its token. Ann may read the keys that begin with "a". */
class StreamLoginTest {
    private static final Duration TOKEN_LIFE = Duration.ofMinutes(5);
    private static final String ENDED = "UNAVAILABLE: etcdserver: permission denied since";

    private final SteppedServer server = new SteppedServer(
            ServerConfig.ServerLimits.DEFAULT, StoreConfig.DEFAULT, new SimpleTokenProvider(TOKEN_LIFE, this::nowNs));
    private long nowNs;

    private long nowNs() {
        return nowNs;
    }

    private SteppedCall<WatchRequest, WatchResponse> streamWithWatch() {
        var stream = server.open(WatchGrpc.getWatchMethod());
        assertThat(watch(stream, "a/first")).isEqualTo("created");
        return stream;
    }

    /** Returns "created", the reason of the refusal, or the status of the stream. */
    private static String watch(SteppedCall<WatchRequest, WatchResponse> stream, String key) {
        stream.send(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build());
        if (!stream.outcome().equals("open")) {
            return stream.outcome();
        }
        WatchResponse answer = stream.responses().getLast();
        return answer.getCanceled() ? answer.getCancelReason() : "created";
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_stream_keeps_its_user_when_the_token_expires_or_the_same_password_is_set(boolean expires) {
        server.logInWith(Permission.Kind.READ, "a", "b");
        var stream = streamWithWatch();

        if (expires) {
            nowNs += TOKEN_LIFE.toNanos();
        } else {
            server.apply(new AuthCommand.ChangePassword("ann", new byte[0]));
        }

        assertThat(watch(server.open(WatchGrpc.getWatchMethod()), "a")).contains("invalid auth token");
        assertThat(watch(stream, "forbidden")).endsWith("permission denied");
        assertThat(watch(stream, "a")).isEqualTo("created");
        server.put("a", "v");
        assertThat(stream.responses()).last().matches(response -> response.getEventsCount() == 1);
    }

    static Stream<AuthCommand> endsOfLogins() {
        return Stream.of(new AuthCommand.DeleteUser("ann"), new AuthCommand.ChangePassword("ann", new byte[1]));
    }

    @ParameterizedTest
    @MethodSource("endsOfLogins")
    void a_new_watch_ends_a_stream_whose_user_or_password_is_gone_and_the_next_stream_refuses_it(AuthCommand change) {
        server.logInWith(Permission.Kind.READ, "a", "b");
        var stream = streamWithWatch();

        server.apply(change);

        assertThat(watch(stream, "a")).startsWith(ENDED);
        assertThat(watch(server.open(WatchGrpc.getWatchMethod()), "a")).contains("invalid auth token");
    }

    @Test
    void a_new_watch_ends_an_anonymous_stream_once_authentication_is_enabled() {
        var stream = streamWithWatch();

        server.logInWith(Permission.Kind.READ, "a", "b");

        assertThat(watch(stream, "a")).startsWith(ENDED);
    }

    @Test
    void a_watch_that_begins_while_authentication_is_off_belongs_to_the_user_of_its_stream() {
        server.logInWith(Permission.Kind.READ, "a", "b");
        var stream = streamWithWatch();
        server.apply(new AuthCommand.Disable());
        assertThat(watch(stream, "a")).isEqualTo("created");

        server.apply(new AuthCommand.Enable());
        server.put("a", "v");

        assertThat(stream.responses()).last().matches(response -> response.getEventsCount() == 1);
    }
}
