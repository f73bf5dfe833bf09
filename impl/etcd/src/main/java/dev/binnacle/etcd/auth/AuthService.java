package dev.binnacle.etcd.auth;

import com.google.protobuf.Message;
import dev.binnacle.etcd.api.AuthDisableRequest;
import dev.binnacle.etcd.api.AuthDisableResponse;
import dev.binnacle.etcd.api.AuthEnableRequest;
import dev.binnacle.etcd.api.AuthEnableResponse;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.AuthRoleAddResponse;
import dev.binnacle.etcd.api.AuthRoleDeleteRequest;
import dev.binnacle.etcd.api.AuthRoleDeleteResponse;
import dev.binnacle.etcd.api.AuthRoleGrantPermissionRequest;
import dev.binnacle.etcd.api.AuthRoleGrantPermissionResponse;
import dev.binnacle.etcd.api.AuthRoleRevokePermissionRequest;
import dev.binnacle.etcd.api.AuthRoleRevokePermissionResponse;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserAddResponse;
import dev.binnacle.etcd.api.AuthUserChangePasswordRequest;
import dev.binnacle.etcd.api.AuthUserChangePasswordResponse;
import dev.binnacle.etcd.api.AuthUserDeleteRequest;
import dev.binnacle.etcd.api.AuthUserDeleteResponse;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.etcd.api.AuthUserGrantRoleResponse;
import dev.binnacle.etcd.api.AuthUserRevokeRoleRequest;
import dev.binnacle.etcd.api.AuthUserRevokeRoleResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.CommandRunner;
import dev.binnacle.etcd.service.RequestMapper;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import io.grpc.ServerServiceDefinition;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The methods of etcd's Auth service that change users and roles. {@link AuthQueries} and {@link PasswordLogin} handle
 * the others.
 */
public final class AuthService {
    private static final byte[] NO_PASSWORD = {};

    private final MemberApi member;
    private final ResponseMapper responseMapper;
    private final CommandRunner commandRunner;
    private final PasswordHasher passwordHasher;

    public AuthService(ServiceContext context, PasswordHasher passwordHasher) {
        this.member = context.member();
        this.responseMapper = context.responseMapper();
        this.commandRunner = context.commandRunner();
        this.passwordHasher = passwordHasher;
    }

    public ServerServiceDefinition definition(MethodFactory methods, AuthQueries queries, PasswordLogin passwordLogin) {
        return ServerServiceDefinition.builder(AuthGrpc.SERVICE_NAME)
                .addMethod(methods.unary(AuthGrpc.getAuthEnableMethod(), this::enable))
                .addMethod(methods.unary(AuthGrpc.getAuthDisableMethod(), this::disable))
                .addMethod(methods.unary(AuthGrpc.getAuthStatusMethod(), queries::status))
                .addMethod(methods.unary(AuthGrpc.getAuthenticateMethod(), passwordLogin::authenticate))
                .addMethod(methods.unary(AuthGrpc.getUserAddMethod(), this::addUser))
                .addMethod(methods.unary(AuthGrpc.getUserGetMethod(), queries::getUser))
                .addMethod(methods.unary(AuthGrpc.getUserListMethod(), queries::listUsers))
                .addMethod(methods.unary(AuthGrpc.getUserDeleteMethod(), this::deleteUser))
                .addMethod(methods.unary(AuthGrpc.getUserChangePasswordMethod(), this::changePassword))
                .addMethod(methods.unary(AuthGrpc.getUserGrantRoleMethod(), this::grantRole))
                .addMethod(methods.unary(AuthGrpc.getUserRevokeRoleMethod(), this::revokeRole))
                .addMethod(methods.unary(AuthGrpc.getRoleAddMethod(), this::addRole))
                .addMethod(methods.unary(AuthGrpc.getRoleGetMethod(), queries::getRole))
                .addMethod(methods.unary(AuthGrpc.getRoleListMethod(), queries::listRoles))
                .addMethod(methods.unary(AuthGrpc.getRoleDeleteMethod(), this::deleteRole))
                .addMethod(methods.unary(AuthGrpc.getRoleGrantPermissionMethod(), this::grantPermission))
                .addMethod(methods.unary(AuthGrpc.getRoleRevokePermissionMethod(), this::revokePermission))
                .build();
    }

    private void enable(AuthEnableRequest request, UnaryCall<AuthEnableResponse> call) {
        runCommand(
                new AuthCommand.Enable(),
                request,
                call,
                header -> AuthEnableResponse.newBuilder().setHeader(header).build());
    }

    private void disable(AuthDisableRequest request, UnaryCall<AuthDisableResponse> call) {
        runCommand(
                new AuthCommand.Disable(),
                request,
                call,
                header -> AuthDisableResponse.newBuilder().setHeader(header).build());
    }

    private void addUser(AuthUserAddRequest request, UnaryCall<AuthUserAddResponse> call) {
        boolean hasNoPassword = request.getOptions().getNoPassword();
        Consumer<byte[]> next = password -> runCommand(
                new AuthCommand.AddUser(request.getName(), password, hasNoPassword),
                request,
                call,
                header -> AuthUserAddResponse.newBuilder().setHeader(header).build());
        if (hasNoPassword) {
            next.accept(NO_PASSWORD);
        } else {
            hashPassword(request.getName(), request.getPassword(), call, next);
        }
    }

    private void deleteUser(AuthUserDeleteRequest request, UnaryCall<AuthUserDeleteResponse> call) {
        runCommand(
                new AuthCommand.DeleteUser(request.getName()),
                request,
                call,
                header -> AuthUserDeleteResponse.newBuilder().setHeader(header).build());
    }

    /** The request has a password or, as in etcd, its hash. An empty hash disables logins of the user. */
    private void changePassword(AuthUserChangePasswordRequest request, UnaryCall<AuthUserChangePasswordResponse> call) {
        Consumer<byte[]> next = password -> runCommand(
                new AuthCommand.ChangePassword(request.getName(), password),
                request,
                call,
                header -> AuthUserChangePasswordResponse.newBuilder()
                        .setHeader(header)
                        .build());
        if (!request.getPassword().isEmpty()) {
            hashPassword(request.getName(), request.getPassword(), call, next);
            return;
        }
        try {
            next.accept(Base64.getDecoder().decode(request.getHashedPassword()));
        } catch (IllegalArgumentException malformed) {
            call.fail(EtcdErrors.NO_PASSWORD_USER);
        }
    }

    private void grantRole(AuthUserGrantRoleRequest request, UnaryCall<AuthUserGrantRoleResponse> call) {
        runCommand(
                new AuthCommand.GrantRole(request.getUser(), request.getRole()),
                request,
                call,
                header ->
                        AuthUserGrantRoleResponse.newBuilder().setHeader(header).build());
    }

    private void revokeRole(AuthUserRevokeRoleRequest request, UnaryCall<AuthUserRevokeRoleResponse> call) {
        runCommand(
                new AuthCommand.RevokeRole(request.getName(), request.getRole()),
                request,
                call,
                header -> AuthUserRevokeRoleResponse.newBuilder()
                        .setHeader(header)
                        .build());
    }

    private void addRole(AuthRoleAddRequest request, UnaryCall<AuthRoleAddResponse> call) {
        runCommand(
                new AuthCommand.AddRole(request.getName()),
                request,
                call,
                header -> AuthRoleAddResponse.newBuilder().setHeader(header).build());
    }

    private void deleteRole(AuthRoleDeleteRequest request, UnaryCall<AuthRoleDeleteResponse> call) {
        runCommand(
                new AuthCommand.DeleteRole(request.getRole()),
                request,
                call,
                header -> AuthRoleDeleteResponse.newBuilder().setHeader(header).build());
    }

    private void grantPermission(
            AuthRoleGrantPermissionRequest request, UnaryCall<AuthRoleGrantPermissionResponse> call)
            throws InvalidRequestException {
        if (!request.hasPerm()) {
            throw new InvalidRequestException(EtcdErrors.PERMISSION_NOT_GIVEN);
        }
        Permission.Kind kind = switch (request.getPerm().getPermType()) {
            case READ -> Permission.Kind.READ;
            case WRITE -> Permission.Kind.WRITE;
            case READWRITE -> Permission.Kind.READWRITE;
            case UNRECOGNIZED -> throw new InvalidRequestException(EtcdErrors.PERMISSION_NOT_GIVEN);
        };
        Permission permission = new Permission(
                kind,
                RequestMapper.keys(request.getPerm().getKey(), request.getPerm().getRangeEnd()));
        runCommand(
                new AuthCommand.GrantPermission(request.getName(), permission),
                request,
                call,
                header -> AuthRoleGrantPermissionResponse.newBuilder()
                        .setHeader(header)
                        .build());
    }

    private void revokePermission(
            AuthRoleRevokePermissionRequest request, UnaryCall<AuthRoleRevokePermissionResponse> call) {
        runCommand(
                new AuthCommand.RevokePermission(
                        request.getRole(), RequestMapper.keys(request.getKey(), request.getRangeEnd())),
                request,
                call,
                header -> AuthRoleRevokePermissionResponse.newBuilder()
                        .setHeader(header)
                        .build());
    }

    private void hashPassword(String user, String password, UnaryCall<?> call, Consumer<byte[]> next) {
        if (password.getBytes(StandardCharsets.UTF_8).length > PasswordHasher.BYTES_MAX) {
            call.fail(EtcdErrors.PASSWORD_TOO_LONG);
            return;
        }
        List<byte[]> earlierHashes = member.view().authState().recentPasswords(user);
        passwordHasher.run(call, () -> next.accept(passwordHasher.hash(password, earlierHashes)));
    }

    /** May be called on any thread. */
    private <R> void runCommand(
            AuthCommand command, Message request, UnaryCall<R> call, Function<ResponseHeader, R> response) {
        Command proposed = call.withPrincipal(command);
        commandRunner.run(
                proposed instanceof Command.Authenticated
                        ? member.authReplicator(call.credentials().login())
                        : member.replicator(),
                proposed,
                request.getSerializedSize(),
                call.onStoreResult(
                        Result.Done.class,
                        (revision, done) -> call.send(response.apply(responseMapper.header(revision)))));
    }
}
