package dev.binnacle.replication.serving;

import dev.binnacle.replication.config.Explanations;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.Intent;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.replication.rules.Observation;
import dev.binnacle.replication.rules.ServingRules;
import dev.binnacle.replication.rules.ServingRules.Rule;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import dev.binnacle.replication.storage.InitialState;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What {@link ServingRules} decides on the answers of one moment, why, and what the member needs to carry it out. */
public final class Verdict {
    final Answers answers;
    private final FoundingObservations founding;
    private final Situation situation;
    private final LocalFacts own;
    private final Rule rule;
    private final Evidence evidence;

    Verdict(Situation situation, Round round) {
        this.situation = situation;
        this.own = situation.own();
        this.answers = new Answers(situation, round);
        Observations observations = new Observations(answers);
        this.founding = observations.founding;
        Predicate<Observation> holds = each -> observations.find(each).isPresent();
        this.rule = ServingRules.decide(situation.state(), situation.intent(), holds);
        this.evidence = observations.find(rule.observation()).orElse(Evidence.of(""));
    }

    /** Before any peer was asked. */
    public static Verdict ofFiles(Situation situation) {
        return new Verdict(situation, new Round());
    }

    /** The rule that has decided. */
    public Rule rule() {
        return rule;
    }

    public Situation situation() {
        return situation;
    }

    public Action action() {
        return rule.action();
    }

    public boolean serves() {
        return action() == Action.SERVE || action() == Action.WARN;
    }

    /** What was seen, what the member waits for, and the way out. It is the same wherever it is shown. */
    public String explanation() {
        String subject = switch (situation.state()) {
            case EMPTY, JOINED, UNMET -> "empty.";
            case LONE_UNWRITTEN, SHARED_UNWRITTEN -> "unwritten.";
            case LONE_WRITTEN, ORDER_UNCONFIRMED, ORDER_CONFIRMED, STOPPED -> "lone.";
            case LOST, PAUSED -> "lost.";
            case REMOVED -> "removed.";
            case SHARED, FOLLOWING -> situation.awaitsRescue() ? "rescue." : "shared.";
        };
        String key = Stream.of(evidence.variant(), rule.observation(), action())
                .map(name -> subject + name)
                .filter(Explanations::has)
                .findFirst()
                .orElseThrow();
        boolean hasConflict = situation.awaitsRescue() && situation.loss() != null;
        String words =
                Explanations.of(key, this::valueOf) + (hasConflict ? Explanations.of("conflict", this::valueOf) : "");
        return restores() || (action() == Action.WAIT && !isBesideOtherStore())
                ? Explanations.of("waits", detail -> words)
                : words;
    }

    /** Whether the member keeps its data away from clients because of another store, which needs an operator. */
    public boolean isBesideOtherStore() {
        return situation.state() == MemberState.STOPPED
                || Set.of(Observation.OUTVOTED, Observation.OUTGROWN, Observation.REPLACED)
                        .contains(rule.observation());
    }

    private @Nullable Object valueOf(String name) {
        return switch (name) {
            case "detail" -> evidence.detail();
            case "peer" ->
                "the member at "
                        + (evidence.answer() == null ? own.record().notes().get(Note.RIVAL) : witness());
            case "cluster" -> Long.toHexString(answer().clusterId);
            case "clusters" -> witnesses();
            case "failures" -> answers.round.describeFailures();
            case "loss" -> Objects.requireNonNull(situation.loss()).getMessage();
            case "name" -> own.flags.memberName();
            case "urls" -> InitialState.join(own.config.peerUrls());
            case "count" -> own.flags.initialMembers().size();
            case "flags" -> own.describePlan();
            case "other" -> describePlan(answer().sender.flags());
            case "source" -> own.data.source();
            case "restorer" -> own.restorer();
            case "root" -> own.config.paths().root();
            case "wal" -> own.config.paths().wal();
            case "log" -> own.files.logIdentity();
            default -> throw new IllegalArgumentException(name);
        };
    }

    private String describePlan(String other) {
        return other.isEmpty() ? "other flags" : other.equals(own.describePlan()) ? "another token" : other;
    }

    private Answer answer() {
        return Objects.requireNonNull(evidence.answer());
    }

    /** The URL of the member whose answer has decided. */
    public URI witness() {
        return answer().url;
    }

    /** The URLs of all members that have answered for a cluster. */
    public List<URI> witnesses() {
        return answers.clusters.stream().map(each -> each.url).toList();
    }

    /** The URLs of the members whose majority keeps an order waiting; none after any other rule. */
    public List<URI> formerMajority() {
        return rule.observation() != Observation.OUTVOTED
                ? List.of()
                : answers.remembered.stream()
                        .filter(answer()::isSameCluster)
                        .map(each -> each.url)
                        .toList();
    }

    /**
     * What the member tells its peers while it waits. Beside other data, or while a rescue is due, it names no data
     * dir, so that no peer with auto founds a cluster either.
     */
    public ClusterMembers answerToPeers() {
        boolean isEmpty = own.files.isEmpty() && !situation.hasLost();
        if (!isEmpty && !situation.awaitsRescue()) {
            return own.answerOnHold(situation.positionOnHold());
        }
        var dataDir = Map.of(own.plannedId(), new KnownDataDir(0, own.files.id()));
        Map<Long, KnownDataDir> named = isEmpty && founding.dataNearby().isEmpty() ? dataDir : Map.of();
        return ClusterMembers.ofEmptyMember(
                new Sender(own.plannedId(), own.planHash(), named, situation.position(), own.describePlan()));
    }

    /** After {@link Action#JOIN} or {@link Action#FOUND}: the state for the new files. */
    public InitialState state() {
        Answer cluster = situation.state() == MemberState.REMOVED
                ? answer()
                : founding.awaiting().orElse(null);
        if (cluster == null) {
            return own.isAuto ? own.plan.withPeers(founding.agreeing(answers.present)) : own.plan;
        }
        boolean isRecorded = situation.state() == MemberState.EMPTY && cluster.hasRecorded();
        boolean isFounder = isRecorded || (situation.state() == MemberState.EMPTY && situation.intent() == Intent.NEW);
        boolean beginsLog = isFounder && cluster.restoreId == 0 && !cluster.hasAdded();
        InitialState state = beginsLog ? own.plan : cluster.joining(cluster.members);
        return isRecorded ? state.withPeers(cluster.sender.dataDirs()) : state;
    }

    /** Whether the member founds its cluster by {@link #restore}. */
    public boolean restores() {
        return action() == Action.FOUND
                && own.files.isEmpty()
                && !own.data.source().isEmpty();
    }

    /** Returns false if the source cannot be used for now. The next verdict says why. */
    public boolean restore() {
        InitialState state = state();
        DataDirRecord record = own.record()
                .restored()
                .restoredAt(own.data.rescuedAtMs())
                .withPeers(state.peers())
                .withPeerUrls(own.listedUrls);
        try {
            own.data.restore(state.members(), record);
            return true;
        } catch (IOException e) {
            founding.onUnusableBackup(e);
            return false;
        }
    }
}
