package dev.binnacle.replication.serving;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.Intent;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.replication.rules.ServingRules;
import dev.binnacle.replication.rules.StartRules.PartState;
import dev.binnacle.replication.rules.StartRules.RecordState;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.MemberTable;
import java.net.URI;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a member has, and what its flags ask for: the first two inputs of {@link ServingRules}.
 *
 * @param position of its log; null if it has none, or no rule needs it
 * @param table the members in its data, if it runs or has run with these files
 * @param loss what it has lost; for the survivor of a rescue, what it would lose if it ran with the others
 */
public record Situation(
        LocalFacts own,
        MemberState state,
        Intent intent,
        @Nullable LogPosition position,
        MemberTable table,
        @Nullable DataLostException loss) {
    /** The members of its list may be gone for good, so a lone member asks them only in every so many rounds. */
    private static final int ROUNDS_PER_LIST = 4;

    public static Situation of(LocalFacts own, MemberState state) {
        return new Situation(own, state, intentOf(own), null, MemberTable.EMPTY, null);
    }

    private static Intent intentOf(LocalFacts own) {
        return Intent.valueOf(own.flags.state().name());
    }

    /**
     * A member that has joined must not write the first entries from its flags: the log of a restored cluster has no
     * such entries, and an added member has another id. With auto, one that has no log yet has taken no part.
     */
    public static Situation withoutEntries(LocalFacts own) throws StartException {
        InitialState plan = InitialState.ofNewCluster(own.config, own.addresses);
        Findings files = own.files;
        if (files.isEmpty()) {
            return of(own, files.hasJoinedRestoredCluster() && !own.isAuto ? MemberState.JOINED : MemberState.EMPTY);
        }
        boolean hasRunEmpty = files.began(Origin.EMPTY) && files.logIdentity() != null;
        boolean hasJoined = intentOf(own) == Intent.EXISTING
                || files.hasJoinedRestoredCluster()
                || (hasRunEmpty && (own.isAuto || !plan.identity().equals(files.logIdentity())));
        return of(own, hasJoined ? MemberState.JOINED : MemberState.UNMET);
    }

    /** The flag is meant for a lost majority, but it may have been forgotten, or given to a member that lags behind. */
    public static Situation forced(LocalFacts own, @Nullable LogPosition position) {
        return new Situation(own, MemberState.SHARED, Intent.FORCE, position, MemberTable.EMPTY, null);
    }

    /** Its data is older than the order of a rescue. The others set theirs aside first, and the survivor last. */
    public static Situation rescued(LocalFacts own, LogPosition position, @Nullable DataLostException conflict)
            throws StartException {
        InitialState.ofNewCluster(own.config, own.addresses);
        if (own.flaw().isPresent()) {
            throw new StartException(own.flaw().get());
        }
        Intent intent = own.isRestorer() ? Intent.SURVIVE : Intent.RESCUE;
        return new Situation(own, MemberState.SHARED, intent, position, MemberTable.EMPTY, conflict);
    }

    /** No healing replaces files that the operator has named. */
    public static Situation lost(LocalFacts own, DataLostException loss) {
        Findings files = own.files;
        boolean hasData = !files.isEmpty()
                && files.recordState() != RecordState.REPLACING
                && (files.log() != PartState.ABSENT || files.database() != PartState.ABSENT);
        boolean isNamed = own.isRestorer() && own.data.isRescueDue(files, own.clock.wallTimeMs());
        boolean isForced = own.config.storage().forcesNewCluster() && !files.isEmpty();
        Intent intent =
                isForced ? Intent.FORCE : hasData && isNamed && loss.isOfFiles() ? Intent.SURVIVE : intentOf(own);
        MemberState state = loss.action() == Action.PAUSE ? MemberState.PAUSED : MemberState.LOST;
        return new Situation(own, state, intent, null, MemberTable.EMPTY, loss);
    }

    /**
     * The only member of a cluster, which has never met a peer. It needs no vote, so only the survey can keep it from
     * being a second store.
     */
    public static Situation lone(LocalFacts own, LogPosition position, MemberTable table) {
        MemberState state;
        if (own.record().has(Note.RIVAL)) {
            state = MemberState.STOPPED;
        } else if (own.files.began(Origin.RESTORED)) {
            state = position.isOrderConfirmed() ? MemberState.ORDER_CONFIRMED : MemberState.ORDER_UNCONFIRMED;
        } else {
            state = position.lastWriteIndex() > 0 ? MemberState.LONE_WRITTEN : MemberState.LONE_UNWRITTEN;
        }
        return new Situation(own, state, intentOf(own), position, table, null);
    }

    /** @param isCatchingUp whether the member has joined or healed, and may still lack writes of its cluster */
    public static Situation withPeers(LocalFacts own, LogPosition position, MemberTable table, boolean isCatchingUp) {
        boolean isUnwritten = position.lastWriteIndex() == 0 && position.restoreId() == 0 && !isCatchingUp;
        MemberState state = isUnwritten ? MemberState.SHARED_UNWRITTEN : MemberState.SHARED;
        return new Situation(own, state, intentOf(own), position, table, null);
    }

    /** The same, once the member has changed its record. */
    public Situation with(Findings later) {
        return new Situation(own.with(later), state, intent, position, table, loss);
    }

    public boolean hasLost() {
        return state == MemberState.LOST || state == MemberState.PAUSED;
    }

    boolean hasNoEntries() {
        return state == MemberState.EMPTY || state == MemberState.JOINED;
    }

    public boolean isLone() {
        return EnumSet.range(MemberState.LONE_UNWRITTEN, MemberState.ORDER_CONFIRMED)
                .contains(state);
    }

    LogPosition knownPosition() {
        return Objects.requireNonNull(position);
    }

    /** What it tells its peers of its data. That of a removed member counts for nothing, as its cluster has gone on. */
    @Nullable
    LogPosition positionOnHold() {
        boolean hasNone = hasNoEntries() || state == MemberState.PAUSED || state == MemberState.REMOVED;
        return hasNone ? LogPosition.WITHOUT_DATA : position;
    }

    /** Whether it waits with data for a rescue. */
    public boolean awaitsRescue() {
        return state == MemberState.SHARED && (intent == Intent.RESCUE || intent == Intent.SURVIVE);
    }

    /**
     * A member that lists only itself, as kubeadm's do, learns of its cluster only because that calls it. One that runs
     * with peers asks only those that have refused it.
     */
    boolean asksCallers() {
        return !table.members().isEmpty() || (hasNoEntries() && own.listedUrls.isEmpty());
    }

    /** An order also asks the peers of its data, and its own URLs, at which only the original of a copy can answer. */
    List<URI> urlsToAsk(int roundCount) {
        List<URI> listed = own.listedUrls;
        List<URI> peers = own.peerUrls();
        List<URI> ofData = own.files.isEmpty() || peers.isEmpty() ? List.of() : both(peers, own.config.peerUrls());
        return switch (state) {
            case EMPTY, JOINED -> listed;
            case LONE_UNWRITTEN, LONE_WRITTEN, ORDER_UNCONFIRMED, ORDER_CONFIRMED ->
                roundCount % ROUNDS_PER_LIST == 1 ? both(listed, formerMajority()) : List.of();
            case STOPPED, UNMET, SHARED_UNWRITTEN -> List.of();
            case FOLLOWING, REMOVED -> both(listed, peers);
            case LOST, PAUSED -> intent == Intent.FORCE || intent == Intent.SURVIVE ? List.of() : sources();
            case SHARED ->
                switch (intent) {
                    case FORCE -> ofData;
                    case RESCUE, SURVIVE -> listed.containsAll(peers) ? listed : both(listed, ofData);
                    case NEW, EXISTING, AUTO -> List.of();
                };
        };
    }

    /** Those that have served with a majority beside this order, also before a restart, until a client confirms it. */
    List<URI> formerMajority() {
        return state == MemberState.ORDER_UNCONFIRMED ? own.record().formerMajority() : List.of();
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
