package dev.binnacle.faults.workload;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.AuthRoleRevokePermissionRequest;
import dev.binnacle.etcd.api.AuthUserChangePasswordRequest;
import dev.binnacle.etcd.api.AuthUserDeleteRequest;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.etcd.api.AuthUserRevokeRoleRequest;
import dev.binnacle.faults.client.AuthClient;

/**
 * A user of {@link RevocationWorkload}, who gets one key and one token, and then loses its right for good. No request
 * for a tenant is repeated, because an attempt without a response could take effect after a later one.
 */
final class Tenant {
    enum Loss {
        PERMISSION("its permission was revoked"),
        ROLE("its role was revoked"),
        PASSWORD("its password was changed"),
        USER("it was deleted and created again"),
        /** This tenant has the role root. */
        ROOT_PASSWORD("its password was changed");

        final String text;

        Loss(String text) {
            this.text = text;
        }
    }

    enum Stage {
        ALLOWED,
        UNCERTAIN,
        FORBIDDEN
    }

    final String name;
    final String key;
    final Loss loss;
    final String token;
    private volatile Stage stage = Stage.ALLOWED;

    /** Creates the user, and logs it in. */
    Tenant(AuthClient root, String prefix, int number) {
        this.name = "tenant" + number;
        this.key = prefix + "/" + name;
        this.loss = Loss.values()[number % Loss.values().length];
        root.addUser(name);
        root.grant(name, key);
        if (loss == Loss.ROOT_PASSWORD) {
            root.stub()
                    .userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                            .setUser(name)
                            .setRole(AuthClient.ROOT)
                            .build());
        }
        this.token = root.tokenOf(name);
    }

    Stage stage() {
        return stage;
    }

    void revoke(AuthClient root) {
        stage = Stage.UNCERTAIN;
        switch (loss) {
            case PERMISSION ->
                root.stub()
                        .roleRevokePermission(AuthRoleRevokePermissionRequest.newBuilder()
                                .setRole(name)
                                .setKey(ByteString.copyFromUtf8(key))
                                .build());
            case ROLE ->
                root.stub()
                        .userRevokeRole(AuthUserRevokeRoleRequest.newBuilder()
                                .setName(name)
                                .setRole(name)
                                .build());
            case PASSWORD, ROOT_PASSWORD ->
                root.stub()
                        .userChangePassword(AuthUserChangePasswordRequest.newBuilder()
                                .setName(name)
                                .setPassword("changed")
                                .build());
            case USER -> {
                root.stub()
                        .userDelete(
                                AuthUserDeleteRequest.newBuilder().setName(name).build());
                root.addUser(name);
            }
        }
        stage = Stage.FORBIDDEN;
    }
}
