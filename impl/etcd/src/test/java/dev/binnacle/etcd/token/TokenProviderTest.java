package dev.binnacle.etcd.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.auth.PasswordHasher;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Principal;
import dev.binnacle.store.Result;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.auth.AuthStore;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class TokenProviderTest {
    private static final Map<String, KeyPair> PAIRS = new ConcurrentHashMap<>();
    private static final Principal ANN = new Principal("ann", 5);
    private static final Clock CLOCK = Clock.fixed(Instant.ofEpochSecond(1_000_000), ZoneOffset.UTC);

    @TempDir
    Path directory = Path.of("set by JUnit");

    private final AtomicLong nowNs = new AtomicLong();
    private final SimpleTokenProvider simple = new SimpleTokenProvider(Duration.ofNanos(100), nowNs::get);

    private final AuthStore store = new AuthStore(new MemoryBackend());

    @BeforeEach
    void enable() {
        apply(
                addUser("root", 1),
                new AuthCommand.GrantRole("root", "root"),
                addUser("ann", 2),
                addUser("bob", 3),
                new AuthCommand.Enable());
    }

    private static AuthCommand addUser(String name, int hash) {
        return new AuthCommand.AddUser(name, new byte[] {(byte) hash}, false);
    }

    private void apply(AuthCommand... commands) {
        for (AuthCommand command : commands) {
            simple.onApplied(command, store.apply(5, command));
        }
    }

    private void skip(AuthCommand... commands) {
        AuthState before = store.state();
        for (AuthCommand command : commands) {
            assertThat(store.apply(5, command)).isEqualTo(new Result.Done());
        }
        simple.onSnapshot(before, store.state());
    }

    private String assign(String user) {
        apply(new AuthCommand.AssignToken(user, store.state().revision(), user));
        return user + ".5";
    }

    private Optional<Principal> judge(TokenProvider provider, String token) {
        return Optional.of(provider.authenticate(token, store.state(), 5))
                .filter(identity -> identity.error() == null)
                .map(VerifiedIdentity::principal);
    }

    @Test
    void a_simple_token_stays_valid_while_it_is_used() {
        String token = assign("ann");
        for (int use = 0; use < 5; use++) {
            nowNs.addAndGet(99);
            assertThat(judge(simple, token)).contains(ANN);
        }
        nowNs.addAndGet(100);
        assertThat(judge(simple, token)).isEmpty();
    }

    static Stream<Arguments> changes() {
        AuthCommand newPassword = new AuthCommand.ChangePassword("ann", new byte[] {9});
        return Stream.of(
                Arguments.of(false, List.of(newPassword)),
                Arguments.of(false, List.of(newPassword, new AuthCommand.ChangePassword("ann", new byte[] {2}))),
                Arguments.of(false, List.of(new AuthCommand.DeleteUser("ann"))),
                Arguments.of(false, List.of(new AuthCommand.DeleteUser("ann"), addUser("ann", 9))),
                Arguments.of(false, List.of(new AuthCommand.Disable(), new AuthCommand.Enable())),
                Arguments.of(true, List.of()),
                Arguments.of(true, List.of(new AuthCommand.ChangePassword("bob", new byte[] {9}), addUser("eve", 9))),
                Arguments.of(
                        true,
                        List.of(
                                new AuthCommand.DeleteUser("bob"),
                                new AuthCommand.AddRole("r"),
                                new AuthCommand.GrantPermission("r", Permission.toRead(KeyRange.all())),
                                new AuthCommand.GrantRole("ann", "r"))));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void a_simple_token_ends_with_its_user_or_password_or_when_authentication_is_disabled(
            boolean isValid, List<AuthCommand> changes) {
        String token = assign("ann");
        apply(changes.toArray(AuthCommand[]::new));
        assertThat(judge(simple, token).isPresent()).isEqualTo(isValid);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void a_snapshot_ends_the_same_tokens_as_its_commands(boolean isValid, List<AuthCommand> changes) {
        String token = assign("ann");
        skip(changes.toArray(AuthCommand[]::new));
        assertThat(judge(simple, token).isPresent()).isEqualTo(isValid);
    }

    @ParameterizedTest
    @CsvSource({"x.6, true", "x.5, false", "x, false", "x.y, false"})
    void only_a_token_with_a_later_index_is_waited_for(String token, boolean isAwaited) {
        assertThat(simple.authenticate(token, store.state(), 5).mayBeValidLater())
                .isEqualTo(isAwaited);
    }

    @Test
    void a_signed_token_ends_with_its_password_and_not_with_other_changes() throws IOException {
        JwtTokenProvider provider = signed(secret("one"), CLOCK);
        String token = provider.issue("ann", store.state()).orElseThrow();
        apply(addUser("eve", 9));
        assertThat(judge(provider, token)).contains(ANN);
        apply(new AuthCommand.ChangePassword("ann", new byte[] {9}));
        assertThat(judge(provider, token)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | "revision":5
            false | "revision":4
            false | "revision":-1
            false | "revision":"5"
            false | "exp":1000001
            true  | "revision":18446744073709551615
            true  | "revision":5,"exp":1000001.5
            true  | "revision":5,"exp":1e30
            false | "revision":5,"exp":1000000
            false | "revision":5,"exp":"never"
            false | "revision":5,"exp":null
            true  | "revision":5,"nbf":1000000
            false | "revision":5,"nbf":1000001
            false | "revision":5,"username":"root"
            true  | "revision":5,"aud":"other","iat":2000000
            """)
    void the_claims_of_another_issuer_are_checked(boolean isValid, String claims) throws IOException {
        SigningKey key = secret("one");
        String token = key.sign("{\"username\":\"ann\"," + claims + "}");
        assertThat(judge(signed(key, CLOCK), token)).isEqualTo(isValid ? Optional.of(ANN) : Optional.empty());
    }

    @Test
    void a_token_without_a_signature_is_refused() throws IOException {
        JwtTokenProvider provider = signed(secret("one"), CLOCK);
        String claims = provider.issue("ann", store.state()).orElseThrow().split("\\.", -1)[1];
        String header = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString("{\"alg\":\"none\"}".getBytes(StandardCharsets.UTF_8));
        assertThat(judge(provider, header + "." + claims + ".")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "RS256, RSA, 2048", "RS512, RSA, 2048", "PS256, RSA, 2048", "PS384, RSA, 2048",
        "ES256, EC, secp256r1", "ES384, EC, secp384r1", "ES512, EC, secp521r1", "EdDSA, Ed25519, "
    })
    void a_signed_token_is_verified_with_the_public_key(String method, String algorithm, String parameter)
            throws IOException, GeneralSecurityException {
        KeyPair pair = pair(algorithm, parameter);
        Path privateFile = write("PRIVATE KEY", pair.getPrivate());
        Path publicFile = write("PUBLIC KEY", pair.getPublic());
        SigningKey fullKey = SigningKey.read(method, Optional.of(publicFile), Optional.of(privateFile));
        String token = signed(fullKey, CLOCK).issue("ann", store.state()).orElseThrow();

        SigningKey verifyOnly = SigningKey.read(method, Optional.of(publicFile), Optional.empty());
        assertThat(judge(signed(verifyOnly, CLOCK), token)).contains(ANN);
        assertThat(judge(signed(verifyOnly, CLOCK), forged(token))).isEmpty();
        assertThatThrownBy(() -> signed(verifyOnly, CLOCK).issue("ann", store.state()))
                .hasMessageContaining("verify-only key");
        SigningKey privateOnly = SigningKey.read(method, Optional.empty(), Optional.of(privateFile));
        assertThat(judge(signed(privateOnly, CLOCK), token)).isPresent();
    }

    @Test
    void a_signed_token_expires_and_needs_the_same_secret() throws IOException {
        SigningKey key = secret("one");
        String token = signed(key, CLOCK).issue("ann", store.state()).orElseThrow();

        assertThat(judge(signed(key, CLOCK), token)).contains(ANN);
        assertThat(judge(signed(secret("two"), CLOCK), token)).isEmpty();
        assertThat(judge(signed(key, Clock.offset(CLOCK, Duration.ofMinutes(5))), token))
                .isEmpty();
        assertThat(judge(signed(key, CLOCK), "x.y.z")).isEmpty();
    }

    @Test
    @Tag("full")
    void invalid_keys_are_reported() throws IOException, GeneralSecurityException {
        Path privateFile = write("PRIVATE KEY", pair("RSA", "2048").getPrivate());
        Path otherPublicFile = write("PUBLIC KEY", pair("RSA", "1024").getPublic());

        assertThatThrownBy(() -> SigningKey.read("RS256", Optional.of(otherPublicFile), Optional.of(privateFile)))
                .hasMessage(otherPublicFile + " does not belong to " + privateFile);
        assertThatThrownBy(() -> SigningKey.read("ES256", Optional.empty(), Optional.of(privateFile)))
                .hasMessageContaining("has no private key of the type P_256");
        assertThatThrownBy(() -> SigningKey.read("RS1", Optional.empty(), Optional.of(privateFile)))
                .hasMessageContaining("unknown sign-method 'RS1'");
        assertThatThrownBy(() -> SigningKey.read("RS256", Optional.empty(), Optional.empty()))
                .hasMessageContaining("needs priv-key");
        Path empty = Files.createFile(directory.resolve("empty"));
        assertThatThrownBy(() -> SigningKey.read("HS256", Optional.empty(), Optional.of(empty)))
                .hasMessageContaining(empty + " is empty");
    }

    /** The hash was created by Go's bcrypt, which etcd uses. */
    @Test
    void a_password_hashed_by_etcd_matches() {
        byte[] hash =
                "$2a$04$qvUzwhgTj.VTlffGoQvW7eCP/7iwhkwTojGEaQtD3uLmHzmVBWQIe".getBytes(StandardCharsets.US_ASCII);

        assertThat(PasswordHasher.matches(hash, "rootpw")).isTrue();
        assertThat(PasswordHasher.matches(hash, "other")).isFalse();
        assertThat(PasswordHasher.matches(new byte[0], "")).isFalse();
    }

    private static JwtTokenProvider signed(SigningKey key, Clock clock) {
        return new JwtTokenProvider(key, Duration.ofMinutes(5), clock);
    }

    private SigningKey secret(String text) throws IOException {
        Path file = Files.writeString(directory.resolve(text), text.repeat(20));
        return SigningKey.read("HS256", Optional.empty(), Optional.of(file));
    }

    /** Replaces the user in the claims by root and keeps the signature. */
    private static String forged(String token) {
        String[] parts = token.split("\\.", -1);
        String claims = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8);
        String root = claims.replace("\"ann\"", "\"root\"");
        return parts[0] + "." + Base64.getUrlEncoder().encodeToString(root.getBytes(StandardCharsets.UTF_8)) + "."
                + parts[2];
    }

    /** The same pair for each call with the same parameters, because RSA keys take long to create. */
    private static KeyPair pair(String algorithm, String parameter) throws GeneralSecurityException {
        KeyPair existing = PAIRS.get(algorithm + parameter);
        if (existing != null) {
            return existing;
        }
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        if (algorithm.equals("EC")) {
            generator.initialize(new ECGenParameterSpec(parameter));
        } else if (algorithm.equals("RSA")) {
            generator.initialize(Integer.parseInt(parameter));
        }
        KeyPair created = generator.generateKeyPair();
        PAIRS.put(algorithm + parameter, created);
        return created;
    }

    private Path write(String label, Key key) throws IOException {
        String body = Base64.getMimeEncoder().encodeToString(key.getEncoded());
        return Files.writeString(
                Files.createTempFile(directory, "key", ".pem"),
                "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n");
    }
}
