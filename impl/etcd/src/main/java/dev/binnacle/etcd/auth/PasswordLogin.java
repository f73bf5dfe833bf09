package dev.binnacle.etcd.auth;

import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.AuthenticateResponse;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.CommandRunner;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.etcd.token.TokenProvider;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.mvcc.View;
import io.grpc.Status;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Exchanges a user name and a password for a token. */
public final class PasswordLogin {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final int TOKEN_PREFIX_LENGTH = 16;
    /** Bounds the retries when users or roles change during the password check. */
    private static final int ATTEMPTS_MAX = 10;

    private final MemberApi member;
    private final ResponseMapper responseMapper;
    private final CommandRunner commandRunner;
    private final TokenProvider tokenProvider;
    private final PasswordHasher passwordHasher;
    private final RandomGenerator random;
    private volatile boolean isStopping;

    public PasswordLogin(ServiceContext context, TokenProvider tokenProvider, PasswordHasher passwordHasher) {
        this.member = context.member();
        this.random = passwordHasher.random();
        this.responseMapper = context.responseMapper();
        this.commandRunner = context.commandRunner();
        this.tokenProvider = tokenProvider;
        this.passwordHasher = passwordHasher;
    }

    /**
     * Hands out no more tokens that a restart forgets. Go's client logs in as soon as its stream ends. It would keep
     * that token until this member is back, and then lose its watches for good.
     */
    public void stop() {
        isStopping = true;
    }

    void authenticate(AuthenticateRequest request, UnaryCall<AuthenticateResponse> call) {
        attempt(request, call, 1);
    }

    private void attempt(AuthenticateRequest request, UnaryCall<AuthenticateResponse> call, int attempt) {
        member.linearizableView(call.<View>onResult(view -> {
            AuthUser user = view.authState().user(request.getName());
            if (!view.authState().isEnabled()) {
                call.fail(EtcdErrors.of(StoreError.AUTH_NOT_ENABLED));
            } else if (user == null) {
                call.fail(EtcdErrors.of(StoreError.AUTH_FAILED));
            } else if (user.hasNoPassword()) {
                call.fail(EtcdErrors.NO_PASSWORD_USER);
            } else {

                checkPassword(user, request, call, () -> issueToken(view.authState(), request, call, attempt));
            }
        }));
    }

    private void checkPassword(AuthUser user, AuthenticateRequest request, UnaryCall<?> call, Runnable next) {
        passwordHasher.run(call, () -> {
            if (PasswordHasher.matches(user.password(), request.getPassword())) {
                next.run();
            } else {
                call.fail(EtcdErrors.of(StoreError.AUTH_FAILED));
            }
        });
    }

    /**
     * Issues a token. The password was checked in {@code rules}; if users or roles have
     * changed since, the login is repeated.
     */
    private void issueToken(
            AuthState rules, AuthenticateRequest request, UnaryCall<AuthenticateResponse> call, int attempt) {
        Optional<String> signed;
        try {
            signed = tokenProvider.issue(request.getName(), rules);
        } catch (IllegalStateException e) {
            call.fail(Refusal.INTERNAL_ERROR.status(Status.Code.UNKNOWN, e.getMessage()));
            return;
        }
        if (signed.isPresent()) {
            sendToken(signed.get(), member.view().revision(), call);
            return;
        }
        AuthCommand assignment = new AuthCommand.AssignToken(request.getName(), rules.revision(), randomTokenPrefix());
        commandRunner.run(call, assignment, 0, call.onResult(storeResponse -> {
            boolean isOutdated = storeResponse.result() instanceof Result.Refused refused
                    && refused.error() == StoreError.AUTH_OLD_REVISION;
            if (isStopping) {
                call.fail(EtcdErrors.STOPPED);
            } else if (isOutdated && attempt < ATTEMPTS_MAX) {
                attempt(request, call, attempt + 1);
            } else {
                call.handleStoreResponse(
                        storeResponse,
                        Result.Token.class,
                        (revision, assigned) -> sendToken(assigned.token(), revision, call));
            }
        }));
    }

    private void sendToken(String token, long revision, UnaryCall<AuthenticateResponse> call) {
        call.send(AuthenticateResponse.newBuilder()
                .setHeader(responseMapper.header(revision))
                .setToken(token)
                .build());
    }

    private String randomTokenPrefix() {
        return IntStream.generate(() -> random.nextInt(LETTERS.length()))
                .limit(TOKEN_PREFIX_LENGTH)
                .mapToObj(LETTERS::charAt)
                .map(String::valueOf)
                .collect(Collectors.joining());
    }
}
