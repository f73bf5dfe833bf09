package dev.binnacle.config;

import dev.binnacle.config.MemberConfig.AuthSettings.SignedTokens;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.etcd.token.SigningKey;
import dev.binnacle.etcd.token.TokenProvider;
import dev.binnacle.replication.config.StartException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Creates what authenticates clients from the flags {@code --auth-token}, {@code --auth-token-ttl} and
 * {@code --bcrypt-cost}.
 */
public final class AuthenticationFactory {
    private AuthenticationFactory() {}

    /** Reads the key files, so that an invalid one is reported before the member does anything. */
    public static AuthenticationConfig create(MemberConfig config) throws StartException {
        MemberConfig.AuthSettings auth = config.auth();
        boolean trustsCertificates = config.clientTls().trust().requiresClientCert();
        try {
            TokenProvider tokens = auth.signedTokens().isPresent()
                    ? signedTokens(auth.signedTokens().get())
                    : TokenProvider.simple(Duration.ofSeconds(auth.tokenTtlSeconds()));
            return new AuthenticationConfig(tokens, auth.bcryptCost(), trustsCertificates);
        } catch (IOException e) {
            throw StartException.of("--auth-token: ", e);
        }
    }

    private static TokenProvider signedTokens(SignedTokens config) throws IOException {
        SigningKey key = SigningKey.read(
                config.signMethod(), path("pub-key", config.publicKey()), path("priv-key", config.privateKey()));
        return TokenProvider.jwt(key, Duration.ofMillis(config.ttlMs()));
    }

    /** A text that names no file may be the key itself, so the message lacks it. */
    private static Optional<Path> path(String option, String file) throws IOException {
        if (!file.isEmpty() && !new File(file).exists()) {
            throw new IOException("there is no file at the path of " + option);
        }
        return file.isEmpty() ? Optional.empty() : Optional.of(Path.of(file));
    }
}
