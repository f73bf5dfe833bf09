package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.ElectionGrpc;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LockGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.http.SharedPortNegotiator;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.etcd.token.TokenProvider;
import dev.binnacle.etcd.token.VerifiedIdentity;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.auth.AuthState;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.health.v1.HealthGrpc;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates callers by token or certificate and checks whether they may call a method at all. Permissions for keys
 * are checked later. While authentication is disabled, every caller is anonymous and passes.
 */
public final class Authenticator {
    private static final Metadata.Key<String> TOKEN_HEADER = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION_HEADER =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    /** Present in calls from etcd's JSON gateway. The client certificate is then the gateway's, not the user's. */
    private static final Metadata.Key<String> GATEWAY_HEADER =
            Metadata.Key.of("grpcgateway-accept", Metadata.ASCII_STRING_MARSHALLER);

    private static final String BEARER_PREFIX = "Bearer ";

    private static final Set<String> PUBLIC_METHODS =
            fullNames(AuthGrpc.getAuthenticateMethod(), AuthGrpc.getAuthStatusMethod());

    /**
     * Methods for every user. Changes of users and roles check their permission when they are applied. All methods not
     * listed here or in {@link #PUBLIC_METHODS} need root.
     */
    private static final Set<String> USER_METHODS = fullNames(
            KVGrpc.getRangeMethod(),
            KVGrpc.getRangeStreamMethod(),
            KVGrpc.getPutMethod(),
            KVGrpc.getDeleteRangeMethod(),
            KVGrpc.getTxnMethod(),
            WatchGrpc.getWatchMethod(),
            LeaseGrpc.getLeaseGrantMethod(),
            LeaseGrpc.getLeaseRevokeMethod(),
            LeaseGrpc.getLeaseKeepAliveMethod(),
            LeaseGrpc.getLeaseTimeToLiveMethod(),
            LeaseGrpc.getLeaseLeasesMethod(),
            ClusterGrpc.getMemberListMethod(),
            MaintenanceGrpc.getStatusMethod(),
            MaintenanceGrpc.getAlarmMethod(),
            LockGrpc.getLockMethod(),
            LockGrpc.getUnlockMethod(),
            ElectionGrpc.getCampaignMethod(),
            ElectionGrpc.getProclaimMethod(),
            ElectionGrpc.getLeaderMethod(),
            ElectionGrpc.getObserveMethod(),
            ElectionGrpc.getResignMethod(),
            AuthGrpc.getUserGetMethod(),
            AuthGrpc.getRoleGetMethod());

    private final MemberApi member;
    private final TokenProvider tokenProvider;
    private final boolean authenticatesByCertificate;

    public Authenticator(MemberApi member, AuthenticationConfig authentication) {
        this.member = member;
        this.tokenProvider = authentication.tokenProvider();
        this.authenticatesByCertificate = authentication.authenticatesByCertificate();
    }

    private static Set<String> fullNames(MethodDescriptor<?, ?>... methods) {
        return Arrays.stream(methods).map(MethodDescriptor::getFullMethodName).collect(Collectors.toUnmodifiableSet());
    }

    /** Receives the identity of the caller, or the error of a rejected call. */
    @FunctionalInterface
    public interface AuthenticationCallback {
        void accept(VerifiedIdentity identity, @Nullable Status error);
    }

    /** Whether authentication is enabled, as far as this member has applied. */
    boolean isRequired() {
        return member.view().authState().isEnabled();
    }

    /** Calls back at once or, if the token may be newer than this member's state, later on a thread of the member. */
    void authenticate(ServerCall<?, ?> call, Metadata headers, AuthenticationCallback callback) {
        String method = call.getMethodDescriptor().getFullMethodName();
        AuthState authState = member.view().authState();
        if (!authState.isEnabled() || isPublic(call.getMethodDescriptor())) {
            callback.accept(VerifiedIdentity.ANONYMOUS, null);
            return;
        }
        String token = token(headers);
        if (token == null) {
            authorize(certificateIdentity(call, headers, authState), method, authState, callback);
            return;
        }
        Optional<VerifiedIdentity> identity = tokenProvider.authenticate(token, authState.revision());
        if (identity.isEmpty()
                && tokenProvider.mayBeAssignedLater(token, member.view().appliedIndex())) {
            // A member issues a token after applying its assignment, so a linearizable view contains the assignment.
            member.linearizableView((view, failure) -> {
                if (view == null) {
                    callback.accept(
                            VerifiedIdentity.ANONYMOUS,
                            EtcdErrors.of(failure == null ? RequestFailure.STOPPED : failure));
                } else {
                    AuthState newerState = view.authState();
                    authorizeIfKnown(
                            tokenProvider.authenticate(token, newerState.revision()), method, newerState, callback);
                }
            });
        } else {
            authorizeIfKnown(identity, method, authState, callback);
        }
    }

    /** All methods of the health service are public. */
    private static boolean isPublic(MethodDescriptor<?, ?> method) {
        return PUBLIC_METHODS.contains(method.getFullMethodName())
                || HealthGrpc.SERVICE_NAME.equals(method.getServiceName());
    }

    private static @Nullable String token(Metadata headers) {
        String token = headers.get(TOKEN_HEADER);
        if (token == null) {
            token = headers.get(AUTHORIZATION_HEADER);
        }
        return token != null && token.startsWith(BEARER_PREFIX) ? token.substring(BEARER_PREFIX.length()) : token;
    }

    private VerifiedIdentity certificateIdentity(ServerCall<?, ?> call, Metadata headers, AuthState authState) {
        String commonName = call.getAttributes().get(SharedPortNegotiator.COMMON_NAME);
        return authenticatesByCertificate && commonName != null && !headers.containsKey(GATEWAY_HEADER)
                ? new VerifiedIdentity(new Principal(commonName, authState.revision()), true)
                : VerifiedIdentity.ANONYMOUS;
    }

    private static void authorizeIfKnown(
            Optional<VerifiedIdentity> identity, String method, AuthState authState, AuthenticationCallback callback) {
        if (identity.isPresent()) {
            authorize(identity.get(), method, authState, callback);
        } else {
            callback.accept(VerifiedIdentity.ANONYMOUS, EtcdErrors.INVALID_AUTH_TOKEN);
        }
    }

    private static void authorize(
            VerifiedIdentity identity, String method, AuthState authState, AuthenticationCallback callback) {
        Principal principal = identity.principalAt(authState);
        Optional<StoreError> error = USER_METHODS.contains(method)
                ? authState.checkAuthenticated(principal)
                : authState.checkRoot(principal);
        callback.accept(identity, error.map(EtcdErrors::of).orElse(null));
    }
}
