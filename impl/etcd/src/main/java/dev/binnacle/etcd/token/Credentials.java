package dev.binnacle.etcd.token;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.auth.Login;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The token or the certificate of one request. All authorization follows one principle: <b>token and permission are
 * judged in the state from which the answer comes</b>. So this class names the caller only for a given state, and only
 * if the token is valid there. The model {@code permissions.proof} has a theorem about these rules. Thread-safe.
 */
public final class Credentials {
    /**
     * Stands for a certificate without a common name. As in etcd, its holder is a caller without any rights. The log
     * has no other way to tell it from an anonymous one.
     */
    public static final String NAMELESS = "(certificate without a name)";

    private final TokenProvider tokens;
    private final @Nullable String token;
    private final String commonName;
    private final @Nullable Login earlier;
    private final boolean outlastsExpiry;
    private volatile @Nullable Judgement last; // saves checking a signature twice

    private record Judgement(AuthState rules, VerifiedIdentity identity) {}

    /** What a request needs, given a caller who is not anonymous. Returns the error, or empty. */
    @FunctionalInterface
    public interface Requirement {
        Optional<StoreError> check(Principal principal);
    }

    /** @param commonName of the client certificate, or empty; it counts only without a token */
    public Credentials(TokenProvider tokens, @Nullable String token, String commonName) {
        this(tokens, token, commonName, null, false);
    }

    private Credentials(
            TokenProvider tokens,
            @Nullable String token,
            String commonName,
            @Nullable Login earlier,
            boolean outlastsExpiry) {
        this.outlastsExpiry = outlastsExpiry;
        this.earlier = earlier;
        this.tokens = tokens;
        this.token = token;
        this.commonName = commonName;
    }

    /** For a further request of a stream that this token has opened. Setting the same password does not end that. */
    public Credentials continuing(Login login) {
        return new Credentials(tokens, token, commonName, login, false);
    }

    /** As {@link #continuing}, but the login also outlasts the expiry of the token, as an open watch does. */
    public Credentials continuingPastExpiry(Login login) {
        return new Credentials(tokens, token, commonName, login, true);
    }

    public boolean hasToken() {
        return token != null;
    }

    @SuppressWarnings("ReferenceEquality") // changed rules are a new object
    public VerifiedIdentity identityIn(View view) {
        AuthState rules = view.authState();
        Judgement known = last;
        if (known != null && known.rules == rules && known.identity.error() == null) {
            return known.identity;
        }
        VerifiedIdentity identity =
                token == null ? identityOfCertificate(rules) : tokens.authenticate(token, rules, view.appliedIndex());
        if (earlier != null
                && (outlastsExpiry ? identity.error() != null : earlier.hasEndedIn(rules))
                && earlier.namesUserOf(rules)) {
            identity = VerifiedIdentity.of(new Principal(earlier.user(), rules.revision()));
        }
        last = new Judgement(rules, identity);
        return identity;
    }

    private VerifiedIdentity identityOfCertificate(AuthState rules) {
        return commonName.isEmpty()
                ? VerifiedIdentity.ANONYMOUS
                : VerifiedIdentity.of(new Principal(commonName, rules.revision()));
    }

    /** Judges a request that is answered from {@code view}. Returns the error, or empty. */
    public Optional<StoreError> check(View view, Requirement requirement) {
        if (!view.authState().isEnabled()) {
            return Optional.empty();
        }
        VerifiedIdentity identity = identityIn(view);
        return Optional.ofNullable(identity.error())
                .or(() -> view.authState().checkAuthenticated(identity.principal()))
                .or(() -> requirement.check(identity.principal()))
                .map(error -> error == StoreError.USER_NOT_FOUND && isNameless() ? StoreError.USER_EMPTY : error);
    }

    private boolean isNameless() {
        return token == null && commonName.equals(NAMELESS);
    }

    public Optional<StoreError> checkRead(View view, KeyRange keys) {
        return check(view, principal -> view.authState().checkPermission(principal, Permission.toRead(keys)));
    }

    /**
     * Judges a watch or a renewal. These outlast changes of other users, so the revision of a signed token does not
     * matter.
     */
    public Optional<StoreError> checkLogin(View view, Function<Login, Predicate<AuthState>> condition) {
        return check(
                view,
                principal -> condition.apply(login()).test(view.authState())
                        ? Optional.empty()
                        : Optional.of(StoreError.PERMISSION_DENIED));
    }

    /**
     * Adds the caller as of the state in which it was last judged. A command on keys is applied only if users and roles
     * are still the same, so the token is still valid then.
     */
    public Command withPrincipal(Command command) {
        Judgement known = last;
        return known == null
                        || !known.rules.isEnabled()
                        || known.identity.principal().isAnonymous()
                ? command
                : new Command.Authenticated(known.identity.principal(), command);
    }

    /** The caller as of the state in which it was last judged, for a request that outlasts that state. */
    public Login login() {
        Judgement known = last;
        if (token == null) {
            return new Login(commonName, "");
        }
        String user = known == null ? "" : known.identity.principal().user();
        return new Login(user, known == null ? "" : known.rules.passwordId(user));
    }
}
