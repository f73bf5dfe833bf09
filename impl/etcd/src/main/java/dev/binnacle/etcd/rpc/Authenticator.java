package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.rpc.MethodAccess.Moment;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.etcd.token.TokenProvider;
import dev.binnacle.etcd.token.VerifiedIdentity;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.mvcc.View;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Admits calls: it reads their {@link Credentials}, waits for the state that {@link MethodAccess} names, and checks
 * there whether the caller may use the method at all.
 */
public final class Authenticator {

    private final MemberApi member;
    private final TokenProvider tokenProvider;
    private final boolean authenticatesByCertificate;
    private final AuditLog auditLog;

    public Authenticator(MemberApi member, AuthenticationConfig authentication, LongSupplier clockNs) {
        this.auditLog = new AuditLog(clockNs);
        this.member = member;
        this.tokenProvider = authentication.tokenProvider();
        this.authenticatesByCertificate = authentication.authenticatesByCertificate();
    }

    AuditLog auditLog() {
        return auditLog;
    }

    /** The users and roles as far as this member has applied them. */
    AuthState rules() {
        return member.view().authState();
    }

    /**
     * Whether a call must be admitted. Once the user root exists, authentication may be enabled in an entry that this
     * member has not applied yet, and nothing else would judge a change of the members.
     */
    boolean isRequired(MethodDescriptor<?, ?> method) {
        AuthState rules = rules();
        return rules.isEnabled()
                || (rules.user(AuthUser.ROOT) != null && MethodAccess.of(method).right() == MethodAccess.Right.ROOT);
    }

    Credentials credentials(TransportCall<?, ?> call) {
        boolean trustsCertificate =
                authenticatesByCertificate && !call.metadata().isFromGateway();
        return new Credentials(
                tokenProvider,
                call.metadata().token(),
                trustsCertificate ? call.origin().commonName() : "");
    }

    /** Calls back with OK or the refusal, at once or on a thread of the member. */
    void admit(MethodDescriptor<?, ?> method, Credentials caller, Consumer<Status> callback) {
        MethodAccess access = MethodAccess.of(method);
        if (access.right() == MethodAccess.Right.NONE) {
            callback.accept(Status.OK);
            return;
        }
        View own = member.view();
        Moment moment = momentFor(access.moment(), caller.identityIn(own), own.authState());
        if (moment == Moment.OWN || (moment == Moment.CURRENT_IF_LED && member.leaderId() == 0)) {
            callback.accept(judge(access, caller, own));
            return;
        }
        member.linearizableView((view, failure) -> callback.accept(
                failure != null && moment == Moment.CURRENT
                        ? EtcdErrors.of(failure)
                        : judge(access, caller, member.view())));
    }

    /** A refusal waits for the current state if that could lift it. A token that has ended stays so. */
    private static Moment momentFor(Moment ofMethod, VerifiedIdentity identity, AuthState rules) {
        if (identity.error() != null && rules.isEnabled()) {
            return identity.mayBeValidLater() ? Moment.CURRENT : Moment.OWN;
        }
        if (ofMethod == Moment.OF_ANSWER) {
            return rules.checkAuthenticated(identity.principal()).isPresent() ? Moment.CURRENT_IF_LED : Moment.OWN;
        }
        return ofMethod;
    }

    private static Status judge(MethodAccess access, Credentials caller, View view) {
        return access.check(caller, view).map(EtcdErrors::of).orElse(Status.OK);
    }
}
