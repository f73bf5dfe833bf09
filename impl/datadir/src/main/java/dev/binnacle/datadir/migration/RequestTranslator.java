package dev.binnacle.datadir.migration;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.binnacle.backend.bolt.EtcdFormat;
import dev.binnacle.etcd.api.AlarmRequest;
import dev.binnacle.etcd.api.AuthRoleGrantPermissionRequest;
import dev.binnacle.etcd.api.AuthRoleRevokePermissionRequest;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.AuthUserChangePasswordRequest;
import dev.binnacle.etcd.api.LeaseCheckpointRequest;
import dev.binnacle.etcd.auth.PasswordHasher;
import dev.binnacle.etcd.datadir.MemberAttributes;
import dev.binnacle.etcd.datadir.MemberAttributesSetRequest;
import dev.binnacle.etcd.datadir.RaftRequest;
import dev.binnacle.etcd.datadir.V2Request;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.etcd.service.RequestMapper;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Principal;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RequestValidator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates a request in etcd's log into a command with the same effect. Members that start with the same flags
 * translate a request in the same way.
 */
final class RequestTranslator {
    /** Numbers of the requests that only read, of logins, and of a request for etcd's own tests. */
    private static final Set<Integer> WITHOUT_EFFECT = Set.of(3, 1012, 1013, 1102, 1106, 1107, 1202, 9900);

    /** Where members store what they publish with the v2 API. */
    private static final Pattern ATTRIBUTES_PATH = Pattern.compile("/0/members/([0-9a-f]{1,16})/attributes");

    private static final String VERSION_PATH = "/0/version";

    /** Has no permission for any key, because its auth revision is outdated. */
    private static final Principal WITHOUT_PERMISSIONS = new Principal("\0", 0);

    private final RequestMapper mapper = new RequestMapper(new RequestValidator(Integer.MAX_VALUE));
    private final Settings settings;
    private final long clusterId;

    /**
     * What etcd takes from its flags when it applies a request.
     *
     * @param leaseTtlSecondsMin smaller TTLs are raised to this value
     * @param bcryptCost for passwords, which old versions of etcd write to the log
     */
    record Settings(long leaseTtlSecondsMin, int bcryptCost) {}

    RequestTranslator(Settings settings, long clusterId) {
        this.settings = settings;
        this.clusterId = clusterId;
    }

    /** Decodes the data of an entry. A request of the v2 API is stored directly, or inside a {@link RaftRequest}. */
    static RaftRequest decode(ByteString data) throws IOException {
        try {
            return RaftRequest.parseFrom(data);
        } catch (InvalidProtocolBufferException e) {
            return RaftRequest.newBuilder().setV2(V2Request.parseFrom(data)).build();
        }
    }

    /**
     * Returns nothing for a request that changes nothing.
     *
     * @param index of the entry
     */
    Optional<Command> translate(long index, RaftRequest request) throws IOException {
        try {
            return switch (request.getRequestCase()) {
                case PUT -> byClient(request, mapper.put(request.getPut()));
                case DELETE_RANGE -> byClient(request, mapper.deleteRange(request.getDeleteRange()));
                case TXN -> byClient(request, mapper.txn(request.getTxn()));
                case LEASE_REVOKE -> revokeLease(request);
                case LEASE_GRANT ->
                    unchecked(new Command.LeaseGrant(
                            request.getLeaseGrant().getID(),
                            Math.max(request.getLeaseGrant().getTTL(), settings.leaseTtlSecondsMin)));
                case LEASE_CHECKPOINT -> checkpoint(request.getLeaseCheckpoint());
                case COMPACTION ->
                    unchecked(new Command.Compact(request.getCompaction().getRevision()));
                case ALARM -> changeAlarm(request.getAlarm());
                case DOWNGRADE_SET ->
                    unchecked(new Command.SetDowngradeTarget(
                            request.getDowngradeSet().getEnabled()
                                    ? request.getDowngradeSet().getVersion()
                                    : ""));
                case CLUSTER_VERSION_SET ->
                    setClusterVersion(request.getClusterVersionSet().getVersion());
                case MEMBER_ATTRIBUTES_SET -> publish(request.getMemberAttributesSet());
                case V2 -> translate(request.getV2());
                case REQUEST_NOT_SET -> requireNoEffect(request);
                default -> byClient(request, changeAuth(index, request));
            };
        } catch (InvalidRequestException | IllegalArgumentException e) {
            throw new IOException("its request is invalid: " + e.getMessage(), e);
        }
    }

    /** The store checks the permissions of the client. */
    private static Optional<Command> byClient(RaftRequest request, Command command) {
        String user = request.getHeader().getUsername();
        return Optional.of(
                user.isEmpty()
                        ? command
                        : new Command.Authenticated(
                                new Principal(user, request.getHeader().getAuthRevision()), command));
    }

    /** For requests that etcd applies without a check: it has checked the client before, or not at all. */
    private static Optional<Command> unchecked(Command command) {
        return Optional.of(new Command.Authenticated(new Principal(AuthUser.ROOT, 0), command));
    }

    /** In etcd, a client that is not logged in may revoke a lease without keys. */
    private static Optional<Command> revokeLease(RaftRequest request) {
        Command revoke = new Command.LeaseRevoke(request.getLeaseRevoke().getID());
        return request.getHeader().getUsername().isEmpty()
                ? Optional.of(new Command.Authenticated(WITHOUT_PERMISSIONS, revoke))
                : byClient(request, revoke);
    }

    private static Optional<Command> checkpoint(LeaseCheckpointRequest request) {
        return Optional.of(new Command.LeaseCheckpoint(request.getCheckpointsList().stream()
                .map(lease -> new Command.LeaseCheckpoint.Remaining(lease.getID(), lease.getRemainingTTL()))
                .toList()));
    }

    private static Optional<Command> changeAlarm(AlarmRequest request) {
        if (request.getAction() == AlarmRequest.AlarmAction.GET) {
            return Optional.empty();
        }
        Alarm alarm = new Alarm(
                request.getMemberID(), Alarm.Kind.values()[request.getAlarm().getNumber()]);
        return unchecked(new Command.AlarmChange(request.getAction() == AlarmRequest.AlarmAction.ACTIVATE, alarm));
    }

    private static Optional<Command> setClusterVersion(String version) throws IOException {
        return Optional.of(new Command.SetClusterVersion(EtcdFormat.requireKnown(version)));
    }

    private static Optional<Command> publish(MemberAttributesSetRequest request) {
        MemberAttributes attributes = request.getAttributes();
        return Optional.of(new Command.ChangeMembers(new MemberCommand.PublishMember(
                request.getMemberId(), attributes.getName(), attributes.getClientUrlsList())));
    }

    /** Keys of clients are not translated: {@link V2Keys} finds them. */
    private static Optional<Command> translate(V2Request request) throws IOException {
        Matcher attributes = ATTRIBUTES_PATH.matcher(request.getPath());
        if (request.getMethod().equals("PUT") && attributes.matches()) {
            var json = EtcdMembers.json(request.getValue());
            return Optional.of(new Command.ChangeMembers(new MemberCommand.PublishMember(
                    Long.parseUnsignedLong(attributes.group(1), 16),
                    EtcdMembers.text(json, "name"),
                    EtcdMembers.texts(json, "clientURLs"))));
        }
        return request.getMethod().equals("PUT") && request.getPath().equals(VERSION_PATH)
                ? setClusterVersion(request.getValue().toStringUtf8())
                : Optional.empty();
    }

    private static Optional<Command> requireNoEffect(RaftRequest request) throws IOException {
        Set<Integer> numbers = request.getUnknownFields().asMap().keySet();
        if (!WITHOUT_EFFECT.containsAll(numbers)) {
            throw new IOException("its request has a type that this release does not know: " + numbers);
        }
        return Optional.empty();
    }

    private AuthCommand changeAuth(long index, RaftRequest request) {
        return switch (request.getRequestCase()) {
            case AUTH_ENABLE -> new AuthCommand.Enable();
            case AUTH_DISABLE -> new AuthCommand.Disable();
            case USER_ADD -> addUser(index, request.getUserAdd());
            case USER_DELETE ->
                new AuthCommand.DeleteUser(request.getUserDelete().getName());
            case USER_CHANGE_PASSWORD -> changePassword(index, request.getUserChangePassword());
            case USER_GRANT_ROLE ->
                new AuthCommand.GrantRole(
                        request.getUserGrantRole().getUser(),
                        request.getUserGrantRole().getRole());
            case USER_REVOKE_ROLE ->
                new AuthCommand.RevokeRole(
                        request.getUserRevokeRole().getName(),
                        request.getUserRevokeRole().getRole());
            case ROLE_ADD -> new AuthCommand.AddRole(request.getRoleAdd().getName());
            case ROLE_DELETE ->
                new AuthCommand.DeleteRole(request.getRoleDelete().getRole());
            case ROLE_GRANT_PERMISSION -> grantPermission(request.getRoleGrantPermission());
            case ROLE_REVOKE_PERMISSION -> revokePermission(request.getRoleRevokePermission());
            default -> throw new IllegalArgumentException("no change of users: " + request.getRequestCase());
        };
    }

    private AuthCommand addUser(long index, AuthUserAddRequest request) {
        boolean hasNoPassword = request.getOptions().getNoPassword();
        byte[] password = hasNoPassword ? new byte[0] : hash(index, request.getPassword(), request.getHashedPassword());
        return new AuthCommand.AddUser(request.getName(), password, hasNoPassword);
    }

    private AuthCommand changePassword(long index, AuthUserChangePasswordRequest request) {
        return new AuthCommand.ChangePassword(
                request.getName(), hash(index, request.getPassword(), request.getHashedPassword()));
    }

    /**
     * The hash in the request, or that of its password. The salt is the same on all members, so that they store the
     * same hash. A salt has to be unique, not secret.
     */
    private byte[] hash(long index, String password, String hashedPassword) {
        if (password.isEmpty() || !hashedPassword.isEmpty()) {
            return Base64.getDecoder().decode(hashedPassword);
        }
        byte[] salt = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(clusterId)
                .putLong(index)
                .array();
        return PasswordHasher.hash(password, salt, settings.bcryptCost);
    }

    private static AuthCommand grantPermission(AuthRoleGrantPermissionRequest request) {
        Permission.Kind kind =
                Permission.Kind.values()[request.getPerm().getPermType().getNumber()];
        return new AuthCommand.GrantPermission(
                request.getName(),
                new Permission(
                        kind,
                        RequestMapper.keys(
                                request.getPerm().getKey(), request.getPerm().getRangeEnd())));
    }

    private static AuthCommand revokePermission(AuthRoleRevokePermissionRequest request) {
        return new AuthCommand.RevokePermission(
                request.getRole(), RequestMapper.keys(request.getKey(), request.getRangeEnd()));
    }
}
