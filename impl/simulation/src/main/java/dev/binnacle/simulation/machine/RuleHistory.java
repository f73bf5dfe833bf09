package dev.binnacle.simulation.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.store.Permission;
import dev.binnacle.store.command.AuthCommand;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The users and roles after each change that the cluster has applied. It shares no logic with the store, and knows a
 * permission only by its first key.
 */
public final class RuleHistory {
    private final NavigableMap<Long, Rules> byIndex =
            new TreeMap<>(Map.of(0L, new Rules(0, 0, 0, Map.of(), Set.of(), Set.of())));
    private final Map<Integer, Long> skippedIndexes = new HashMap<>();
    private boolean usesSignedTokens;

    public record Membership(String user, String role) {}

    public record Grant(String role, String key, Permission.Kind kind) {}

    /**
     * @param index of the entry from which on these rules hold
     * @param revision of the store at that entry
     * @param enabledIndex of the entry that has enabled authentication; 0 while it is disabled
     * @param passwords the hash for each user
     */
    public record Rules(
            long index,
            long revision,
            long enabledIndex,
            Map<String, String> passwords,
            Set<Membership> memberships,
            Set<Grant> grants) {
        public boolean isEnabled() {
            return enabledIndex > 0;
        }

        public boolean isRoot(String user) {
            return memberships.contains(new Membership(user, "root"));
        }

        public boolean permits(String user, Permission.Kind kind, String key) {
            return isRoot(user)
                    || grants.stream()
                            .anyMatch(grant -> grant.key.equals(key)
                                    && (grant.kind == kind || grant.kind == Permission.Kind.READWRITE)
                                    && memberships.contains(new Membership(user, grant.role)));
        }
    }

    public boolean usesSignedTokens() {
        return usesSignedTokens;
    }

    /** Before the members start. */
    public void useSignedTokens() {
        usesSignedTokens = true;
    }

    public Rules newest() {
        return byIndex.lastEntry().getValue();
    }

    /** The rules that held at the entry {@code index}, and all later ones. */
    public List<Rules> since(long index) {
        return List.copyOf(
                byIndex.tailMap(Objects.requireNonNull(byIndex.floorKey(index))).values());
    }

    /** The last entry that the client port of a machine may not have seen, because of a start or a snapshot. */
    public long skippedIndex(int machineNumber) {
        return skippedIndexes.getOrDefault(machineNumber, 0L);
    }

    void onSkipped(int machineNumber, long index) {
        skippedIndexes.merge(machineNumber, index, Math::max);
    }

    /** A member has applied a change, with success. */
    void onChanged(long index, long revision, AuthCommand command) {
        Rules last = newest();
        if (index <= last.index) {
            return;
        }
        long enabledIndex = command instanceof AuthCommand.Enable && !last.isEnabled() ? index : last.enabledIndex;
        Rules next = new Rules(
                index,
                revision,
                command instanceof AuthCommand.Disable ? 0 : enabledIndex,
                new TreeMap<>(last.passwords),
                new LinkedHashSet<>(last.memberships),
                new LinkedHashSet<>(last.grants));
        change(next, command);
        byIndex.put(index, next);
    }

    private static void change(Rules rules, AuthCommand command) {
        switch (command) {
            case AuthCommand.AddUser add -> rules.passwords.put(add.name(), new String(add.password(), UTF_8));
            case AuthCommand.ChangePassword change ->
                rules.passwords.put(change.name(), new String(change.password(), UTF_8));
            case AuthCommand.DeleteUser(var name) -> {
                rules.passwords.remove(name);
                rules.memberships.removeIf(each -> each.user.equals(name));
            }
            case AuthCommand.GrantRole(var user, var role) -> rules.memberships.add(new Membership(user, role));
            case AuthCommand.RevokeRole(var user, var role) -> rules.memberships.remove(new Membership(user, role));
            case AuthCommand.DeleteRole(var role) -> {
                rules.memberships.removeIf(each -> each.role.equals(role));
                rules.grants.removeIf(each -> each.role.equals(role));
            }
            case AuthCommand.GrantPermission(var role, var permission) -> {
                String key = new String(permission.keys().key(), UTF_8);
                revoke(rules, role, key);
                rules.grants.add(new Grant(role, key, permission.kind()));
            }
            case AuthCommand.RevokePermission revoke ->
                revoke(rules, revoke.role(), new String(revoke.keys().key(), UTF_8));
            case AuthCommand.Enable _, AuthCommand.Disable _, AuthCommand.AddRole _, AuthCommand.AssignToken _ -> {}
        }
    }

    private static void revoke(Rules rules, String role, String key) {
        rules.grants.removeIf(each -> each.role.equals(role) && each.key.equals(key));
    }
}
