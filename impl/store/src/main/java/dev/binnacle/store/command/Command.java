package dev.binnacle.store.command;

import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.Principal;
import java.util.List;

/** A change of the replicated state, applied in log order. {@link CommandCodec} encodes it. */
public sealed interface Command
        permits TxnOp.Put,
                TxnOp.DeleteRange,
                TxnOp.Txn,
                Command.Compact,
                Command.RaiseRevision,
                Command.LeaseGrant,
                Command.LeaseRevoke,
                Command.LeaseCheckpoint,
                Command.AlarmChange,
                Command.SetClusterVersion,
                Command.SetDowngradeTarget,
                Command.ChangeMembers,
                Command.Authenticated,
                AuthCommand {

    /** Calls the handler's method for this type of command. */
    <R> R accept(Handler<R> handler);

    /** One method per type of command, so that the compiler finds code that does not support a new type. */
    interface Handler<R> {
        R onPut(TxnOp.Put put);

        R onDeleteRange(TxnOp.DeleteRange delete);

        R onTxn(TxnOp.Txn txn);

        R onCompact(Compact compact);

        R onRaiseRevision(RaiseRevision raise);

        R onLeaseGrant(LeaseGrant grant);

        R onLeaseRevoke(LeaseRevoke revoke);

        R onLeaseCheckpoint(LeaseCheckpoint checkpoint);

        R onAlarmChange(AlarmChange change);

        R onSetClusterVersion(SetClusterVersion set);

        R onSetDowngradeTarget(SetDowngradeTarget set);

        R onChangeMembers(ChangeMembers command);

        R onAuthenticated(Authenticated authenticated);

        R onAuth(AuthCommand auth);
    }

    /** The command without its principal. */
    default Command unwrapped() {
        return this;
    }

    /** Discards the history below {@code revision}. */
    record Compact(long revision) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onCompact(this);
        }
    }

    /**
     * Replaces the provisional revision of a restored cluster, and discards the history below the new one. It has no
     * effect on any other state, so it may be repeated.
     */
    record RaiseRevision(long revision) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onRaiseRevision(this);
        }
    }

    /** @param ttlSeconds time to live, already raised to the minimum */
    record LeaseGrant(long leaseId, long ttlSeconds) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onLeaseGrant(this);
        }
    }

    /** Revokes a lease and deletes its keys in one revision. */
    record LeaseRevoke(long leaseId) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onLeaseRevoke(this);
        }
    }

    /** Stores the remaining times to live, so that a new leader does not restart every lease with its full TTL. */
    record LeaseCheckpoint(List<Remaining> leases) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onLeaseCheckpoint(this);
        }

        public LeaseCheckpoint {
            leases = List.copyOf(leases);
        }

        /** @param remainingTtlSeconds 0 clears the checkpoint */
        public record Remaining(long leaseId, long remainingTtlSeconds) {}
    }

    /** Activates or deactivates an alarm of one member. Deactivating an inactive alarm has no effect. */
    record AlarmChange(boolean isRaised, Alarm alarm) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onAlarmChange(this);
        }
    }

    /** @param version as in {@code 3.7.0} */
    record SetClusterVersion(String version) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onSetClusterVersion(this);
        }
    }

    /** @param version target of a downgrade, as in {@code 3.6.0}; empty to cancel the downgrade */
    record SetDowngradeTarget(String version) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onSetDowngradeTarget(this);
        }
    }

    /** A command of replication. The key space only stores the members. */
    record ChangeMembers(MemberCommand change) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onChangeMembers(this);
        }
    }

    /**
     * A command with the principal that sent it. While authentication is enabled, a command without a principal is
     * applied only if it is one that members propose on their own.
     */
    record Authenticated(Principal principal, Command unwrapped) implements Command {
        public Authenticated {
            if (unwrapped instanceof Authenticated) {
                throw new IllegalArgumentException(
                        "the command of user " + principal.user() + " already has a principal");
            }
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onAuthenticated(this);
        }
    }
}
