package dev.binnacle.simulation.client;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.AuthDisableRequest;
import dev.binnacle.etcd.api.AuthEnableRequest;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.AuthRoleDeleteRequest;
import dev.binnacle.etcd.api.AuthRoleGrantPermissionRequest;
import dev.binnacle.etcd.api.AuthRoleRevokePermissionRequest;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserChangePasswordRequest;
import dev.binnacle.etcd.api.AuthUserDeleteRequest;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.etcd.api.AuthUserRevokeRoleRequest;
import dev.binnacle.etcd.api.Permission;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.scenario.SimulationRandom;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Turns authentication on, and then keeps changing users, passwords and roles, one request at a time. */
final class Administrator {
    static final List<String> USERS = List.of("root", "ann", "bob");
    private static final List<String> ROLES = List.of("staff", "guest");

    private final Deque<Step> steps = new ArrayDeque<>();
    private final Map<String, ChosenPassword> passwords = new HashMap<>();
    private final Consumer<String> onChanged;
    private String affectedUser = "root";
    private int passwordCount;
    private boolean isBusy;

    private interface Step {
        void send(Machine machine, Consumer<Status> onEnd);
    }

    /** @param onChanged gets a user whom a change may concern, as soon as the change is acknowledged */
    Administrator(Consumer<String> onChanged) {
        this.onChanged = onChanged;
        addUser("root", newPassword("root"));
        grantRole("root", "root");
        addRole("staff");
        addUser("ann", newPassword("ann"));
        grantRole("ann", "staff");
        enable();
        addRole("guest");
        addUser("bob", newPassword("bob"));
        grantRole("bob", "guest");
    }

    /** The password that was chosen last. It may not be set yet. */
    ChosenPassword passwordOf(String user) {
        return passwords.getOrDefault(user, new ChosenPassword(""));
    }

    /** Goes on with the change that a fault has interrupted, or begins a new one. */
    void act(Machine machine, SimulationRandom random) {
        if (!isBusy) {
            if (steps.isEmpty()) {
                plan(random);
            }
            sendNext(machine);
        }
    }

    private void sendNext(Machine machine) {
        isBusy = !steps.isEmpty();
        if (isBusy) {
            steps.element().send(machine, status -> {
                isBusy = false;
                if (status.isOk() || status.getCode() == Status.Code.FAILED_PRECONDITION) {
                    steps.remove();
                    onChanged.accept(affectedUser);
                    sendNext(machine);
                }
            });
        }
    }

    private void plan(SimulationRandom random) {
        String user = random.pick(USERS.subList(1, USERS.size()));
        String role = random.pick(ROLES);
        String prefix = random.pick(UserRequests.PREFIXES);
        affectedUser = user;
        switch (random.nextInt(16)) {
            case 0, 1, 2 -> grant(role, prefix, Permission.Type.forNumber(Math.min(2, random.nextInt(4))));
            case 3, 4 -> revoke(role, prefix);
            case 5 -> grantRole(user, random.nextBoolean(0.3) ? "root" : role);
            case 6 ->
                step(
                        AuthGrpc.getUserRevokeRoleMethod(),
                        AuthUserRevokeRoleRequest.newBuilder()
                                .setName(user)
                                .setRole(random.nextBoolean(0.5) ? "root" : role)
                                .build());
            case 7 -> {
                step(
                        AuthGrpc.getUserDeleteMethod(),
                        AuthUserDeleteRequest.newBuilder().setName(user).build());
                addUser(user, anyPassword(user, random));
                grantRole(user, role);
            }
            case 8 -> {
                step(
                        AuthGrpc.getRoleDeleteMethod(),
                        AuthRoleDeleteRequest.newBuilder().setRole(role).build());
                addRole(role);
                grantRole(user, role);
            }
            case 9 -> {
                step(
                        AuthGrpc.getAuthDisableMethod(),
                        AuthDisableRequest.newBuilder().build());
                enable();
            }
            case 10 -> { // as tools for provisioning widen a right
                revoke(role, prefix);
                grant(role, prefix, Permission.Type.READWRITE);
            }
            default -> {
                affectedUser = random.pick(USERS);
                setPassword(affectedUser, anyPassword(affectedUser, random));
            }
        }
    }

    private ChosenPassword anyPassword(String user, SimulationRandom random) {
        return random.nextBoolean(0.3) ? passwordOf(user) : newPassword(user);
    }

    private ChosenPassword newPassword(String user) {
        ChosenPassword password = new ChosenPassword("password" + ++passwordCount);
        passwords.put(user, password);
        return password;
    }

    private void setPassword(String user, ChosenPassword password) {
        step(
                AuthGrpc.getUserChangePasswordMethod(),
                AuthUserChangePasswordRequest.newBuilder()
                        .setName(user)
                        .setPassword(password.text)
                        .build(),
                password::onLostAttempt);
    }

    private void revoke(String role, String prefix) {
        step(
                AuthGrpc.getRoleRevokePermissionMethod(),
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(role)
                        .setKey(Calls.bytes(prefix))
                        .setRangeEnd(endOf(prefix))
                        .build());
    }

    private void enable() {
        step(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.newBuilder().build());
    }

    private void addUser(String user, ChosenPassword password) {
        step(
                AuthGrpc.getUserAddMethod(),
                AuthUserAddRequest.newBuilder()
                        .setName(user)
                        .setPassword(password.text)
                        .build(),
                password::onLostAttempt);
    }

    private void addRole(String role) {
        step(
                AuthGrpc.getRoleAddMethod(),
                AuthRoleAddRequest.newBuilder().setName(role).build());
        grant(role, UserRequests.PREFIXES.get(ROLES.indexOf(role)), Permission.Type.READWRITE);
    }

    private void grantRole(String user, String role) {
        step(
                AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user)
                        .setRole(role)
                        .build());
    }

    private void grant(String role, String prefix, Permission.Type type) {
        step(
                AuthGrpc.getRoleGrantPermissionMethod(),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(role)
                        .setPerm(Permission.newBuilder()
                                .setPermType(type)
                                .setKey(Calls.bytes(prefix))
                                .setRangeEnd(endOf(prefix)))
                        .build());
    }

    private static ByteString endOf(String prefix) {
        return Calls.bytes(prefix + "~");
    }

    private <Q, R> void step(MethodDescriptor<Q, R> method, Q request) {
        step(method, request, () -> {});
    }

    private <Q, R> void step(MethodDescriptor<Q, R> method, Q request, Runnable onFailure) {
        steps.add((machine, onEnd) -> Calls.asRoot(machine, method, request, (response, status) -> {
            if (!status.isOk()) {
                onFailure.run();
            }
            onEnd.accept(status);
        }));
    }
}
