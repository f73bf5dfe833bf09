package dev.binnacle.replication.serving;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.ServingRules;
import dev.binnacle.replication.rules.ServingRules.Order;
import dev.binnacle.replication.rules.ServingRules.Stake;
import dev.binnacle.replication.rules.StartRules.PartState;
import dev.binnacle.replication.rules.StartRules.RecordState;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.MemberTable;
import java.net.URI;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a member has, and what its flags order: the first two inputs of {@link ServingRules}.
 *
 * @param position of its log; null if it has none, or no rule needs it
 * @param table the members in its data, if it is the only one
 * @param loss what it has lost; for the survivor of a rescue, what it would lose if it ran with the others
 */
public record Situation(
        Own own,
        Stake stake,
        Order order,
        @Nullable LogPosition position,
        MemberTable table,
        @Nullable DataLostException loss) {
    /** The members of its list may be gone for good, so a lone member asks them only in every so many rounds. */
    private static final int ROUNDS_PER_LIST = 4;

    public static Situation of(Own own, Stake stake) {
        return new Situation(own, stake, orderOf(own), null, MemberTable.EMPTY, null);
    }

    private static Order orderOf(Own own) {
        return Order.valueOf(own.flags.state().name());
    }

    /**
     * A member that has joined must not write the first entries from its flags: the log of a restored cluster has no
     * such entries, and an added member has another id. With auto, one that has no log yet has taken no part.
     */
    public static Situation withoutEntries(Own own) throws StartException {
        InitialState plan = InitialState.ofNewCluster(own.config, own.addresses);
        Findings files = own.files;
        if (files.isEmpty()) {
            return of(own, files.hasJoinedRestoredCluster() && !own.isAuto ? Stake.JOINED : Stake.EMPTY);
        }
        boolean hasRunEmpty = files.began(Origin.EMPTY) && files.logIdentity() != null;
        boolean hasJoined = orderOf(own) == Order.EXISTING
                || files.hasJoinedRestoredCluster()
                || (hasRunEmpty && (own.isAuto || !plan.identity().equals(files.logIdentity())));
        return of(own, hasJoined ? Stake.JOINED : Stake.UNMET);
    }

    /** The flag is meant for a lost majority, but it may have been forgotten, or given to a member that lags behind. */
    public static Situation forced(Own own, @Nullable LogPosition position) {
        return new Situation(own, Stake.SHARED, Order.FORCE, position, MemberTable.EMPTY, null);
    }

    /** Its data is older than the order of a rescue. The others set theirs aside first, and the survivor last. */
    public static Situation rescued(Own own, LogPosition position, @Nullable DataLostException conflict)
            throws StartException {
        InitialState.ofNewCluster(own.config, own.addresses);
        if (own.flaw().isPresent()) {
            throw new StartException(own.flaw().get());
        }
        Order order = own.isRestorer() ? Order.SURVIVE : Order.RESCUE;
        return new Situation(own, Stake.SHARED, order, position, MemberTable.EMPTY, conflict);
    }

    /** No healing replaces files that the operator has named. */
    public static Situation lost(Own own, DataLostException loss) {
        Findings files = own.files;
        boolean hasData = !files.isEmpty()
                && files.recordState() != RecordState.REPLACING
                && (files.log() != PartState.ABSENT || files.database() != PartState.ABSENT);
        boolean isNamed = own.isRestorer() && own.data.isRescueDue(files, own.clock.wallTimeMs());
        boolean isForced = own.config.storage().forcesNewCluster() && !files.isEmpty();
        Order order = isForced ? Order.FORCE : hasData && isNamed && loss.isOfFiles() ? Order.SURVIVE : orderOf(own);
        Stake stake = loss.action() == Action.PAUSE ? Stake.PAUSED : Stake.LOST;
        return new Situation(own, stake, order, null, MemberTable.EMPTY, loss);
    }

    /**
     * The only member of a cluster, which has never met a peer. It needs no vote, so only the survey can keep it from
     * being a second store. A rescue and a force hold against the former cluster only once a client has written.
     */
    public static Situation alone(
            Own own, LogPosition position, MemberTable table, boolean hasWrites, boolean isUnusedSinceOrder) {
        DataDirRecord record = own.record();
        boolean isMeant = (record.has(Note.RESCUED) || !table.removedIds().isEmpty()) && !isUnusedSinceOrder;
        Stake ordered = isMeant && !record.has(Note.DOUBTED) ? Stake.CONFIRMED : Stake.ORDERED;
        Stake stake = record.origin() == Origin.RESTORED ? ordered : hasWrites ? Stake.WRITTEN : Stake.UNUSED;
        return new Situation(own, record.has(Note.RIVAL) ? Stake.STOPPED : stake, orderOf(own), position, table, null);
    }

    public boolean hasLost() {
        return stake == Stake.LOST || stake == Stake.PAUSED;
    }

    boolean isAlone() {
        return EnumSet.range(Stake.UNUSED, Stake.CONFIRMED).contains(stake);
    }

    /** Whether it waits with data for a rescue. */
    public boolean awaitsRescue() {
        return stake == Stake.SHARED && (order == Order.RESCUE || order == Order.SURVIVE);
    }

    /** A member that lists only itself, as kubeadm's do, learns of its cluster only because that calls it. */
    boolean asksCallers() {
        return isAlone() || ((stake == Stake.EMPTY || stake == Stake.JOINED) && own.listedUrls.isEmpty());
    }

    /** An order also asks the peers of its data, and its own URLs, at which only the original of a copy can answer. */
    List<URI> urlsToAsk(int roundCount) {
        List<URI> listed = own.listedUrls;
        List<URI> peers = own.peerUrls();
        List<URI> ofData = own.files.isEmpty() || peers.isEmpty() ? List.of() : both(peers, own.config.peerUrls());
        return switch (stake) {
            case EMPTY, JOINED -> listed;
            case UNUSED, WRITTEN, ORDERED, CONFIRMED -> roundCount % ROUNDS_PER_LIST == 1 ? listed : List.of();
            case STOPPED, UNMET, UNWRITTEN -> List.of();
            case FOLLOWING, REMOVED -> both(listed, peers);
            case LOST, PAUSED -> order == Order.FORCE || order == Order.SURVIVE ? List.of() : sources();
            case SHARED ->
                switch (order) {
                    case FORCE -> ofData;
                    case RESCUE, SURVIVE -> listed.containsAll(peers) ? listed : both(listed, ofData);
                    case NEW, EXISTING, AUTO -> List.of();
                };
        };
    }

    /** Who could send the data again. A restored member that has met nobody cannot tell who has the restored data. */
    List<URI> sources() {
        boolean cannotTell =
                own.files.began(Origin.RESTORED) && own.record().peers().isEmpty();
        return cannotTell ? List.of() : both(witnesses(), own.peerUrls());
    }

    List<URI> witnesses() {
        return loss == null ? List.of() : loss.witnesses();
    }

    private static List<URI> both(List<URI> some, List<URI> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }
}
