package dev.binnacle.testing.cluster;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.AuthEnableRequest;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.AuthRoleGrantPermissionRequest;
import dev.binnacle.etcd.api.AuthRoleListRequest;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserGrantRoleRequest;
import dev.binnacle.etcd.api.AuthUserListRequest;
import dev.binnacle.etcd.api.Permission;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.testing.spi.ClusterOptions.User;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The users of a cluster. Each has a role of the same name. */
final class ClusterUsers {
    private static final String ROOT = "root";

    private final Map<String, User> users = new LinkedHashMap<>();

    ClusterUsers(List<User> given) {
        given.forEach(user -> users.put(user.name(), user));
        if (!given.isEmpty()) {
            users.putIfAbsent(ROOT, new User(ROOT, UUID.randomUUID().toString(), List.of()));
        }
    }

    /** Empty if there are no users. */
    Optional<String> rootPassword() {
        return Optional.ofNullable(users.get(ROOT)).map(User::password);
    }

    /** Returns a client that may do everything. It logs in each time, because tokens do not survive restarts. */
    EtcdClient asRoot(EtcdClient client) {
        User root = users.get(ROOT);
        try {
            return root == null ? client : client.login(ROOT, root.password());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.FAILED_PRECONDITION) {
                return client; // authentication is not enabled
            }
            throw e;
        }
    }

    /** Creates the users that are missing and enables authentication, if there are users. Can be repeated. */
    void create(EtcdClient client) {
        users.values().forEach(user -> create(asRoot(client).auth(), user));
        if (!users.isEmpty()) {
            asRoot(client).auth().authEnable(AuthEnableRequest.getDefaultInstance());
        }
    }

    private static void create(AuthGrpc.AuthBlockingStub auth, User user) {
        String name = user.name();
        if (!auth.roleList(AuthRoleListRequest.getDefaultInstance())
                .getRolesList()
                .contains(name)) {
            auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
        }
        if (!auth.userList(AuthUserListRequest.getDefaultInstance())
                .getUsersList()
                .contains(name)) {
            auth.userAdd(AuthUserAddRequest.newBuilder()
                    .setName(name)
                    .setPassword(user.password())
                    .build());
        }
        for (String prefix : user.prefixes().isEmpty() ? List.of("") : user.prefixes()) {
            RangeRequest range = EtcdClient.prefixRange(prefix);
            Permission.Builder permission = Permission.newBuilder()
                    .setPermType(Permission.Type.READWRITE)
                    .setKey(range.getKey())
                    .setRangeEnd(range.getRangeEnd());
            auth.roleGrantPermission(AuthRoleGrantPermissionRequest.newBuilder()
                    .setName(name)
                    .setPerm(permission)
                    .build());
        }
        auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                .setUser(name)
                .setRole(name)
                .build());
    }
}
