package dev.binnacle.store.command;

import dev.binnacle.statemachine.codec.CommandReader;
import dev.binnacle.statemachine.codec.CommandWriter;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Principal;
import java.util.List;

/**
 * Encodes commands for the log and for peers: a version byte, a byte for the type, then the fields in order. Numbers
 * are zigzag varints; byte strings and lists start with their length. The decoder refuses lengths beyond the input,
 * transactions nested deeper than {@value #DEPTH_MAX}, and bytes after the command.
 */
public final class CommandCodec {
    static final int DEPTH_MAX = 200;

    private static final int VERSION = 1;

    /** The ordinal is the encoded byte: append new constants, never reorder them. */
    private enum Kind {
        PUT,
        DELETE_RANGE,
        TXN,
        RANGE,
        COMPACT,
        LEASE_GRANT,
        LEASE_REVOKE,
        LEASE_CHECKPOINT,
        ALARM_CHANGE,
        PUBLISH_MEMBER,
        SET_CLUSTER_VERSION,
        ADD_MEMBER,
        REMOVE_MEMBER,
        PROMOTE_MEMBER,
        UPDATE_MEMBER,
        SET_DOWNGRADE_TARGET,
        AUTHENTICATED,
        AUTH,
        REPLACE_DATA_DIR,
        RAISE_REVISION;

        private static final Kind[] ALL = values();
    }

    private CommandCodec() {}

    /** @throws IllegalArgumentException if transactions are nested too deeply */
    public static byte[] encode(Command command) {
        return CommandWriter.write(out -> command.accept(new Encoder(out.rawByte(VERSION))));
    }

    /**
     * Decodes the command that starts at {@code offset} and fills the rest of {@code bytes}.
     *
     * @throws IllegalArgumentException if the bytes are not a command of a supported version
     */
    public static Command decode(byte[] bytes, int offset) {
        CommandReader in = new CommandReader(bytes, offset);
        int version = in.rawByte();
        if (version != VERSION) {
            throw new IllegalArgumentException("command has format " + version + ", but this release reads only format "
                    + VERSION + "; use a newer release");
        }
        Command command = new Decoder(in).command();
        in.expectEnd();
        return command;
    }

    /** Encodes transaction operations, including those that are also commands. */
    private static class OperationEncoder implements TxnOp.Handler<CommandWriter> {
        final CommandWriter out;
        private final int depth;

        OperationEncoder(CommandWriter out, int depth) {
            this.out = out;
            this.depth = depth;
            if (depth > DEPTH_MAX) {
                throw new IllegalArgumentException("transactions nested deeper than " + DEPTH_MAX);
            }
        }

        @Override
        public CommandWriter onRange(RangeQuery range) {
            out.rawByte(Kind.RANGE.ordinal());
            out.bytes(range.keys().key())
                    .bytes(range.keys().end())
                    .number(range.revision())
                    .number(range.limit());
            out.rawByte(range.sort().target().ordinal()).flags(range.sort().isDescending());
            RangeQuery.RevisionBounds bounds = range.bounds();
            out.number(bounds.modMin()).number(bounds.modMax());
            out.number(bounds.createMin()).number(bounds.createMax());
            return out.rawByte(range.projection().ordinal());
        }

        @Override
        public CommandWriter onPut(TxnOp.Put put) {
            out.rawByte(Kind.PUT.ordinal()).bytes(put.key()).bytes(put.value()).number(put.lease());
            return out.flags(put.wantsPrevious(), put.ignoresValue(), put.ignoresLease());
        }

        @Override
        public CommandWriter onDeleteRange(TxnOp.DeleteRange delete) {
            return out.rawByte(Kind.DELETE_RANGE.ordinal())
                    .bytes(delete.keys().key())
                    .bytes(delete.keys().end())
                    .flags(delete.wantsPrevious());
        }

        @Override
        public CommandWriter onTxn(TxnOp.Txn txn) {
            out.rawByte(Kind.TXN.ordinal()).list(txn.compares(), CommandCodec::compare);
            OperationEncoder inner = new OperationEncoder(out, depth + 1);
            out.list(txn.success(), (writer, operation) -> operation.accept(inner));
            return out.list(txn.failure(), (writer, operation) -> operation.accept(inner));
        }
    }

    private static final class Encoder extends OperationEncoder implements Command.Handler<CommandWriter> {
        Encoder(CommandWriter out) {
            super(out, 0);
        }

        @Override
        public CommandWriter onCompact(Command.Compact compact) {
            return out.rawByte(Kind.COMPACT.ordinal()).number(compact.revision());
        }

        @Override
        public CommandWriter onRaiseRevision(Command.RaiseRevision raise) {
            return out.rawByte(Kind.RAISE_REVISION.ordinal()).number(raise.revision());
        }

        @Override
        public CommandWriter onLeaseGrant(Command.LeaseGrant grant) {
            return out.rawByte(Kind.LEASE_GRANT.ordinal())
                    .number(grant.leaseId())
                    .number(grant.ttlSeconds());
        }

        @Override
        public CommandWriter onLeaseRevoke(Command.LeaseRevoke revoke) {
            return out.rawByte(Kind.LEASE_REVOKE.ordinal()).number(revoke.leaseId());
        }

        @Override
        public CommandWriter onLeaseCheckpoint(Command.LeaseCheckpoint checkpoint) {
            return out.rawByte(Kind.LEASE_CHECKPOINT.ordinal())
                    .list(
                            checkpoint.leases(),
                            (writer, remaining) ->
                                    writer.number(remaining.leaseId()).number(remaining.remainingTtlSeconds()));
        }

        @Override
        public CommandWriter onAlarmChange(Command.AlarmChange change) {
            out.rawByte(Kind.ALARM_CHANGE.ordinal()).flags(change.isRaised());
            return out.number(change.alarm().memberId())
                    .rawByte(change.alarm().kind().ordinal());
        }

        @Override
        public CommandWriter onSetClusterVersion(Command.SetClusterVersion set) {
            return out.rawByte(Kind.SET_CLUSTER_VERSION.ordinal()).text(set.version());
        }

        @Override
        public CommandWriter onSetDowngradeTarget(Command.SetDowngradeTarget set) {
            return out.rawByte(Kind.SET_DOWNGRADE_TARGET.ordinal()).text(set.version());
        }

        @Override
        public CommandWriter onChangeMembers(Command.ChangeMembers command) {
            return MemberCodec.write(out, command.change());
        }

        @Override
        public CommandWriter onAuthenticated(Command.Authenticated authenticated) {
            Principal principal = authenticated.principal();
            out.rawByte(Kind.AUTHENTICATED.ordinal()).text(principal.user()).number(principal.authRevision());
            return authenticated.unwrapped().accept(this);
        }

        @Override
        public CommandWriter onAuth(AuthCommand auth) {
            out.rawByte(Kind.AUTH.ordinal());
            return auth.accept(new AuthCommandCodec(out));
        }
    }

    private static void compare(CommandWriter out, Compare compare) {
        out.bytes(compare.keys().key())
                .bytes(compare.keys().end())
                .rawByte(compare.target().ordinal())
                .rawByte(compare.relation().ordinal());
        out.number(compare.number()).bytes(compare.value());
    }

    /** Decodes the output of the encoders. */
    private record Decoder(CommandReader in) {
        private static final RangeQuery.Sort.Target[] SORT_TARGETS = RangeQuery.Sort.Target.values();
        private static final RangeQuery.Projection[] PROJECTIONS = RangeQuery.Projection.values();
        private static final Compare.Target[] COMPARE_TARGETS = Compare.Target.values();
        private static final Compare.Relation[] RELATIONS = Compare.Relation.values();

        Command command() {
            Kind kind = in.enumValue(Kind.ALL);
            return kind == Kind.AUTHENTICATED
                    ? new Command.Authenticated(new Principal(in.text(), in.number()), command(in.enumValue(Kind.ALL)))
                    : command(kind);
        }

        private Command command(Kind kind) {
            return switch (kind) {
                case PUT -> put();
                case DELETE_RANGE -> deleteRange();
                case TXN -> txn(0);
                case RANGE -> throw new IllegalArgumentException("a range is not a command");
                case COMPACT -> new Command.Compact(in.number());
                case RAISE_REVISION -> new Command.RaiseRevision(in.number());
                case LEASE_GRANT -> new Command.LeaseGrant(in.number(), in.number());
                case LEASE_REVOKE -> new Command.LeaseRevoke(in.number());
                case LEASE_CHECKPOINT ->
                    new Command.LeaseCheckpoint(
                            in.list(() -> new Command.LeaseCheckpoint.Remaining(in.number(), in.number())));
                case ALARM_CHANGE ->
                    new Command.AlarmChange(in.flags(1)[0], new Alarm(in.number(), in.enumValue(Alarm.Kind.values())));
                case SET_CLUSTER_VERSION -> new Command.SetClusterVersion(in.text());
                case SET_DOWNGRADE_TARGET -> new Command.SetDowngradeTarget(in.text());
                case PUBLISH_MEMBER, ADD_MEMBER, REMOVE_MEMBER, PROMOTE_MEMBER, UPDATE_MEMBER, REPLACE_DATA_DIR ->
                    new Command.ChangeMembers(MemberCodec.read(kind.ordinal(), in));
                case AUTHENTICATED -> throw new IllegalArgumentException("a command has at most one principal");
                case AUTH -> AuthCommandCodec.decode(in);
            };
        }

        private TxnOp operation(int depth) {
            Kind kind = in.enumValue(Kind.ALL);
            return switch (kind) {
                case PUT -> put();
                case DELETE_RANGE -> deleteRange();
                case RANGE -> range();
                case TXN -> txn(depth);
                default -> throw new IllegalArgumentException("not an operation of a transaction: " + kind);
            };
        }

        private TxnOp.Put put() {
            byte[] key = in.bytes();
            byte[] value = in.bytes();
            long lease = in.number();
            boolean[] flags = in.flags(3);
            return new TxnOp.Put(key, value, lease, flags[0], flags[1], flags[2]);
        }

        private TxnOp.DeleteRange deleteRange() {
            return new TxnOp.DeleteRange(new KeyRange(in.bytes(), in.bytes()), in.flags(1)[0]);
        }

        private RangeQuery range() {
            KeyRange keys = new KeyRange(in.bytes(), in.bytes());
            long revision = in.number();
            long limit = in.number();
            RangeQuery.Sort sort = new RangeQuery.Sort(in.enumValue(SORT_TARGETS), in.flags(1)[0]);
            RangeQuery.RevisionBounds bounds =
                    new RangeQuery.RevisionBounds(in.number(), in.number(), in.number(), in.number());
            return new RangeQuery(keys, revision, limit, sort, bounds, in.enumValue(PROJECTIONS));
        }

        private TxnOp.Txn txn(int depth) {
            if (depth >= DEPTH_MAX) {
                throw new IllegalArgumentException("transactions nested deeper than " + DEPTH_MAX);
            }
            List<Compare> compares = in.list(this::compare);
            List<TxnOp> success = in.list(() -> operation(depth + 1));
            return new TxnOp.Txn(compares, success, in.list(() -> operation(depth + 1)));
        }

        private Compare compare() {
            KeyRange keys = new KeyRange(in.bytes(), in.bytes());
            Compare.Target target = in.enumValue(COMPARE_TARGETS);
            Compare.Relation relation = in.enumValue(RELATIONS);
            return new Compare(keys, target, relation, in.number(), in.bytes());
        }
    }
}
