package dev.binnacle.etcd.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.binnacle.etcd.api.AuthDisableRequest;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.AuthUserChangePasswordRequest;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.store.Permission;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AuditLogTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(AuditLog.class);
    private final ListAppender<ILoggingEvent> appender = new ListAppender<>();
    private final SteppedServer server = new SteppedServer();

    @BeforeEach
    void listen() {
        server.logInWith(Permission.Kind.READ, "a", "");
        server.logIn("root");
        appender.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(appender);
        logger.setLevel(null);
    }

    private List<String> lines() {
        return appender.list.stream()
                .map(line -> line.getFormattedMessage()
                        + line.getKeyValuePairs().stream()
                                .filter(pair -> !pair.key.equals("remote"))
                                .map(pair -> ", " + pair.key + "=" + pair.value)
                                .collect(Collectors.joining()))
                .toList();
    }

    private void failToLogIn(String user) {
        server.call(
                AuthGrpc.getAuthenticateMethod(),
                AuthenticateRequest.newBuilder()
                        .setName(user)
                        .setPassword("secret")
                        .build());
    }

    @Test
    void changes_and_snapshots_are_logged_with_their_user_and_without_secrets() {
        server.call(MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance());
        server.call(
                ClusterGrpc.getMemberRemoveMethod(),
                MemberRemoveRequest.newBuilder().setID(0xab).build());
        server.call(
                AuthGrpc.getUserChangePasswordMethod(),
                AuthUserChangePasswordRequest.newBuilder()
                        .setName("root")
                        .setPassword("secret")
                        .setHashedPassword("secret")
                        .build());

        assertThat(lines())
                .containsExactly(
                        "audit: snapshot save, user=root, request=, result=OK",
                        "audit: member remove, user=root, request=ID: ab, result=etcdserver: member not found",
                        "audit: user passwd, user=root, request=name: \"root\", result=OK");
    }

    @Test
    void a_change_is_logged_although_its_client_has_left() {
        server.requests.isPaused = true;
        server.call(AuthGrpc.getAuthDisableMethod(), AuthDisableRequest.getDefaultInstance())
                .cancel();

        server.resume(server.requests);

        assertThat(lines()).containsExactly("audit: auth disable, user=root, request=, result=OK");
    }

    @Test
    void a_name_cannot_forge_a_line_or_a_field() {
        String name = "x\n\tuser=root\u001b\u2028" + "y".repeat(100_000);
        failToLogIn(name);
        server.call(
                AuthGrpc.getRoleAddMethod(),
                AuthRoleAddRequest.newBuilder().setName(name).build());

        assertThat(lines()).hasSize(2).allMatch(line -> line.matches("[ -~]{1,2000}") && !line.contains("secret"));
    }

    @Test
    void ten_failed_logins_are_logged_in_ten_seconds_and_the_others_are_counted() {
        for (int i = 0; i < 25; i++) {
            failToLogIn("eve");
        }
        server.advanceMs(10_000);
        failToLogIn("ann");

        assertThat(lines()).hasSize(11).last().asString().startsWith("audit: login, refusals-not-logged=15, user=ann");
    }
}
