package dev.binnacle.etcd.token;

import dev.binnacle.store.Principal;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.auth.Login;
import dev.binnacle.store.auth.SkippedChanges;
import dev.binnacle.store.command.AuthCommand;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Random tokens that are assigned through the replicated log. Each member keeps the assignments in memory while the
 * tokens are used. A token ends with {@code .} and the log index of its assignment. After a restart, clients must log
 * in again.
 */
final class SimpleTokenProvider implements TokenProvider {
    private static final long SWEEP_INTERVAL_NS = 1_000_000_000L;

    private final long timeToLiveNs;
    private final LongSupplier clock;
    private final Map<String, AssignedToken> tokens = new ConcurrentHashMap<>();
    private long lastSweepNs; // owned by the applying thread

    /** @param clock as {@link System#nanoTime} */
    SimpleTokenProvider(Duration timeToLive, LongSupplier clock) {
        this.timeToLiveNs = timeToLive.toNanos();
        this.clock = clock;
        this.lastSweepNs = clock.getAsLong();
    }

    private static final class AssignedToken {
        private final Login login;
        private volatile long expiryNs;

        AssignedToken(Login login, long expiryNs) {
            this.login = login;
            this.expiryNs = expiryNs;
        }
    }

    /** Each use extends the life of the token. */
    @Override
    public VerifiedIdentity authenticate(String token, AuthState rules, long appliedIndex) {
        AssignedToken assigned = tokens.get(token);
        long nowNs = clock.getAsLong();
        if (assigned == null || assigned.expiryNs - nowNs <= 0 || assigned.login.hasEndedIn(rules)) {
            return VerifiedIdentity.refused(StoreError.INVALID_AUTH_TOKEN, mayBeAssignedLater(token, appliedIndex));
        }
        assigned.expiryNs = nowNs + timeToLiveNs;
        return VerifiedIdentity.of(new Principal(assigned.login.user(), rules.revision()));
    }

    private static boolean mayBeAssignedLater(String token, long appliedIndex) {
        String index = token.substring(token.indexOf('.') + 1);
        return index.matches("[0-9]{1,18}") && Long.parseLong(index) > appliedIndex;
    }

    @Override
    public Optional<String> issue(String user, AuthState rules) {
        return Optional.empty();
    }

    @Override
    public void onApplied(AuthCommand command, Result result) {
        if (result instanceof Result.Token token) {
            long nowNs = clock.getAsLong();
            removeExpired(nowNs);
            tokens.put(
                    token.token(),
                    new AssignedToken(new Login(token.user(), token.passwordId()), nowNs + timeToLiveNs));
        } else if (result instanceof Result.Refused) {
            return;
        }
        switch (command) {
            case AuthCommand.Disable _ -> tokens.clear();
            case AuthCommand.DeleteUser(var name) -> removeUser(name);
            case AuthCommand.ChangePassword change -> removeUser(change.name());
            case AuthCommand.Enable _,
                    AuthCommand.AddUser _,
                    AuthCommand.GrantRole _,
                    AuthCommand.RevokeRole _,
                    AuthCommand.AddRole _,
                    AuthCommand.DeleteRole _,
                    AuthCommand.GrantPermission _,
                    AuthCommand.RevokePermission _,
                    AuthCommand.AssignToken _ -> {}
        }
    }

    /** The passwords show which tokens have ended, unless a skipped command has left no trace. */
    @Override
    public void onSnapshot(AuthState before, AuthState after) {
        boolean areChangesKnown = SkippedChanges.areAllVisible(before, after);
        tokens.values().removeIf(each -> !areChangesKnown || each.login.hasEndedIn(after));
    }

    private void removeUser(String user) {
        tokens.values().removeIf(each -> each.login.user().equals(user));
    }

    private void removeExpired(long nowNs) {
        if (nowNs - lastSweepNs >= SWEEP_INTERVAL_NS) {
            lastSweepNs = nowNs;
            tokens.values().removeIf(each -> each.expiryNs - nowNs <= 0);
        }
    }
}
