package dev.binnacle.simulation.conformance;

import dev.binnacle.etcd.api.AuthGrpc;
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
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.AuthenticateResponse;
import dev.binnacle.etcd.api.Permission;
import dev.binnacle.simulation.scenario.SimulationRandom;
import java.util.List;
import java.util.Optional;

/** The methods of the Auth service that read users and roles, and the login. */
record AuthQuerySteps(ClientSession session, ClusterModel model) {
    private static final Permission OF_ROOT = Permission.newBuilder()
            .setPermType(Permission.Type.READWRITE)
            .setRangeEnd(ClientSession.bytes("\0"))
            .build();

    private ModelPermissions auth() {
        return model.permissions();
    }

    void perform(ClientSession.Endpoint at, SimulationRandom random) {
        switch (random.between(0, 7)) {
            case 0 -> status(at);
            case 1 -> getUser(at, random.pick(AuthSteps.USERS));
            case 2 -> getRole(at, random.pick(AuthSteps.ROLES));
            case 3 -> list(at);
            default -> logIn(at, random.pick(AuthSteps.USERS), random.pick(AuthSteps.PASSWORDS));
        }
    }

    void compareAll(ClientSession.Endpoint at) {
        status(at);
        list(at);
        auth().accounts().keySet().forEach(user -> getUser(at, user));
        auth().roles().keySet().forEach(role -> getRole(at, role));
    }

    private void status(ClientSession.Endpoint at) {
        session.expect(
                at,
                AuthGrpc.getAuthStatusMethod(),
                AuthStatusRequest.getDefaultInstance(),
                actual -> AuthStatusResponse.newBuilder()
                        .setHeader(model.keySpace().header())
                        .setEnabled(auth().isEnabled())
                        .setAuthRevision(auth().revision())
                        .build());
    }

    private void getUser(ClientSession.Endpoint at, String user) {
        AuthUserGetRequest request =
                AuthUserGetRequest.newBuilder().setName(user).build();
        session.expect(at, AuthGrpc.getUserGetMethod(), request, actual -> {
            if (!auth().requireUser(at.caller()).equals(user)) {
                auth().requireRoot(at.caller());
            }
            return AuthUserGetResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .addAllRoles(auth().requireAccount(user).roles())
                    .build();
        });
    }

    private void getRole(ClientSession.Endpoint at, String role) {
        AuthRoleGetRequest request =
                AuthRoleGetRequest.newBuilder().setRole(role).build();
        session.expect(at, AuthGrpc.getRoleGetMethod(), request, actual -> {
            if (!auth().rolesOf(auth().requireUser(at.caller())).contains(role)) {
                auth().requireRoot(at.caller());
            }
            List<Permission> granted = auth().requireRole(role);
            return AuthRoleGetResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .addAllPerm(role.equals(ModelPermissions.ROOT) ? List.of(OF_ROOT) : granted)
                    .build();
        });
    }

    private void list(ClientSession.Endpoint at) {
        session.expect(at, AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance(), actual -> {
            auth().requireRoot(at.caller());
            return AuthUserListResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .addAllUsers(auth().accounts().keySet())
                    .build();
        });
        session.expect(at, AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance(), actual -> {
            auth().requireRoot(at.caller());
            return AuthRoleListResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .addAllRoles(auth().roles().keySet())
                    .build();
        });
    }

    private void logIn(ClientSession.Endpoint at, String user, String password) {
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword(password)
                .build();
        session.expect(at, AuthGrpc.getAuthenticateMethod(), request, actual -> {
            ModelPermissions.Account account = auth().accounts().get(user);
            ExpectedError.throwIf(!auth().isEnabled(), "authentication is not enabled");
            ExpectedError.throwIf(account != null && account.password().isEmpty(), "no password user");
            ExpectedError.throwIf(
                    account == null || !account.password().equals(Optional.of(password)),
                    "invalid user ID or password");
            boolean isNew = auth().usersByToken().put(actual.getToken(), user) == null;
            return AuthenticateResponse.newBuilder()
                    .setHeader(model.keySpace().header())
                    .setToken(
                            isNew && actual.getToken().matches("[a-zA-Z]{16}\\.\\d+") ? actual.getToken() : "a new one")
                    .build();
        });
    }
}
