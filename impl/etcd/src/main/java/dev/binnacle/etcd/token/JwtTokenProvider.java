package dev.binnacle.etcd.token;

import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.auth.AuthState;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;

/**
 * JSON web tokens (RFC 7519) with etcd's claims: the user and the auth revision at which the password was checked. A
 * further claim names that password, and the token is valid for as long as the user has it. A token without this claim
 * is valid until the next change of users or roles. As in etcd, the store refuses an older revision for keys in any
 * case.
 */
final class JwtTokenProvider implements TokenProvider {
    private static final String USER = "username";
    private static final String REVISION = "revision";
    private static final String PASSWORD_ID = "password_id";

    private final SigningKey key;
    private final Duration timeToLive;
    private final Clock clock;

    JwtTokenProvider(SigningKey key, Duration timeToLive, Clock clock) {
        this.key = key;
        this.timeToLive = timeToLive;
        this.clock = clock;
    }

    @Override
    public Optional<String> issue(String user, AuthState rules) {
        JwtClaims claims = new JwtClaims();
        claims.setClaim(USER, user);
        claims.setClaim(REVISION, rules.revision());
        claims.setClaim(PASSWORD_ID, digestOf(rules.passwordId(user)));
        claims.setExpirationTime(
                NumericDate.fromSeconds(clock.instant().plus(timeToLive).getEpochSecond()));
        return Optional.of(key.sign(claims.toJson()));
    }

    @Override
    public VerifiedIdentity authenticate(String token, AuthState rules, long appliedIndex) {
        Map<String, Object> claims =
                key.verify(token).map(JwtTokenProvider::parse).orElse(Map.of());
        if (!(isInTime(claims)
                && claims.get(USER) instanceof String user
                && !user.isEmpty()
                && claims.get(REVISION) instanceof Number number
                && number.doubleValue() >= 0)) {
            return VerifiedIdentity.INVALID;
        }
        long revision = (long) number.doubleValue(); // as etcd reads it; a huge number does not wrap around
        boolean isValid = claims.get(PASSWORD_ID) instanceof String passwordId
                ? passwordId.equals(digestOf(rules.passwordId(user)))
                : revision >= rules.revision();
        return isValid
                ? VerifiedIdentity.of(new Principal(user, Math.min(revision, rules.revision())))
                : VerifiedIdentity.refused(StoreError.AUTH_OLD_REVISION, revision > rules.revision());
    }

    /** Without the salt, which it hides, the digest is of no use for guessing the password. */
    private static String digestOf(String passwordId) {
        try {
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(
                            MessageDigest.getInstance("SHA-256").digest(passwordId.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    private static Map<String, Object> parse(String json) {
        try {
            return JwtClaims.parse(json).getClaimsMap();
        } catch (InvalidJwtException e) {
            return Map.of();
        }
    }

    /** RFC 7519 section 4.1.4 and section 4.1.5: both claims are optional, and must be numbers. */
    private boolean isInTime(Map<String, Object> claims) {
        long nowSeconds = clock.instant().getEpochSecond();
        return claims.getOrDefault("exp", Long.MAX_VALUE) instanceof Number expiry
                && nowSeconds < (long) expiry.doubleValue()
                && claims.getOrDefault("nbf", 0) instanceof Number start
                && nowSeconds >= (long) start.doubleValue();
    }
}
