package dev.binnacle.etcd.auth;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.api.AuthEnableRequest;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.etcd.token.TokenProvider;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoginDuringStopTest {
    private final TokenProvider simple = TokenProvider.simple(Duration.ofMinutes(5));
    private volatile Runnable beforeIssue = () -> {};
    private final TokenProvider tokens = (TokenProvider) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {TokenProvider.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("issue")) {
                    beforeIssue.run();
                }
                return method.invoke(simple, arguments);
            });

    @Test
    @SuppressWarnings("CheckReturnValue") // a refusal throws
    void a_member_that_has_ended_its_streams_hands_out_no_token_that_its_restart_forgets() throws InterruptedException {
        try (TestServer server = new TestServer(
                TestServer.withDefaults(List.of(TestServer.ANY_PORT)), new AuthenticationConfig(tokens, 4, false))) {
            server.auth()
                    .userAdd(AuthUserAddRequest.newBuilder()
                            .setName("root")
                            .setPassword("pw")
                            .build());
            server.auth()
                    .userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                            .setUser("root")
                            .setRole("root")
                            .build());
            server.auth().authEnable(AuthEnableRequest.getDefaultInstance());
            var stream = HealthGrpc.newBlockingStub(server.auth().getChannel())
                    .watch(HealthCheckRequest.getDefaultInstance());
            stream.next();
            Thread stop = new Thread(() -> server.etcdServer.stop(Duration.ofMinutes(1)));
            beforeIssue = () -> {
                stop.start();
                assertThatThrownBy(stream::next).hasMessageContaining("server stopped");
            };

            assertThatThrownBy(() -> server.auth()
                            .authenticate(AuthenticateRequest.newBuilder()
                                    .setName("root")
                                    .setPassword("pw")
                                    .build()))
                    .hasMessage("UNAVAILABLE: etcdserver: server stopped; try again");
            stop.join();
        }
    }
}
