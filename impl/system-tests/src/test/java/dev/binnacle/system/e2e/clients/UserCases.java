package dev.binnacle.system.e2e.clients;

import static dev.binnacle.system.e2e.clients.Outcome.ERROR;
import static dev.binnacle.system.e2e.clients.Outcome.GOES_ON;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.refusal.Refusal;

/** Refusals and procedures of authentication. Whatever happens to ann, bob's programs must go on. */
final class UserCases {
    private UserCases() {}

    static void loginRequired(Trial trial) throws Exception {
        trial.enableAuthentication("bob");
        var other = trial.programs(0, "bob").hold("bob");
        Programs anonymous = trial.programs();
        anonymous.get("bob/k").expectError("user name is empty");
        anonymous
                .call(new Request<>(AuthGrpc.getAuthenticateMethod(), "name: 'bob' password: 'wrong'"))
                .expectError("authentication failed");
        other.expect(GOES_ON);
    }

    static void permissionDenied(Trial trial) throws Exception {
        trial.enableAuthentication("ann", "bob");
        var other = trial.programs(0, "bob").hold("bob");
        Programs ann = trial.programs(0, "ann");
        var leases = ann.lease("ann");
        ann.get("bob/k").expectError("permission denied");
        trial.administer(AuthGrpc.getUserRevokeRoleMethod(), "name: 'ann' role: 'ann'");
        trial.expectNoSpinning();
        other.expect(GOES_ON);
        leases.expect(ERROR);
    }

    static void watchRefused(Trial trial) throws Exception {
        trial.enableAuthentication("ann");
        Programs ann = trial.programs(0, "ann");
        var held = ann.hold("ann");
        ann.beginWatch("forbidden", trial.write("forbidden", 1), false).expectError("permission denied");
        held.expect(GOES_ON);
    }

    static void rightsChanged(Trial trial) throws Exception {
        trial.enableAuthentication("ann", "bob", "revoked");
        trial.administer(AuthGrpc.getUserGrantRoleMethod(), "user: 'ann' role: 'revoked'");
        Programs ann = trial.programs(0, "ann");
        var held = ann.hold("ann");
        var revoked = ann.watch("revoked/k");
        var other = trial.programs(0, "bob").hold("bob");
        var witness = Trial.witness(trial.plainClient(0).logIn("ann"), "revoked/k");
        trial.administer(AuthGrpc.getUserRevokeRoleMethod(), "name: 'ann' role: 'revoked'");
        revoked.write(1);
        held.expect(GOES_ON);
        other.expect(GOES_ON);
        revoked.expect(ERROR);
        witness.requireEnd(Refusal.RIGHTS_CHANGED, "permission denied");
    }

    /** Only Go's client accepts a password while authentication is off. */
    static void authEnable(Trial trial) throws Exception {
        trial.addUsers("ann");
        var prepared = trial.programs(0, "ann", Driver::isGo).hold("ann");
        var anonymous = trial.programs().hold("anonymous");
        trial.enableAuthentication();
        anonymous.watches().write(1);
        trial.expectNoSpinning();
        prepared.expect(GOES_ON);
        anonymous.expect(ERROR);
    }

    /** Tools for provisioning set the password in each of their runs. */
    static void samePassword(Trial trial) throws Exception {
        trial.enableAuthentication("ann");
        Programs ann = trial.programs(0, "ann");
        var held = ann.hold("ann");
        trial.administer(AuthGrpc.getUserChangePasswordMethod(), PlainClient.credentialsOf("ann"));
        held.expect(GOES_ON);
        ann.get("ann/k").expect(GOES_ON);
    }

    /** They also change a permission by revoking it and granting another, while other keys are written. */
    static void widerRight(Trial trial) throws Exception {
        trial.enableAuthentication("ann");
        var watches = trial.programs(0, "ann").watch("ann/k");
        trial.administer(AuthGrpc.getRoleRevokePermissionMethod(), "role: 'ann' key: 'ann/' range_end: 'ann0'");
        trial.write("ann/unwatched", 1);
        trial.administer(
                AuthGrpc.getRoleGrantPermissionMethod(),
                "name: 'ann' perm { permType: READWRITE key: 'ann' range_end: 'ano' }");
        watches.expect(GOES_ON);
    }

    /** Programs that know only the former password must hear of that. */
    static void newPassword(Trial trial) throws Exception {
        trial.enableAuthentication("ann", "bob");
        Programs ann = trial.programs(0, "ann");
        var held = ann.hold("ann");
        var other = trial.programs(0, "bob").hold("bob");
        trial.administer(AuthGrpc.getUserChangePasswordMethod(), "name: 'ann' password: 'another'");
        held.watches().write(1);
        trial.expectNoSpinning();
        other.expect(GOES_ON);
        held.expect(ERROR);
        ann.get("ann/k").expectError("invalid auth token|authentication failed");
    }
}
