package dev.binnacle.diagnosis;

import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.diagnosis.ClusterFacts.ListedMember;
import dev.binnacle.diagnosis.ClusterFacts.Reading;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The members of a cluster, each with the readings that it has answered.
 *
 * @param strangers readings of members that the cluster does not list
 */
record ObservedCluster(List<ObservedMember> members, List<Reading> strangers) {
    private static final Reading NOT_ASKED = new Reading("", 0, Contact.FAILED, "", MetricSamples.NONE);

    static ObservedCluster of(ClusterFacts before, ClusterFacts after) {
        MetricSamples best = bestInformed(after);
        List<ListedMember> listed = !after.listed().isEmpty() ? after.listed() : membersIn(best, before.listed());
        List<ObservedMember> members = listed.stream()
                .sorted(Comparator.comparing(ListedMember::name).thenComparing(ListedMember::id))
                .map(member -> observe(member, best, before, after))
                .toList();
        List<Reading> strangers = after.readings().stream()
                .filter(reading -> !reading.memberId().isEmpty())
                .filter(reading ->
                        listed.stream().noneMatch(member -> member.id().equals(reading.memberId())))
                .toList();
        return new ObservedCluster(members, strangers);
    }

    /** Of the members that most others know, the one that has applied most. */
    private static MetricSamples bestInformed(ClusterFacts facts) {
        return facts.readings().stream()
                .filter(reading -> !reading.memberId().isEmpty())
                .max(Comparator.comparingLong((Reading reading) -> facts.readings().stream()
                                .filter(other ->
                                        other.samples().value(DiagnosedMetric.KNOWN_PEERS, "Remote", reading.memberId())
                                                >= 1)
                                .count())
                        .thenComparingDouble(reading ->
                                ObservedMember.orZero(reading.samples().value(DiagnosedMetric.APPLIED))))
                .map(Reading::samples)
                .orElse(MetricSamples.NONE);
    }

    /** The list of members needs a login, and a login needs a leader. The metrics need neither. */
    private static List<ListedMember> membersIn(MetricSamples samples, List<ListedMember> earlier) {
        if (!earlier.isEmpty()) {
            return earlier;
        } else if (samples.has(DiagnosedMetric.MEMBERS)) {
            return samples.of(DiagnosedMetric.MEMBERS)
                    .map(each -> new ListedMember(
                            each.label("member"),
                            each.label("name"),
                            List.of(),
                            List.of(),
                            !each.label("role").equals("voter")))
                    .toList();
        }
        return samples.of(DiagnosedMetric.KNOWN_PEERS)
                .filter(each -> each.value() >= 1)
                .map(each -> new ListedMember(each.label("Remote"), "", List.of(), List.of(), false))
                .toList();
    }

    private static ObservedMember observe(
            ListedMember member, MetricSamples best, ClusterFacts before, ClusterFacts after) {
        Reading first = readingOf(member, before, "");
        Reading last = readingOf(member, after, first.endpoint());
        boolean isHealing = last.samples().value(DiagnosedMetric.HEALING) == 1
                || best.of(DiagnosedMetric.MEMBERS, "member", member.id())
                        .anyMatch(each -> each.label("role").equals("healing"));
        return new ObservedMember(member, isHealing, first, last);
    }

    /** An answer counts for the member that it names, because a URL may lead to another one. */
    private static Reading readingOf(ListedMember member, ClusterFacts facts, String knownEndpoint) {
        Comparator<Reading> bySize =
                Comparator.comparingInt(reading -> reading.samples().series().size());
        Optional<Reading> own = facts.readings().stream()
                .filter(reading -> reading.memberId().equals(member.id()))
                .max(bySize)
                .map(reading -> reading.with(trialOf(member, facts)));
        return own.or(() -> facts.readings().stream()
                        .filter(reading -> member.clientUrls().contains(reading.endpoint())
                                || reading.endpoint().equals(knownEndpoint))
                        .max(bySize)
                        .map(reading -> reading.memberId().isEmpty()
                                ? reading
                                : new Reading(
                                        reading.endpoint(),
                                        reading.timeMs(),
                                        Contact.FAILED,
                                        "member " + reading.memberId() + " answers there",
                                        MetricSamples.NONE)))
                .orElse(NOT_ASKED);
    }

    /** The metrics may come from another port than the one that serves clients. */
    private static ClientTrial trialOf(ListedMember member, ClusterFacts facts) {
        return facts.readings().stream()
                .filter(reading -> reading.memberId().equals(member.id()))
                .map(Reading::trial)
                .min(Comparator.comparing(ClientTrial::outcome))
                .orElse(ClientTrial.NONE);
    }

    /** Advice for such a cluster cannot count on other members. */
    boolean hasOneMember() {
        return members.size() == 1;
    }

    List<ObservedMember> where(Predicate<ObservedMember> condition) {
        return members.stream().filter(condition).toList();
    }

    List<ObservedMember> voters() {
        return where(ObservedMember::isVoter);
    }

    int majorityCount() {
        return voters().size() / 2 + 1;
    }

    /** The other members whose metrics say whether they reach this one. */
    List<ObservedMember> witnessesOf(ObservedMember member) {
        return where(other -> !other.equals(member) && other.runs() && other.hasMetrics());
    }

    /** Whether neither this command nor any witness gets an answer from it. It may still run somewhere. */
    boolean isOutOfReach(ObservedMember member) {
        List<ObservedMember> witnesses = witnessesOf(member);
        return !member.answers()
                && !witnesses.isEmpty()
                && witnesses.stream()
                        .noneMatch(witness -> witness.isConnectedTo(member) && !isAwaited(member, witness));
    }

    /**
     * A process that is frozen keeps its connections: for some seconds in Binnacle, and for minutes in etcd. etcd's
     * followers send each other nothing, so their silence counts only beside that of the leader, or without one.
     */
    private boolean isAwaited(ObservedMember member, ObservedMember witness) {
        double delay = witness.now(DiagnosedMetric.PEER_DELAY, "peer", member.id());
        boolean expectsMessages = Double.isNaN(delay)
                ? !where(ObservedMember::hasLedThroughout).isEmpty() || witness.now(DiagnosedMetric.HAS_LEADER) == 0
                : delay >= Thresholds.LONG_PAUSE_SECONDS;
        return member.after().contact() == Contact.SILENT && expectsMessages && witness.hasReceivedNothingFrom(member);
    }

    /** The greatest commit index of the first readings. */
    double committedBefore() {
        return members.stream()
                .mapToDouble(member ->
                        ObservedMember.orZero(member.before().samples().value(DiagnosedMetric.COMMITTED)))
                .max()
                .orElse(0);
    }

    /** How many entries it has not applied although they were committed at the first reading. */
    double behindCount(ObservedMember member) {
        return Math.max(0, committedBefore() - member.now(DiagnosedMetric.APPLIED));
    }
}
