package dev.binnacle.node.healing;

import dev.binnacle.datadir.MemberStorage;
import dev.binnacle.datadir.ProposalHeader;
import dev.binnacle.node.runtime.Clock;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import java.time.Duration;
import java.util.function.Supplier;

/** What clients have written to a member, which it would lose if it took the data of another cluster. */
public enum ClientWrites {
    NONE,
    /** The member has created its files in this run, less than {@link #FIRST_MOMENTS} ago. */
    OF_FIRST_MOMENTS,
    LASTING;

    /** Former peers that run reach an emptied member well within this time, because they call it every 100 ms. */
    static final Duration FIRST_MOMENTS = Duration.ofSeconds(10);

    /** Follows a node from its start on. The result is thread-safe. */
    public static Supplier<ClientWrites> of(MemberStorage storage, Supplier<View> view, Clock clock) {
        // Peers connect before the log has been applied.
        boolean existedAtStart =
                areIn(view.get()) || storage.recovered().entries().stream().anyMatch(ClientWrites::isWrite);
        long endNs = clock.nowNs() + (storage.initialMembers().isEmpty() ? 0 : FIRST_MOMENTS.toNanos());
        return () -> {
            if (!existedAtStart && !areIn(view.get())) {
                return NONE;
            }
            return clock.nowNs() - endNs < 0 ? OF_FIRST_MOMENTS : LASTING;
        };
    }

    private static boolean areIn(View view) {
        return view.revision() > 1
                || !view.leases().isEmpty()
                || !view.authState().users().isEmpty()
                || !view.authState().roles().isEmpty();
    }

    private static boolean isWrite(Entry entry) {
        if (entry.kind() != EntryKind.COMMAND || entry.payload().length == 0) {
            return false;
        }
        Command command = CommandCodec.decode(entry.payload(), ProposalHeader.SIZE_BYTES);
        Command unwrapped = command instanceof Command.Authenticated wrapper ? wrapper.unwrapped() : command;
        return unwrapped instanceof TxnOp
                || unwrapped instanceof Command.LeaseGrant
                || unwrapped instanceof AuthCommand;
    }
}
