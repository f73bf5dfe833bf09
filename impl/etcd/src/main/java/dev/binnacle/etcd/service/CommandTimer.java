package dev.binnacle.etcd.service;

import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** Measures commands under etcd's names for them. Thread-safe. */
public final class CommandTimer {
    /** Without membership changes, which etcd does not measure. */
    private static final Map<Class<?>, String> NAMES = Map.ofEntries(
            Map.entry(TxnOp.Put.class, "Put"),
            Map.entry(TxnOp.DeleteRange.class, "DeleteRange"),
            Map.entry(TxnOp.Txn.class, "Txn"),
            Map.entry(Command.Compact.class, "Compaction"),
            Map.entry(Command.LeaseGrant.class, "LeaseGrant"),
            Map.entry(Command.LeaseRevoke.class, "LeaseRevoke"),
            Map.entry(Command.LeaseCheckpoint.class, "LeaseCheckpoint"),
            Map.entry(Command.AlarmChange.class, "Alarm"),
            Map.entry(MemberCommand.PublishMember.class, "ClusterMemberAttrSet"),
            Map.entry(Command.SetClusterVersion.class, "ClusterVersionSet"),
            Map.entry(Command.SetDowngradeTarget.class, "DowngradeInfoSet"),
            Map.entry(AuthCommand.AssignToken.class, "Authenticate"),
            Map.entry(AuthCommand.Enable.class, "AuthEnable"),
            Map.entry(AuthCommand.Disable.class, "AuthDisable"),
            Map.entry(AuthCommand.AddUser.class, "AuthUserAdd"),
            Map.entry(AuthCommand.DeleteUser.class, "AuthUserDelete"),
            Map.entry(AuthCommand.ChangePassword.class, "AuthUserChangePassword"),
            Map.entry(AuthCommand.GrantRole.class, "AuthUserGrantRole"),
            Map.entry(AuthCommand.RevokeRole.class, "AuthUserRevokeRole"),
            Map.entry(AuthCommand.AddRole.class, "AuthRoleAdd"),
            Map.entry(AuthCommand.DeleteRole.class, "AuthRoleDelete"),
            Map.entry(AuthCommand.GrantPermission.class, "AuthRoleGrantPermission"),
            Map.entry(AuthCommand.RevokePermission.class, "AuthRoleRevokePermission"));

    private final BiFunction<String, String, DistributionDataPoint> histograms;
    private final Map<Class<?>, DistributionDataPoint> successes = new ConcurrentHashMap<>();
    private final Map<Class<?>, DistributionDataPoint> failures = new ConcurrentHashMap<>();

    /** @param histograms for etcd's name of a command, and {@code true} or {@code false} for its success */
    public CommandTimer(BiFunction<String, String, DistributionDataPoint> histograms) {
        this.histograms = histograms;
    }

    /** @param type of the unwrapped command, or of the {@link MemberCommand} in it */
    public void record(Class<?> type, boolean isSuccessful, long durationNs) {

        String name = NAMES.get(type);
        if (name != null) {
            (isSuccessful ? successes : failures)
                    .computeIfAbsent(type, each -> histograms.apply(name, Boolean.toString(isSuccessful)))
                    .observe(durationNs / 1e9);
        }
    }
}
