package dev.binnacle.simulation.conformance;

import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.Permission;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.simulation.machine.Caller;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/** etcd's users, roles and tokens. Each method whose name begins with "require" throws an {@link ExpectedError}. */
final class ModelPermissions {
    static final String ROOT = "root";
    static final String NO_USER = "user name not found";
    static final String NO_ROLE = "role name not found";
    static final String EMPTY_USER = "user name is empty";
    private static final String DENIED = "permission denied";

    private final ModelKeySpace keySpace;
    private final Map<String, Account> accounts = new TreeMap<>();
    private final Map<String, List<Permission>> roles = new TreeMap<>();

    /** A token that is no longer valid has the empty user. */
    private final Map<String, String> usersByToken = new TreeMap<>();

    private boolean isEnabled;
    private long revision = 1;

    /** @param password empty for a user who logs in only with a certificate */
    record Account(Optional<String> password, SortedSet<String> roles) {}

    ModelPermissions(ModelKeySpace keySpace) {
        this.keySpace = keySpace;
    }

    Map<String, Account> accounts() {
        return accounts;
    }

    Map<String, List<Permission>> roles() {
        return roles;
    }

    Map<String, String> usersByToken() {
        return usersByToken;
    }

    boolean isEnabled() {
        return isEnabled;
    }

    void setEnabled(boolean enabled) {
        isEnabled = enabled;
    }

    long revision() {
        return revision;
    }

    void onChange() {
        revision++;
    }

    Account requireAccount(String user) {
        ExpectedError.throwIf(!accounts.containsKey(user), NO_USER);
        return Objects.requireNonNull(accounts.get(user));
    }

    List<Permission> requireRole(String role) {
        ExpectedError.throwIf(!roles.containsKey(role), NO_ROLE);
        return Objects.requireNonNull(roles.get(role));
    }

    /** Returns the name of the caller; an empty one while authentication is off. */
    String requireUser(Caller caller) {
        if (!isEnabled) {
            return "";
        }
        String user = caller.token().isEmpty() ? caller.commonName() : usersByToken.getOrDefault(caller.token(), "");
        ExpectedError.throwIf(user.isEmpty(), caller.token().isEmpty() ? EMPTY_USER : "invalid auth token");
        return user;
    }

    void requireRoot(Caller caller) {
        ExpectedError.throwIf(
                isEnabled && !requireAccount(requireUser(caller)).roles().contains(ROOT), DENIED);
    }

    Set<String> rolesOf(String user) {
        Account account = accounts.get(user);
        return account == null ? Set.of() : account.roles();
    }

    /** Permissions have no gap within the keys if they contain the first key, and each end of theirs that is inside. */
    void require(Caller caller, Permission.Type type, KeyInterval keys) {
        Set<String> own = rolesOf(requireUser(caller));
        if (!isEnabled || own.contains(ROOT)) {
            return;
        }
        List<KeyInterval> granted = own.stream()
                .flatMap(role -> roles.getOrDefault(role, List.of()).stream())
                .filter(each -> each.getPermType() == type || each.getPermType() == Permission.Type.READWRITE)
                .map(each -> KeyInterval.of(each.getKey(), each.getRangeEnd()))
                .toList();
        boolean isCovered = Stream.concat(
                        Stream.of(keys.start()),
                        granted.stream().map(KeyInterval::end).filter(keys::contains))
                .allMatch(key -> granted.stream().anyMatch(each -> each.contains(key)));
        ExpectedError.throwIf(!isCovered, DENIED);
    }

    void requireKeysOf(Caller caller, Permission.Type type, long lease) {
        requireUser(caller);
        keySpace.keysOf(lease).forEach(key -> require(caller, type, KeyInterval.of(key)));
    }

    void require(Caller caller, RangeRequest range) {
        require(caller, Permission.Type.READ, KeyInterval.of(range.getKey(), range.getRangeEnd()));
    }

    void require(Caller caller, PutRequest put) {
        requireWrite(caller, KeyInterval.of(put.getKey()), put.getPrevKv());
        requireKeysOf(caller, Permission.Type.WRITE, put.getLease());
    }

    void require(Caller caller, DeleteRangeRequest delete) {
        requireWrite(caller, KeyInterval.of(delete.getKey(), delete.getRangeEnd()), delete.getPrevKv());
    }

    void require(Caller caller, TxnRequest txn) {
        for (Compare compare : txn.getCompareList()) {
            require(caller, Permission.Type.READ, KeyInterval.of(compare.getKey(), compare.getRangeEnd()));
        }
        RequestRules.stepsOf(txn).forEach(step -> {
            switch (step.getRequestCase()) {
                case REQUEST_RANGE -> require(caller, step.getRequestRange());
                case REQUEST_PUT -> require(caller, step.getRequestPut());
                case REQUEST_TXN -> require(caller, step.getRequestTxn());
                default -> require(caller, step.getRequestDeleteRange());
            }
        });
    }

    private void requireWrite(Caller caller, KeyInterval keys, boolean readsToo) {
        require(caller, Permission.Type.WRITE, keys);
        if (readsToo) {
            require(caller, Permission.Type.READ, keys);
        }
    }
}
