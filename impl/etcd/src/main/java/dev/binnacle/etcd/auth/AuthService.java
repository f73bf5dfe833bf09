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
import dev.binnacle.etcd.grpc.ServedMethod;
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
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;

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

    public List<ServedMethod<?, ?>> definition(
            MethodFactory methods, AuthQueries queries, PasswordLogin passwordLogin) {
        return List.of(
                methods.unary(AuthGrpc.getAuthEnableMethod(), this::enable),
                methods.unary(AuthGrpc.getAuthDisableMethod(), this::disable),
                methods.unary(AuthGrpc.getAuthStatusMethod(), queries::status),
                methods.unary(AuthGrpc.getAuthenticateMethod(), passwordLogin::authenticate),
                methods.unary(AuthGrpc.getUserAddMethod(), this::addUser),
                methods.unary(AuthGrpc.getUserGetMethod(), queries::getUser),
                methods.unary(AuthGrpc.getUserListMethod(), queries::listUsers),
                methods.unary(AuthGrpc.getUserDeleteMethod(), this::deleteUser),
                methods.unary(AuthGrpc.getUserChangePasswordMethod(), this::changePassword),
                methods.unary(AuthGrpc.getUserGrantRoleMethod(), this::grantRole),
                methods.unary(AuthGrpc.getUserRevokeRoleMethod(), this::revokeRole),
                methods.unary(AuthGrpc.getRoleAddMethod(), this::addRole),
                methods.unary(AuthGrpc.getRoleGetMethod(), queries::getRole),
                methods.unary(AuthGrpc.getRoleListMethod(), queries::listRoles),
                methods.unary(AuthGrpc.getRoleDeleteMethod(), this::deleteRole),
                methods.unary(AuthGrpc.getRoleGrantPermissionMethod(), this::grantPermission),
                methods.unary(AuthGrpc.getRoleRevokePermissionMethod(), this::revokePermission));
    }

    private void enable(AuthEnableRequest request, UnaryCall<AuthEnableResponse> call) {
        runCommand(new AuthCommand.Enable(), request, call);
    }

    private void disable(AuthDisableRequest request, UnaryCall<AuthDisableResponse> call) {
        runCommand(new AuthCommand.Disable(), request, call);
    }

    private void addUser(AuthUserAddRequest request, UnaryCall<AuthUserAddResponse> call) {
        boolean hasNoPassword = request.getOptions().getNoPassword();
        Consumer<byte[]> next = password ->
                runCommand(new AuthCommand.AddUser(request.getName(), password, hasNoPassword), request, call);
        if (hasNoPassword) {
            next.accept(NO_PASSWORD);
        } else {
            hashPassword(request.getName(), request.getPassword(), call, next);
        }
    }

    private void deleteUser(AuthUserDeleteRequest request, UnaryCall<AuthUserDeleteResponse> call) {
        runCommand(new AuthCommand.DeleteUser(request.getName()), request, call);
    }

    /** The request has a password or, as in etcd, its hash. An empty hash disables logins of the user. */
    private void changePassword(AuthUserChangePasswordRequest request, UnaryCall<AuthUserChangePasswordResponse> call) {
        Consumer<byte[]> next =
                password -> runCommand(new AuthCommand.ChangePassword(request.getName(), password), request, call);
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
        runCommand(new AuthCommand.GrantRole(request.getUser(), request.getRole()), request, call);
    }

    private void revokeRole(AuthUserRevokeRoleRequest request, UnaryCall<AuthUserRevokeRoleResponse> call) {
        runCommand(new AuthCommand.RevokeRole(request.getName(), request.getRole()), request, call);
    }

    private void addRole(AuthRoleAddRequest request, UnaryCall<AuthRoleAddResponse> call) {
        runCommand(new AuthCommand.AddRole(request.getName()), request, call);
    }

    private void deleteRole(AuthRoleDeleteRequest request, UnaryCall<AuthRoleDeleteResponse> call) {
        runCommand(new AuthCommand.DeleteRole(request.getRole()), request, call);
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
        runCommand(new AuthCommand.GrantPermission(request.getName(), permission), request, call);
    }

    private void revokePermission(
            AuthRoleRevokePermissionRequest request, UnaryCall<AuthRoleRevokePermissionResponse> call) {
        runCommand(
                new AuthCommand.RevokePermission(
                        request.getRole(), RequestMapper.keys(request.getKey(), request.getRangeEnd())),
                request,
                call);
    }

    private void hashPassword(String user, String password, UnaryCall<?> call, Consumer<byte[]> next) {
        if (password.getBytes(StandardCharsets.UTF_8).length > PasswordHasher.BYTES_MAX) {
            call.fail(EtcdErrors.PASSWORD_TOO_LONG);
            return;
        }
        List<byte[]> earlierHashes = member.view().authState().recentPasswords(user);
        passwordHasher.run(call, () -> next.accept(passwordHasher.hash(password, earlierHashes)));
    }

    /** The response has only a header. May be called on any thread. */
    private <R> void runCommand(AuthCommand command, Message request, UnaryCall<R> call) {
        Command proposed = call.withPrincipal(command);
        commandRunner.run(
                proposed instanceof Command.Authenticated
                        ? member.authReplicator(call.credentials().login())
                        : member.replicator(),
                call,
                proposed,
                request.getSerializedSize(),
                call.onStoreResult(
                        Result.Done.class,
                        (revision, done) -> call.send(responseMapper.onlyHeader(call.method(), revision))));
    }
}
