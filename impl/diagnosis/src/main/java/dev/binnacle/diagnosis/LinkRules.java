package dev.binnacle.diagnosis;

import static dev.binnacle.diagnosis.Figures.duration;

import dev.binnacle.diagnosis.ClusterFinding.MemberPair;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges the links between members. A pause at either end also delays and breaks connections, so only what the pauses
 * cannot explain counts against a link.
 */
final class LinkRules {
    /** The payload of a ping that fills a packet of 1,500 bytes. */
    private static final int FULL_PACKET_BYTES = 1_472;

    private final ObservedCluster cluster;
    private final List<BadLink> badLinks = new ArrayList<>();

    /** What {@code from} says about its connection to {@code to}. */
    private record BadLink(FindingKind kind, ObservedMember from, ObservedMember to, String evidence) {
        boolean has(ObservedMember member) {
            return from.id().equals(member.id()) || to.id().equals(member.id());
        }

        MemberPair pair() {
            return from.id().compareTo(to.id()) < 0
                    ? new MemberPair(from.id(), to.id())
                    : new MemberPair(to.id(), from.id());
        }
    }

    LinkRules(ObservedCluster cluster) {
        this.cluster = cluster;
        List<ObservedMember> members = cluster.members();
        for (int i = 0; i < members.size(); i++) {
            for (ObservedMember other : members.subList(i + 1, members.size())) {
                Stream.concat(judge(members.get(i), other).stream(), judge(other, members.get(i)).stream())
                        .min(Comparator.comparing(BadLink::kind))
                        .ifPresent(badLinks::add);
            }
        }
    }

    private Optional<BadLink> judge(ObservedMember from, ObservedMember to) {
        if (!from.runs() || !from.hasMetrics() || (to.answers() && !to.runs())) {
            return Optional.empty();
        } else if (from.isRefusedAt(to) && !to.isHealing() && !from.isHealing()) {
            return Optional.of(new BadLink(FindingKind.MEMBER_REFUSED, from, to, from.describeFailureAt(to)));
        } else if (cluster.isOutOfReach(to)) {
            return Optional.empty();
        }
        double pauseSeconds = from.longestPauseSeconds() + to.longestPauseSeconds();
        if (from.isConnectedTo(to) ? lacksHeartbeats(from, to) : isCut(from, to, pauseSeconds)) {
            return Optional.of(new BadLink(FindingKind.LINK_CUT, from, to, from.describeFailureAt(to)));
        }
        double hangCount = from.now(DiagnosedMetric.PEER_HANGS, "peer", to.id());
        if (hangCount >= 1 && pauseSeconds < Thresholds.CUT_SECONDS) {
            String evidence =
                    "%s from %s to %s hung until the timeout in the last half minute, although a new connection worked at once."
                            .formatted(Figures.count(hangCount, "connection", "connections"), from.name(), to.name());
            return Optional.of(new BadLink(FindingKind.LINK_PASSES_ONLY_SMALL, from, to, evidence));
        }
        return judgeDelay(from, to, pauseSeconds);
    }

    /** etcd counts a peer as active for minutes after a silent cut, but a leader and a follower are never silent. */
    private static boolean lacksHeartbeats(ObservedMember from, ObservedMember to) {
        return !from.isBinnacle()
                && to.seconds() > 0
                && (from.hasLedThroughout() || to.hasLedThroughout())
                && from.now(DiagnosedMetric.RECEIVED_BYTES, "From", to.id()) > 0
                && from.hasReceivedNothingFrom(to);
    }

    private static boolean isCut(ObservedMember from, ObservedMember to, double pauseSeconds) {
        double seconds = from.now(DiagnosedMetric.PEER_DISCONNECTED, "peer", to.id());
        if (to.now(DiagnosedMetric.UPTIME) < Thresholds.CUT_SECONDS + pauseSeconds) {
            return false;
        } else if (Double.isNaN(seconds)) {
            boolean wasConnected = from.before().samples().value(DiagnosedMetric.ACTIVE_PEERS, "Remote", to.id()) >= 1;
            boolean hasJustStarted = to.runs() && Double.isNaN(to.seconds());
            return !from.before().memberId().isEmpty() && !wasConnected && !hasJustStarted;
        }
        return seconds >= Thresholds.CUT_SECONDS + pauseSeconds;
    }

    private static Optional<BadLink> judgeDelay(ObservedMember from, ObservedMember to, double pauseSeconds) {
        double seconds = from.now(DiagnosedMetric.PEER_DELAY, "peer", to.id());
        String evidence = "A message from %s to %s and back takes %s.";
        if (Double.isNaN(seconds) && from.increase(DiagnosedMetric.ROUND_TRIP_COUNT, "To", to.id()) > 0) {
            seconds = from.increase(DiagnosedMetric.ROUND_TRIP_SECONDS, "To", to.id())
                    / from.increase(DiagnosedMetric.ROUND_TRIP_COUNT, "To", to.id());
        } else if (Double.isNaN(seconds)) {
            seconds = from.now(DiagnosedMetric.ROUND_TRIP_SECONDS, "To", to.id())
                    / from.now(DiagnosedMetric.ROUND_TRIP_COUNT, "To", to.id());
            evidence = "A message from %s to %s and back has taken %s on average since the start of that member.";
        }
        // Work piles up in a member that pauses often, so its answers take longer than any one pause.
        double explained = from.pauses() || to.pauses() ? Thresholds.LONG_PAUSE_SECONDS + 2 * pauseSeconds : 0;
        // TCP needs a second round trip for a burst, so a delay near the limit must be in both readings.
        boolean wasQuick = from.before().samples().value(DiagnosedMetric.PEER_DELAY, "peer", to.id())
                < Thresholds.SLOW_LINK_SECONDS;
        if (seconds >= (wasQuick ? 2 : 1) * Thresholds.SLOW_LINK_SECONDS + explained) {
            String text = evidence.formatted(from.name(), to.name(), duration(seconds))
                    + traffic(from, to)
                    + traffic(to, from);
            return Optional.of(new BadLink(FindingKind.LINK_SLOW, from, to, text));
        }
        return Optional.empty();
    }

    /** A sentence with a space before it, or nothing. */
    static String traffic(ObservedMember sender, ObservedMember receiver) {
        double rate = receiver.increase(DiagnosedMetric.RECEIVED_BYTES, "From", sender.id()) / receiver.seconds();
        return rate >= 0
                ? " %s receives %s from %s.".formatted(receiver.name(), Figures.bandwidth(rate), sender.name())
                : "";
    }

    /** Whether their link has a problem of this kind, or of one that comes before it. */
    boolean isAtLeast(FindingKind kind, ObservedMember one, ObservedMember other) {
        return badLinks.stream().anyMatch(link -> link.has(one) && link.has(other) && link.kind.compareTo(kind) <= 0);
    }

    boolean hasBadLink(ObservedMember member) {
        return badLinks.stream().anyMatch(link -> link.has(member));
    }

    /** One finding for all links with the same problem. */
    List<ClusterFinding> findings() {
        return badLinks.stream()
                .map(BadLink::kind)
                .distinct()
                .map(kind -> findingOf(
                        kind,
                        badLinks.stream().filter(link -> link.kind == kind).toList()))
                .toList();
    }

    private ClusterFinding findingOf(FindingKind kind, List<BadLink> links) {
        List<ObservedMember> common = cluster.where(member -> links.size() > 1
                && links.size() == cluster.members().size() - 1
                && links.stream().allMatch(link -> link.has(member)));
        String subject = !common.isEmpty()
                ? "all links of " + ObservedMember.names(common)
                : (links.size() == 1 ? "the link " : "the links ")
                        + links.stream()
                                .map(link -> "between " + link.from.name() + " and " + link.to.name())
                                .collect(Collectors.joining(", "));
        boolean isOne = links.size() == 1;
        String predicate = switch (kind) {
            case MEMBER_REFUSED -> isOne ? " is refused" : " are refused";
            case LINK_CUT -> isOne ? " is cut" : " are cut";
            case LINK_PASSES_ONLY_SMALL -> (isOne ? " passes" : " pass") + " only small messages";
            default -> isOne ? " is slow or full" : " are slow or full";
        };
        ClusterFinding finding = ClusterFinding.of(kind, common, subject + predicate)
                .on(links.stream().map(BadLink::pair).toList())
                .because(links.stream().map(BadLink::evidence).toList());
        return advise(finding, links.get(0));
    }

    private static ClusterFinding advise(ClusterFinding finding, BadLink link) {
        String peerUrl = link.to.listed().peerUrls().stream().findFirst().orElse("");
        String host = hostOf(peerUrl);
        String where = " Run the command on the machine of " + link.from.name() + ".";
        return switch (finding.kind()) {
            case MEMBER_REFUSED ->
                finding.advising(
                        "The members reach each other, but one refuses the other. The logs of both have the reason. Delete no data dir before you know which member has the data that you want.",
                        "etcdctl member list -w table");
            case LINK_CUT ->
                finding.advising(
                        "Check the firewalls, routes and peer URLs between these members. If TCP connects but TLS does not, check the certificates and the MTU."
                                + where,
                        "curl -v -m 5 "
                                + (peerUrl.isEmpty() ? "PEER_URL/version" : Figures.shellWord(peerUrl + "/version")));
            case LINK_PASSES_ONLY_SMALL ->
                finding.advising(
                        "Large packets are probably lost. Give both machines the MTU of the path, and let ICMP pass. If large pings work in both directions, look for a firewall that drops open connections."
                                + where,
                        "ping -c 3 -M do -s " + FULL_PACKET_BYTES + " " + host);
            default ->
                finding.advising(
                        "If the traffic is near the bandwidth of the link, the link is full: write less, or give it more bandwidth. Otherwise the distance or other traffic delays the messages."
                                + where,
                        "ping -c 10 " + host);
        };
    }

    private static String hostOf(String url) {
        try {
            return Figures.shellWord(Objects.requireNonNullElse(URI.create(url).getHost(), "PEER_HOST")
                    .replaceAll("[\\[\\]]", ""));
        } catch (IllegalArgumentException e) {
            return "PEER_HOST";
        }
    }
}
