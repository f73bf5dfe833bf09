package dev.binnacle.etcd.auth;

import dev.binnacle.etcd.api.AuthRoleGetRequest;
import dev.binnacle.etcd.api.AuthRoleGetResponse;
import dev.binnacle.etcd.api.AuthRoleListRequest;
import dev.binnacle.etcd.api.AuthRoleListResponse;
import dev.binnacle.etcd.api.AuthStatusRequest;
import dev.binnacle.etcd.api.AuthStatusResponse;
import dev.binnacle.etcd.api.AuthUserGetRequest;
import dev.binnacle.etcd.api.AuthUserGetResponse;
import dev.binnacle.etcd.api.AuthUserListRequest;
import dev.binnacle.etcd.api.AuthUserListResponse;
import dev.binnacle.etcd.api.Permission;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.store.AuthRole;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.mvcc.View;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads users and roles. Root may read all of them, other users only themselves and their own roles. */
public final class AuthQueries {
    /** The permission of the role root, which is not stored. */
    private static final Permission ROOT_PERMISSION = Permission.newBuilder()
            .setPermType(Permission.Type.READWRITE)
            .setRangeEnd(ResponseMapper.bytes(KeyRange.all().end()))
            .build();

    private final MemberApi member;
    private final ResponseMapper responseMapper;

    public AuthQueries(ServiceContext context) {
        this.member = context.member();
        this.responseMapper = context.responseMapper();
    }

    void status(AuthStatusRequest request, UnaryCall<AuthStatusResponse> call) {
        member.linearizableView(call.<View>onResult(view -> call.send(AuthStatusResponse.newBuilder()
                .setHeader(responseMapper.header(view.revision()))
                .setEnabled(view.authState().isEnabled())
                .setAuthRevision(view.authState().revision())
                .build())));
    }

    void getUser(AuthUserGetRequest request, UnaryCall<AuthUserGetResponse> call) {
        member.linearizableView(call.<View>onResult(view -> {
            AuthUser user = view.authState().user(request.getName());
            if (!call.admitsIn(view, rootOr(view, request.getName()::equals))) {
                return;
            }
            if (user == null) {
                call.fail(EtcdErrors.of(StoreError.USER_NOT_FOUND));
                return;
            }
            call.send(AuthUserGetResponse.newBuilder()
                    .setHeader(responseMapper.header(view.revision()))
                    .addAllRoles(user.roles())
                    .build());
        }));
    }

    void getRole(AuthRoleGetRequest request, UnaryCall<AuthRoleGetResponse> call) {
        member.linearizableView(call.<View>onResult(view -> {
            Predicate<String> hasRole = name -> {
                AuthUser requester = view.authState().user(name);
                return requester != null && requester.roles().contains(request.getRole());
            };
            AuthRole role = view.authState().role(request.getRole());
            if (!call.admitsIn(view, rootOr(view, hasRole))) {
                return;
            }
            if (role == null) {
                call.fail(EtcdErrors.of(StoreError.ROLE_NOT_FOUND));
                return;
            }
            AuthRoleGetResponse.Builder response =
                    AuthRoleGetResponse.newBuilder().setHeader(responseMapper.header(view.revision()));
            if (role.name().equals(AuthUser.ROOT)) {
                response.addPerm(ROOT_PERMISSION);
            } else {
                role.permissions().forEach(permission -> response.addPerm(permissionMessage(permission)));
            }
            call.send(response.build());
        }));
    }

    void listUsers(AuthUserListRequest request, UnaryCall<AuthUserListResponse> call) {
        member.linearizableView(call.onView(view -> {
            AuthUserListResponse.Builder response =
                    AuthUserListResponse.newBuilder().setHeader(responseMapper.header(view.revision()));
            view.authState().users().forEach(user -> response.addUsers(user.name()));
            call.send(response.build());
        }));
    }

    void listRoles(AuthRoleListRequest request, UnaryCall<AuthRoleListResponse> call) {
        member.linearizableView(call.onView(view -> {
            AuthRoleListResponse.Builder response =
                    AuthRoleListResponse.newBuilder().setHeader(responseMapper.header(view.revision()));
            view.authState().roles().forEach(role -> response.addRoles(role.name()));
            call.send(response.build());
        }));
    }

    private static Credentials.Requirement rootOr(View view, Predicate<String> isOwner) {
        return principal -> isOwner.test(principal.user())
                ? Optional.empty()
                : view.authState().checkRoot(principal);
    }

    private static Permission permissionMessage(dev.binnacle.store.Permission permission) {
        return Permission.newBuilder()
                .setPermTypeValue(permission.kind().ordinal())
                .setKey(ResponseMapper.bytes(permission.keys().key()))
                .setRangeEnd(ResponseMapper.bytes(permission.keys().end()))
                .build();
    }
}
