package dev.binnacle.etcd.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserChangePasswordRequest;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.AuthenticateResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.token.TokenProvider;
import dev.binnacle.etcd.token.VerifiedIdentity;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.mvcc.StoreConfig;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordLoginTest {
    private static final byte[] HASH = PasswordHasher.hash("secret", new byte[16], PasswordHasher.COST_MIN);
    private static final String WRONG =
            "INVALID_ARGUMENT: etcdserver: authentication failed, invalid user ID or password";

    private SteppedServer server = new SteppedServer();

    /** Needs no command to issue a token. */
    private record SigningProvider(Function<Principal, String> signer) implements TokenProvider {
        @Override
        public VerifiedIdentity authenticate(String token, AuthState rules, long appliedIndex) {
            return VerifiedIdentity.refused(StoreError.INVALID_AUTH_TOKEN, false);
        }

        @Override
        public Optional<String> issue(String user, AuthState rules) {
            return Optional.of(signer.apply(new Principal(user, rules.revision())));
        }
    }

    private void enable() {
        server.logInWith(Permission.Kind.READ, "a", "");
        server.apply(new AuthCommand.ChangePassword("ann", HASH));
        server.logIn("root");
    }

    private void enable(Function<Principal, String> signer) {
        server = new SteppedServer(ServerConfig.ServerLimits.DEFAULT, StoreConfig.DEFAULT, new SigningProvider(signer));
        enable();
    }

    private SteppedCall<AuthenticateRequest, AuthenticateResponse> logIn(String user, String password) {
        return server.call(
                AuthGrpc.getAuthenticateMethod(),
                AuthenticateRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build());
    }

    private String changePassword(String password, String hash) {
        var request = AuthUserChangePasswordRequest.newBuilder()
                .setName("ann")
                .setPassword(password)
                .setHashedPassword(hash);
        var call = server.call(AuthGrpc.getUserChangePasswordMethod(), request.build());
        return call.outcome();
    }

    @Test
    void a_token_has_sixteen_random_letters_and_the_index_of_its_command() {
        enable();

        String first = logIn("ann", "secret").response().getToken();
        String second = logIn("ann", "secret").response().getToken();

        assertThat(second).matches("[a-zA-Z]{16}\\." + server.member.view().appliedIndex());
        assertThat(second).doesNotStartWith(first.substring(0, 16));
    }

    @Test
    void a_login_needs_authentication_a_user_and_its_password() {
        assertThat(logIn("ann", "secret").outcome()).endsWith("authentication is not enabled");
        enable();

        assertThat(logIn("bob", "secret").outcome()).isEqualTo(WRONG);
        assertThat(logIn("ann", "wrong").outcome()).isEqualTo(WRONG);
    }

    @Test
    void a_user_without_a_password_cannot_log_in() {
        enable();
        AuthUserAddRequest.Builder add =
                AuthUserAddRequest.newBuilder().setName("bob").setPassword("secret");
        add.getOptionsBuilder().setNoPassword(true);

        assertThat(server.call(AuthGrpc.getUserAddMethod(), add.build()).outcome())
                .isEqualTo("OK");

        assertThat(logIn("bob", "secret").outcome()).endsWith("password was given for no password user");
    }

    @ParameterizedTest
    @CsvSource({"9, OK", "10, revision of auth store is old"})
    void a_login_is_tried_ten_times_while_users_and_roles_change(int changeCount, String outcome) {
        enable();
        server.passwords.isPaused = true;
        var call = logIn("ann", "secret");

        for (int i = 0; i < changeCount; i++) {
            server.apply(new AuthCommand.AddRole("role" + i));
            server.step(server.passwords);
        }
        server.resume(server.passwords);

        assertThat(call.outcome()).endsWith(outcome);
    }

    @Test
    void a_password_that_is_changed_during_its_check_gets_no_token() {
        enable();
        server.passwords.isPaused = true;
        var call = logIn("ann", "secret");

        server.apply(new AuthCommand.ChangePassword("ann", new byte[0]));
        server.resume(server.passwords);

        assertThat(call.outcome()).isEqualTo(WRONG);
    }

    @Test
    void a_signed_token_needs_no_command() {
        enable(principal -> principal.user() + " at " + principal.authRevision());
        long appliedIndex = server.member.view().appliedIndex();

        assertThat(logIn("ann", "secret").response().getToken()).isEqualTo("ann at 8");
        assertThat(server.member.view().appliedIndex()).isEqualTo(appliedIndex);
    }

    @Test
    void a_member_that_cannot_sign_says_so() {
        enable(principal -> {
            throw new IllegalStateException("only a public key");
        });

        assertThat(logIn("ann", "secret").outcome()).isEqualTo("UNKNOWN: only a public key");
    }

    @Test
    void a_password_has_at_most_72_bytes() {
        enable();

        assertThat(changePassword("é".repeat(36) + "x", "")).endsWith("password length exceeds 72 bytes");
        assertThat(changePassword("é".repeat(36), "")).isEqualTo("OK");
        assertThat(logIn("ann", "é".repeat(36)).outcome()).isEqualTo("OK");
    }

    @Test
    void a_password_can_be_given_as_its_hash() {
        enable();
        byte[] hash = PasswordHasher.hash("other", new byte[16], PasswordHasher.COST_MIN);

        assertThat(changePassword("", "not Base64!")).endsWith("password was given for no password user");
        assertThat(changePassword("", Base64.getEncoder().encodeToString(hash))).isEqualTo("OK");
        assertThat(logIn("ann", "other").outcome()).isEqualTo("OK");
    }

    @Test
    void each_hash_of_a_password_has_its_own_salt() {
        enable();
        List<String> hashes = new ArrayList<>();

        for (int i = 0; i < 2; i++) {
            assertThat(changePassword("secret", "")).isEqualTo("OK");
            hashes.add(new String(
                    requireNonNull(server.member.view().authState().user("ann")).password(), UTF_8));
        }

        assertThat(hashes).doesNotHaveDuplicates().allMatch(hash -> hash.startsWith("$2a$04$"));
    }
}
