package dev.binnacle.etcd.token;

import dev.binnacle.store.Result;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.AuthCommand;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/**
 * Issues and checks the tokens that clients send instead of passwords. All methods may be called on any thread and
 * return at once.
 */
public interface TokenProvider {

    /** @param timeToLive of a token after its last use */
    static TokenProvider simple(Duration timeToLive) {
        return new SimpleTokenProvider(timeToLive, System::nanoTime);
    }

    /** JSON web tokens. Any member with the same key accepts them, even after a restart. */
    static TokenProvider jwt(SigningKey key, Duration timeToLive) {
        return new JwtTokenProvider(key, timeToLive, Clock.systemUTC());
    }

    /** Judges a token by the users and roles as of the log entry {@code appliedIndex}. */
    VerifiedIdentity authenticate(String token, AuthState rules, long appliedIndex);

    /**
     * Issues a token after the password was checked; empty if the token must be assigned through the replicated log.
     *
     * @throws IllegalStateException if this member can only verify tokens; the message is etcd's
     */
    Optional<String> issue(String user, AuthState rules);

    /**
     * Called for every auth command that this member applies, in the order of the log and before the command's
     * response.
     */
    default void onApplied(AuthCommand command, Result result) {}

    /** Called when a snapshot takes the place of commands, before requests can see its state. */
    default void onSnapshot(AuthState before, AuthState after) {}
}
