package dev.binnacle.replication.serving;

import dev.binnacle.replication.config.Explanations;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.rules.ServingRules;
import dev.binnacle.replication.rules.ServingRules.Order;
import dev.binnacle.replication.rules.ServingRules.Rule;
import dev.binnacle.replication.rules.ServingRules.Sign;
import dev.binnacle.replication.rules.ServingRules.Stake;
import dev.binnacle.replication.serving.Answers.Look;
import dev.binnacle.replication.serving.Signs.Finding;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import dev.binnacle.replication.storage.InitialState;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What {@link ServingRules} decides on the answers of one moment, why, and what the member needs to carry it out. */
public final class Verdict {
    final Signs signs;
    private final Situation situation;
    private final Own own;
    private final Rule rule;
    private final Finding finding;

    Verdict(Situation situation, Answers round) {
        this.situation = situation;
        this.own = situation.own();
        this.signs = new Signs(situation, round);
        Predicate<Sign> isSeen = sign -> signs.find(sign).isPresent();
        this.rule = ServingRules.decide(situation.stake(), situation.order(), isSeen);
        this.finding = signs.find(rule.sign()).orElse(Finding.of(""));
    }

    /** Before any peer was asked. */
    public static Verdict ofFiles(Situation situation) {
        return new Verdict(situation, new Answers());
    }

    public Situation situation() {
        return situation;
    }

    public Action action() {
        return rule.action();
    }

    public boolean serves() {
        return action() == Action.SERVE || action() == Action.DISMISS;
    }

    /** What was seen, what the member waits for, and the way out. It is the same wherever it is shown. */
    public String explanation() {
        String subject = switch (situation.stake()) {
            case EMPTY, JOINED, UNMET -> "empty.";
            case UNUSED, WRITTEN, ORDERED, CONFIRMED, STOPPED -> "lone.";
            case LOST, PAUSED -> "lost.";
            case REMOVED -> "removed.";
            case UNWRITTEN, SHARED, FOLLOWING -> situation.awaitsRescue() ? "rescue." : "force.";
        };
        String key = Stream.of(finding.variant(), rule.sign(), action())
                .map(name -> subject + name)
                .filter(Explanations::has)
                .findFirst()
                .orElseThrow();
        boolean hasConflict = situation.awaitsRescue() && situation.loss() != null;
        String words =
                Explanations.of(key, this::valueOf) + (hasConflict ? Explanations.of("conflict", this::valueOf) : "");
        boolean waits = restores() || (action() == Action.WAIT && situation.stake() != Stake.STOPPED);
        return waits ? Explanations.of("waits", detail -> words) : words;
    }

    private @Nullable Object valueOf(String name) {
        return switch (name) {
            case "detail" -> finding.detail();
            case "peer" ->
                "the member at "
                        + (finding.answer() == null ? own.record().notes().get(Note.RIVAL) : witness());
            case "cluster" -> Long.toHexString(answer().clusterId);
            case "clusters" -> witnesses();
            case "failures" -> signs.round.describeFailures();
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
        return Objects.requireNonNull(finding.answer());
    }

    /** The URL of the member whose answer has decided. */
    public URI witness() {
        return answer().url;
    }

    /** The URLs of all members that have answered for a cluster. */
    public List<URI> witnesses() {
        return signs.clusters.stream().map(each -> each.url).toList();
    }

    /** The members of the replaced cluster, which are to learn that they were removed. */
    public List<Long> dismissedIds() {
        return signs.clusters.stream()
                .filter(each -> action() == Action.DISMISS && signs.isReplaced(each))
                .map(each -> each.sender.memberId())
                .toList();
    }

    /**
     * What the member tells its peers while it waits, if anything. Beside other data, or while a rescue is due,
     * it names no data dir, so that no peer with auto founds a cluster either.
     */
    public Optional<Sender> answerToPeers() {
        boolean isEmpty = own.files.isEmpty() && !situation.hasLost();
        var dataDir = Map.of(own.plannedId(), new KnownDataDir(0, own.files.id()));
        Map<Long, KnownDataDir> named = isEmpty && signs.otherData().isEmpty() ? dataDir : Map.of();
        var sender = new Sender(own.plannedId(), own.planHash(), named, situation.position(), own.describePlan());
        return isEmpty || situation.awaitsRescue() ? Optional.of(sender) : Optional.empty();
    }

    /** After {@link Action#JOIN} or {@link Action#FOUND}: the state for the new files. */
    public InitialState state() {
        Answer cluster =
                situation.stake() == Stake.REMOVED ? answer() : signs.chosen().orElse(null);
        if (cluster == null) {
            return own.isAuto ? own.plan.withPeers(signs.agreeing(signs.answers)) : own.plan;
        }
        boolean isRecorded = situation.stake() == Stake.EMPTY && cluster.hasRecorded();
        boolean isFounder = isRecorded || (situation.stake() == Stake.EMPTY && situation.order() == Order.NEW);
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
                .with(Note.RESCUED, own.data.rescue().isPresent())
                .withPeers(state.peers())
                .withPeerUrls(own.listedUrls);
        try {
            own.data.restore(state.members(), record);
            return true;
        } catch (IOException e) {
            signs.round.looks.put(Sign.BACKUP, new Look(Signs.unusableBackup(e), own.clock.nowNs()));
            return false;
        }
    }
}
