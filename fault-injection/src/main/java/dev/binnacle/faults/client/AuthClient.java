package dev.binnacle.faults.client;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.AuthDisableRequest;
import dev.binnacle.etcd.api.AuthEnableRequest;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.AuthRoleGetRequest;
import dev.binnacle.etcd.api.AuthRoleGrantPermissionRequest;
import dev.binnacle.etcd.api.AuthRoleListRequest;
import dev.binnacle.etcd.api.AuthStatusRequest;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserGetRequest;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.etcd.api.AuthUserListRequest;
import dev.binnacle.etcd.api.Permission;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;

/**
 * Manages users through one connection. Each user has a role of the same name, and the name as password. All methods
 * may be repeated, and throw a {@link StatusRuntimeException} if a request fails.
 */
public record AuthClient(MemberClient member) {
    public static final String ROOT = "root";

    private static final long TIMEOUT_MS = 3_000;

    /**
     * Makes the connection send its further requests as this user.
     *
     * @return false if authentication is not enabled
     */
    public boolean logIn(String user) {
        member.useToken("");
        try {
            member.useToken(tokenOf(user));
            return true;
        } catch (StatusRuntimeException e) {
            requireRefusal(e, "authentication is not enabled");
            return false;
        }
    }

    /** Adds a user and its role, which has no permissions unless it is that of root. */
    public void addUser(String user) {
        unlessItExists(() ->
                stub().roleAdd(AuthRoleAddRequest.newBuilder().setName(user).build()));
        unlessItExists(() -> stub().userAdd(AuthUserAddRequest.newBuilder()
                .setName(user)
                .setPassword(user)
                .build()));
        stub().userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                .setUser(user)
                .setRole(user)
                .build());
    }

    /** Lets the user read and write the key. */
    public void grant(String user, String key) {
        Permission.Builder permission =
                Permission.newBuilder().setPermType(Permission.Type.READWRITE).setKey(ByteString.copyFromUtf8(key));
        stub().roleGrantPermission(AuthRoleGrantPermissionRequest.newBuilder()
                .setName(user)
                .setPerm(permission)
                .build());
    }

    /** Returns false if the member cannot log anybody in now. */
    public boolean tryToLogInAsRoot() {
        try {
            useToken(tokenOf(ROOT));
            return true;
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    /** Returns a token, and leaves that of the connection alone. */
    public String tokenOf(String user) {
        return member.tokenOf(user, user, TIMEOUT_MS);
    }

    public void useToken(String token) {
        member.useToken(token);
    }

    /** All users with their roles and all roles with their permissions, as this member has them. */
    public List<String> describeAll() {
        List<String> lines = new ArrayList<>();
        for (String user :
                stub().userList(AuthUserListRequest.getDefaultInstance()).getUsersList()) {
            lines.add("user " + user + " "
                    + stub().userGet(AuthUserGetRequest.newBuilder()
                                    .setName(user)
                                    .build())
                            .getRolesList());
        }
        for (String role :
                stub().roleList(AuthRoleListRequest.getDefaultInstance()).getRolesList()) {
            lines.add("role " + role + " "
                    + stub()
                            .roleGet(AuthRoleGetRequest.newBuilder()
                                    .setRole(role)
                                    .build())
                            .getPermList()
                            .stream()
                            .map(each ->
                                    each.getPermType() + " " + each.getKey().toStringUtf8())
                            .toList());
        }
        lines.add("auth revision "
                + stub().authStatus(AuthStatusRequest.getDefaultInstance()).getAuthRevision());
        return lines;
    }

    public void enable() {
        stub().authEnable(AuthEnableRequest.getDefaultInstance());
    }

    public void disable() {
        if (logIn(ROOT)) {
            stub().authDisable(AuthDisableRequest.getDefaultInstance());
        }
    }

    public AuthGrpc.AuthBlockingStub stub() {
        return member.auth(TIMEOUT_MS);
    }

    private static void unlessItExists(Runnable addition) {
        try {
            addition.run();
        } catch (StatusRuntimeException e) {
            requireRefusal(e, "already exists");
        }
    }

    private static void requireRefusal(StatusRuntimeException error, String reason) {
        if (error.getStatus().getCode() != Status.Code.FAILED_PRECONDITION
                || !String.valueOf(error.getStatus().getDescription()).contains(reason)) {
            throw error;
        }
    }
}
