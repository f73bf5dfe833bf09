package dev.binnacle.diagnosis;

import dev.binnacle.diagnosis.ClientTrial.TrialOutcome;
import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.diagnosis.ClusterFacts.Reading;
import dev.binnacle.diagnosis.ClusterFinding.Severity;
import dev.binnacle.diagnosis.Diagnosis.MemberSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The rules as one function. It has no clock and no IO, so equal facts give an equal diagnosis. */
public final class DiagnosisRules {
    /** The time between the two readings, for which the rules were made and checked. */
    public static final int INTERVAL_MS = 5_000;
    /** An endpoint that needs longer for its answer is silent. */
    public static final int ANSWER_TIMEOUT_MS = 3_000;

    private DiagnosisRules() {}

    public static Diagnosis diagnose(ClusterFacts before, ClusterFacts after) {
        ObservedCluster cluster = ObservedCluster.of(before, after);
        LinkRules links = new LinkRules(cluster);
        MemberRules members = new MemberRules(cluster, links);
        QuorumRules quorum = new QuorumRules(cluster, links, members);
        List<ClusterFinding> ofQuorum = quorum.findings();
        boolean isStopped = ofQuorum.stream().anyMatch(finding -> finding.severity() == Severity.CRITICAL);
        List<ClusterFinding> ofMembers = members.findings();
        List<ClusterFinding> ofLinks = links.findings();
        ClientRules clients = new ClientRules(cluster, isStopped || !ofMembers.isEmpty() || !ofLinks.isEmpty());
        List<ClusterFinding> findings = Stream.of(
                        new SeparateStoreRules(before, after).findings(),
                        new WaitingRules(cluster, after).findings(),
                        ofQuorum,
                        ofMembers,
                        ofLinks,
                        clients.findings(),
                        new UpkeepRules(cluster).findings())
                .flatMap(List::stream)
                .map(finding ->
                        isStopped && finding.kind().canStopService() ? finding.with(Severity.CRITICAL) : finding)
                .sorted(Comparator.comparing(ClusterFinding::severity).thenComparing(ClusterFinding::kind))
                .toList();
        List<String> gaps = gaps(cluster, after);
        return new Diagnosis(
                cluster.members().stream()
                        .map(member -> summaryOf(member, cluster, members))
                        .toList(),
                findings,
                Stream.concat(gaps.stream(), limits(cluster, after).stream()).toList(),
                gaps.isEmpty(),
                quorum.survivor().map(ObservedMember::id).orElse(""));
    }

    /** What keeps the rules from calling the cluster healthy. */
    private static List<String> gaps(ObservedCluster cluster, ClusterFacts facts) {
        List<String> gaps = new ArrayList<>();
        if (cluster.members().isEmpty() && facts.readings().stream().noneMatch(DiagnosisRules::waitsForData)) {
            gaps.add(
                    "No endpoint has named the members of its cluster. Where the connection is refused, no member runs: start it with its data dir, and read the end of its log.");
        }
        for (ObservedMember member : cluster.members()) {
            if (!member.answers()) {
                gaps.add(member.describeSilence()
                        + (cluster.isOutOfReach(member)
                                ? ""
                                : " If it runs, add an address at which it answers to --endpoints."));
            } else if (member.runs() && !member.hasMetrics()) {
                gaps.add(
                        member.name() + " has shown only its status, and nothing of its disk and links: "
                                + member.after().failure()
                                + ". If it has --listen-metrics-urls, add that URL to --endpoints. If only this large answer does not arrive, check the MTU.");
            } else if (member.runs() && Double.isNaN(member.seconds())) {
                gaps.add(member.name() + " has just started, or has answered only once. Run this command again.");
            } else if (member.runs() && member.now(DiagnosedMetric.HAS_LEADER) != 1) {
                gaps.add(member.name() + " knows no leader, so what it shows of the cluster may be old.");
            } else if (hasTrial(member, TrialOutcome.NOT_TRIED)
                    && facts.readings().stream().anyMatch(reading -> mayBeFailedClientPort(reading, member))) {
                gaps.add(member.name() + " shows its metrics, but this command could not connect to it as a client.");
            }
        }
        if (facts.readings().stream().anyMatch(DiagnosisRules::waitsForData)
                && cluster.where(member -> waitsForData(member.after())).isEmpty()) {
            facts.readings().stream()
                    .filter(DiagnosisRules::waitsForData)
                    .forEach(reading -> gaps.add("The member at " + reading.endpoint()
                            + " waits, so it shows nothing of its disk and links."));
        }
        return gaps;
    }

    private static boolean hasTrial(ObservedMember member, TrialOutcome outcome) {
        return ClientRules.mustServe(member) && member.after().trial().outcome() == outcome;
    }

    private static boolean mayBeFailedClientPort(Reading reading, ObservedMember member) {
        List<String> urls = member.listed().clientUrls();
        return reading.contact() != Contact.ANSWERED && (urls.isEmpty() || urls.contains(reading.endpoint()));
    }

    /** Where the verdict rests only on the counts of the members. */
    private static List<String> missingTrials(ObservedCluster cluster) {
        List<String> sentences = new ArrayList<>();
        List<ObservedMember> denying = cluster.where(member -> hasTrial(member, TrialOutcome.DENIED));
        if (!denying.isEmpty()) {
            sentences.add(
                    "This command may not read and watch at %s: %s. To try that, give it --user with the role root."
                            .formatted(
                                    ObservedMember.names(denying),
                                    denying.get(0).after().trial().failure()));
        }
        List<ObservedMember> untried = cluster.where(member -> hasTrial(member, TrialOutcome.NOT_TRIED));
        if (!untried.isEmpty()) {
            sentences.add("No read and no watch was tried at %s. That needs a connection to a client URL."
                    .formatted(ObservedMember.names(untried)));
        }
        return sentences;
    }

    private static boolean waitsForData(Reading reading) {
        return reading.memberId().isEmpty() && reading.samples().value(DiagnosedMetric.HEALING) == 1;
    }

    /** What the members cannot show, and endpoints that have led to no member. */
    private static List<String> limits(ObservedCluster cluster, ClusterFacts facts) {
        List<String> limits = new ArrayList<>();
        facts.readings().stream()
                .filter(reading -> reading.contact() != Contact.ANSWERED)
                .filter(reading -> cluster.where(
                                member -> member.after().endpoint().equals(reading.endpoint()))
                        .isEmpty())
                .forEach(reading -> limits.add(reading.endpoint() + " did not answer: " + reading.failure() + "."));
        facts.readings().stream()
                .filter(reading -> facts.listed().isEmpty()
                        && !reading.memberId().isEmpty()
                        && !reading.failure().isEmpty())
                .findFirst()
                .ifPresent(reading -> limits.add(
                        "The URLs of the members are not known, because " + reading.endpoint() + " did not list them: "
                                + reading.failure() + ". That call may need a login, and a login needs a leader."));
        List<ObservedMember> limited = cluster.where(
                member -> member.hasMetrics() && !member.after().samples().has(DiagnosedMetric.UPTIME));
        if (!limited.isEmpty()) {
            boolean isEtcd = !limited.get(0).isBinnacle();
            limits.add(
                    "%s, which runs on %s, does not report pauses, links that pass only small messages, why a peer is refused, refused clients, the end of its log, free disk space, %sor the certificates of its peer port. Its disk is judged only while clients write."
                            .formatted(
                                    isEtcd ? "etcd" : "An early build of Binnacle",
                                    ObservedMember.names(limited),
                                    isEtcd ? "a hanging disk, a silent cut between two followers, backups, " : ""));
        }
        limits.addAll(missingTrials(cluster));
        return limits;
    }

    private static MemberSummary summaryOf(ObservedMember member, ObservedCluster cluster, MemberRules rules) {
        return new MemberSummary(
                member.id(),
                member.listed().name(),
                member.after().endpoint(),
                roleOf(member),
                member.release(),
                member.now(DiagnosedMetric.LAST_TERM),
                member.now(DiagnosedMetric.LAST_INDEX),
                rules.mayHaveOtherData(member) ? Double.NaN : cluster.behindCount(member),
                member.syncSeconds(),
                member.now(DiagnosedMetric.DATABASE_SIZE));
    }

    private static String roleOf(ObservedMember member) {
        if (!member.answers()) {
            return "no answer";
        } else if (member.isHealing()) {
            return member.runs() || member.explanation().isEmpty() ? "healing" : "waiting";
        } else if (member.isLeader()) {
            return "leader";
        } else if (member.now(DiagnosedMetric.HAS_LEADER) != 1) {
            return "no leader";
        }
        return member.isVoter() ? "follower" : "learner";
    }
}
