package dev.binnacle.simulation.client;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.etcd.api.AuthEnableRequest;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.AuthRoleDeleteRequest;
import dev.binnacle.etcd.api.AuthRoleGetRequest;
import dev.binnacle.etcd.api.AuthRoleGrantPermissionRequest;
import dev.binnacle.etcd.api.AuthRoleListRequest;
import dev.binnacle.etcd.api.AuthRoleRevokePermissionRequest;
import dev.binnacle.etcd.api.AuthStatusRequest;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserChangePasswordRequest;
import dev.binnacle.etcd.api.AuthUserDeleteRequest;
import dev.binnacle.etcd.api.AuthUserGetRequest;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.etcd.api.AuthUserListRequest;
import dev.binnacle.etcd.api.AuthUserRevokeRoleRequest;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.Permission;
import dev.binnacle.etcd.api.UserAddOptions;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.spec.invariant.InvariantChecker;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.function.Consumer;

/**
 * An administrator who turns authentication on and changes the permissions of the user ann, and ann herself.
 * PermissionsHold: ann gets no linearizable access to a key unless she may have had the permission at some time during
 * the call.
 */
final class AuthClient {
    private static final String USER = "ann";
    private static final String ROLE = "writer";
    private static final String PASSWORD = "secret";
    private static final String PERMITTED_KEY = KeyValueClient.key(0);

    private final KeyValueClient keys;
    private final InvariantChecker invariants;
    private int setUpCount;
    private boolean isChanging;
    private String token = "";
    private boolean isEnabled;
    private boolean mayBePermitted;
    private boolean isGrantOutstanding;
    /** Counts the calls that may widen what ann can do. */
    private long grantCount;

    AuthClient(KeyValueClient keys, InvariantChecker invariants) {
        this.keys = keys;
        this.invariants = invariants;
    }

    /** The next step of the administrator. She waits for each response. */
    void administer(Machine machine, long which) {
        if (isChanging) {
            return;
        }
        isChanging = true;
        if (isEnabled) {
            change(machine, which);
        } else {
            setUp(machine);
        }
    }

    private void setUp(Machine machine) {
        Consumer<Status> next = status -> {
            if (status.isOk() || Calls.says(status, "already exists")) {
                isEnabled = ++setUpCount > 5;
                administer(machine, 0);
            }
        };
        UserAddOptions noPassword =
                UserAddOptions.newBuilder().setNoPassword(true).build();
        switch (setUpCount) {
            case 0 ->
                send(
                        machine,
                        AuthGrpc.getUserAddMethod(),
                        AuthUserAddRequest.newBuilder()
                                .setName("root")
                                .setOptions(noPassword)
                                .build(),
                        next);
            case 1 ->
                send(
                        machine,
                        AuthGrpc.getUserGrantRoleMethod(),
                        AuthUserGrantRoleRequest.newBuilder()
                                .setUser("root")
                                .setRole("root")
                                .build(),
                        next);
            case 2 ->
                send(
                        machine,
                        AuthGrpc.getUserAddMethod(),
                        AuthUserAddRequest.newBuilder()
                                .setName(USER)
                                .setPassword(PASSWORD)
                                .build(),
                        next);
            case 3 ->
                send(
                        machine,
                        AuthGrpc.getRoleAddMethod(),
                        AuthRoleAddRequest.newBuilder().setName(ROLE).build(),
                        next);
            case 4 ->
                send(
                        machine,
                        AuthGrpc.getUserGrantRoleMethod(),
                        AuthUserGrantRoleRequest.newBuilder()
                                .setUser(USER)
                                .setRole(ROLE)
                                .build(),
                        next);
            default -> send(machine, AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance(), next);
        }
    }

    private void change(Machine machine, long which) {
        switch ((int) (which % 8)) {
            case 0, 1 -> grant(machine);
            case 2, 3 ->
                send(
                        machine,
                        AuthGrpc.getRoleRevokePermissionMethod(),
                        AuthRoleRevokePermissionRequest.newBuilder()
                                .setRole(ROLE)
                                .setKey(Calls.bytes(PERMITTED_KEY))
                                .build(),
                        status -> mayBePermitted &= !status.isOk() || isGrantOutstanding);
            case 4, 5 -> logIn(machine);
            case 6 -> list(machine);
            default -> changeOthers(machine);
        }
    }

    /** A grant without a response may take effect at any later time. */
    private void grant(Machine machine) {
        mayBePermitted = true;
        grantCount++;
        Permission permission = Permission.newBuilder()
                .setPermType(Permission.Type.READWRITE)
                .setKey(Calls.bytes(PERMITTED_KEY))
                .build();
        send(
                machine,
                AuthGrpc.getRoleGrantPermissionMethod(),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(ROLE)
                        .setPerm(permission)
                        .build(),
                status -> isGrantOutstanding |= !Calls.isRefusal(status));
    }

    private void logIn(Machine machine) {
        Calls.asRoot(
                machine,
                AuthGrpc.getAuthenticateMethod(),
                AuthenticateRequest.newBuilder()
                        .setName(USER)
                        .setPassword("wrong")
                        .build(),
                (response, status) -> {
                    if (response != null) {
                        invariants.reportViolation("PermissionsHold", "ann has logged in with a wrong password");
                    }
                });
        Calls.asRoot(
                machine,
                AuthGrpc.getAuthenticateMethod(),
                AuthenticateRequest.newBuilder()
                        .setName(USER)
                        .setPassword(PASSWORD)
                        .build(),
                (response, status) -> {
                    token = response == null ? token : response.getToken();
                    isChanging = false;
                });
    }

    private void list(Machine machine) {
        Calls.asRoot(machine, AuthGrpc.getAuthStatusMethod(), AuthStatusRequest.getDefaultInstance());
        Calls.asRoot(machine, AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance());
        Calls.asRoot(machine, AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance());
        Calls.asRoot(
                machine,
                AuthGrpc.getUserGetMethod(),
                AuthUserGetRequest.newBuilder().setName(USER).build());
        send(
                machine,
                AuthGrpc.getRoleGetMethod(),
                AuthRoleGetRequest.newBuilder().setRole(ROLE).build(),
                status -> {});
    }

    /** Changes that leave ann's permissions alone, but make the revision of her calls old. */
    private void changeOthers(Machine machine) {
        Calls.asRoot(
                machine,
                AuthGrpc.getRoleAddMethod(),
                AuthRoleAddRequest.newBuilder().setName("other").build());
        Calls.asRoot(
                machine,
                AuthGrpc.getUserRevokeRoleMethod(),
                AuthUserRevokeRoleRequest.newBuilder()
                        .setName(USER)
                        .setRole("other")
                        .build());
        Calls.asRoot(
                machine,
                AuthGrpc.getRoleDeleteMethod(),
                AuthRoleDeleteRequest.newBuilder().setRole("other").build());
        Calls.asRoot(
                machine,
                AuthGrpc.getUserDeleteMethod(),
                AuthUserDeleteRequest.newBuilder().setName("nobody").build());
        send(
                machine,
                AuthGrpc.getUserChangePasswordMethod(),
                AuthUserChangePasswordRequest.newBuilder()
                        .setName(USER)
                        .setPassword(PASSWORD)
                        .build(),
                status -> {});
    }

    private <Q, R> void send(Machine machine, MethodDescriptor<Q, R> method, Q request, Consumer<Status> onEnd) {
        Calls.asRoot(machine, method, request, (response, status) -> {
            isChanging = false;
            onEnd.accept(status);
        });
    }

    /** Ann writes or reads one of the first two keys, with her token or her certificate. */
    void access(Machine machine, long which) {
        String key = KeyValueClient.key(which % 2);
        Caller ann = which % 3 == 0 || token.isEmpty() ? new Caller(USER, "", false) : new Caller("", token, false);
        boolean wasForbidden = isEnabled && !(mayBePermitted && key.equals(PERMITTED_KEY));
        long grantCountBefore = grantCount;
        Consumer<Status> check = status -> {
            if (status.isOk() && wasForbidden && (grantCount == grantCountBefore || !key.equals(PERMITTED_KEY))) {
                invariants.reportViolation(
                        "PermissionsHold",
                        "m" + machine.number() + " lets ann access the key " + key + " without a permission");
            }
        };
        if (which % 4 < 2) {
            keys.put(machine, ann, key, 0, check);
        } else {
            keys.range(machine, ann, new EtcdRequest.Range(key, EtcdRequest.SINGLE, 0, 0, false), check);
        }
    }
}
