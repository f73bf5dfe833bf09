package dev.binnacle.etcd.token;

import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import org.jspecify.annotations.Nullable;

/**
 * Who a caller is in one state of users and roles.
 *
 * @param principal anonymous if there is an error
 * @param error why the caller's token is not valid in that state
 * @param mayBeValidLater whether the token may have been issued in a later state
 */
public record VerifiedIdentity(
        Principal principal, @Nullable StoreError error, boolean mayBeValidLater) {
    static final VerifiedIdentity ANONYMOUS = of(Principal.ANONYMOUS);
    static final VerifiedIdentity INVALID = refused(StoreError.INVALID_AUTH_TOKEN, false);

    public static VerifiedIdentity of(Principal principal) {
        return new VerifiedIdentity(principal, null, false);
    }

    public static VerifiedIdentity refused(StoreError error, boolean mayBeValidLater) {
        return new VerifiedIdentity(Principal.ANONYMOUS, error, mayBeValidLater);
    }
}
