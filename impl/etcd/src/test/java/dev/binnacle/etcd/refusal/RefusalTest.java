package dev.binnacle.etcd.refusal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.statemachine.request.RequestFailure;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RefusalTest {
    private static final Pattern ROW = Pattern.compile("\\| `([a-z-]+)`\\*? \\| ([^|]+) \\|");
    private static final Pattern OWN_STATUS = Pattern.compile(
            "\\bStatus\\.(?!OK)([A-Z_]{3,}|from)|toStatus\\(|withDescription|(?<!!= )Http2Error\\.(?!CANCEL|NO_ERROR)");

    @Test
    void the_manual_shows_each_entry_with_its_codes() throws IOException {
        String page = Files.readString(Path.of("../../docs/clients/refusals.md"));

        assertThat(ROW.matcher(page)
                        .results()
                        .map(row -> row.group(1) + " [" + row.group(2).replace("none", "") + "]"))
                .containsExactlyInAnyOrderElementsOf(Stream.of(Refusal.values())
                        .map(entry -> entry.label() + " " + entry.codes())
                        .toList());
    }

    @Test
    void no_other_class_creates_a_status() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            assertThat(files.filter(Files::isRegularFile).filter(file -> !file.endsWith("Refusal.java")))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(
                                    OWN_STATUS.matcher(Files.readString(file)).find())
                            .as("%s has a status of its own", file)
                            .isFalse());
        }
    }

    @Test
    void an_entry_gives_no_code_that_it_does_not_list() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Refusal.TRY_AGAIN.status(Status.Code.UNKNOWN, "text"))
                .withMessage("try-again has the codes [UNAVAILABLE], but not UNKNOWN");
    }

    @ParameterizedTest
    @EnumSource(names = {"TOO_MANY_REQUESTS", "LEADER_CHANGED", "TIMEOUT", "TIMEOUT_LEADER_LOST", "STOPPED"})
    void a_login_that_meets_a_passing_cause_gets_none_of_the_texts_after_which_go_gives_up(RequestFailure cause) {
        SteppedServer server = new SteppedServer();
        server.member.injectedFailure = cause;

        var login = server.call(AuthGrpc.getAuthenticateMethod(), AuthenticateRequest.getDefaultInstance());

        assertThat(login.outcome()).startsWith("UNAVAILABLE: etcdserver: ").endsWith("; try again");
    }
}
