package dev.binnacle.store.command;

import dev.binnacle.store.Alarm;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.Principal;
import java.util.List;

/** A change of the replicated state, applied in log order. {@link CommandCodec} encodes it. */
public sealed interface Command
        permits TxnOp.Put,
                TxnOp.DeleteRange,
                TxnOp.Txn,
                Command.Compact,
                Command.LeaseGrant,
                Command.LeaseRevoke,
                Command.LeaseCheckpoint,
                Command.AlarmChange,
                Command.PublishMember,
                Command.SetClusterVersion,
                Command.SetDowngradeTarget,
                Command.AddMember,
                Command.RemoveMember,
                Command.PromoteMember,
                Command.UpdateMember,
                Command.ReplaceDataDir,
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

        R onLeaseGrant(LeaseGrant grant);

        R onLeaseRevoke(LeaseRevoke revoke);

        R onLeaseCheckpoint(LeaseCheckpoint checkpoint);

        R onAlarmChange(AlarmChange change);

        R onPublishMember(PublishMember publish);

        R onSetClusterVersion(SetClusterVersion set);

        R onSetDowngradeTarget(SetDowngradeTarget set);

        R onAddMember(AddMember add);

        R onRemoveMember(RemoveMember remove);

        R onPromoteMember(PromoteMember promote);

        R onUpdateMember(UpdateMember update);

        R onReplaceDataDir(ReplaceDataDir replace);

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

    /** Publishes the name and client addresses of a started member. */
    record PublishMember(long memberId, String name, List<String> clientUrls) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onPublishMember(this);
        }

        public PublishMember {
            clientUrls = List.copyOf(clientUrls);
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

    /** This command and the next three are configuration entries of the Raft log. */
    record AddMember(ClusterMember member) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onAddMember(this);
        }
    }

    record RemoveMember(long memberId) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onRemoveMember(this);
        }
    }

    record PromoteMember(long memberId) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onPromoteMember(this);
        }
    }

    /**
     * A member has lost its data, and becomes a learner of the next generation.
     *
     * @param generation the one that ends
     */
    record ReplaceDataDir(long memberId, int generation) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onReplaceDataDir(this);
        }
    }

    record UpdateMember(long memberId, List<String> peerUrls) implements Command {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.onUpdateMember(this);
        }

        public UpdateMember {
            peerUrls = List.copyOf(peerUrls);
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
