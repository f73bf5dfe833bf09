package dev.binnacle.diagnosis;

import static dev.binnacle.diagnosis.Figures.duration;
import static dev.binnacle.diagnosis.ObservedMember.names;

import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.diagnosis.ClusterFinding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Judges the process, the disk and the progress of each member. Members with the same problem are one finding. */
record MemberRules(ObservedCluster cluster, LinkRules links) {
    static final String FOLLOW_THE_MEMBERS =
            "Follow what the members say. Delete no data dir before you know which member has the data that you want.";

    /** Fewer syncs count as if there had been so many, so that one slow sync on an idle disk is no finding. */
    private static final int SYNC_COUNT_MIN = 3;

    List<ClusterFinding> findings() {
        var absent = Stream.of(down(), strangers(), otherData(), hangingDisks(), waiting(), healing());
        return Stream.concat(absent, Stream.of(pauses(), slowDisks(), lagging()))
                .flatMap(Optional::stream)
                .toList();
    }

    /** A finding for the members for which there is evidence, if there are any. */
    static Optional<ClusterFinding> collect(
            ObservedCluster cluster, FindingKind kind, String title, Function<ObservedMember, List<String>> evidence) {
        List<ObservedMember> members =
                cluster.where(member -> !evidence.apply(member).isEmpty());
        List<String> sentences = members.stream()
                .flatMap(member -> evidence.apply(member).stream())
                .toList();
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(ClusterFinding.of(kind, members, title.formatted(names(members)))
                        .because(sentences));
    }

    /**
     * Unreachable from here is not down. The member's machine must have said that nothing listens, or a majority must
     * have lost the member, too. Otherwise it may be this side of the network that is cut off.
     */
    private boolean isDown(ObservedMember member) {
        boolean isMajorityHere =
                cluster.where(other -> other.isVoter() && other.runs()).size() >= cluster.majorityCount();
        boolean isNotListening = member.after().contact() == Contact.NOT_LISTENING
                || cluster.witnessesOf(member).stream()
                        .anyMatch(witness -> witness.failureAt(member).contains("Connection refused"));
        return cluster.isOutOfReach(member) && !links.hasBadLink(member) && (isNotListening || isMajorityHere);
    }

    private Optional<ClusterFinding> down() {
        return collect(
                        cluster,
                        FindingKind.MEMBER_DOWN,
                        "no answer from %s, neither here nor at the other members",
                        this::silence)
                .map(finding -> finding.advising(
                        "Where the connection is refused, the member does not run or is still starting: start it, and read the end of its log. Where nothing answers, its machine is off, frozen or cut off. Keep its data dir. Run the command on that machine.",
                        "systemctl status "
                                + (cluster.where(ObservedMember::isBinnacle).isEmpty() ? "etcd" : "binnacle")));
    }

    private List<String> silence(ObservedMember member) {
        if (!isDown(member)) {
            return List.of();
        }
        List<String> evidence = new ArrayList<>(List.of(member.describeSilence()));
        cluster.witnessesOf(member).forEach(witness -> evidence.add(witness.describeFailureAt(member)));
        return List.copyOf(evidence);
    }

    private Optional<ClusterFinding> strangers() {
        List<String> evidence = cluster.strangers().stream()
                .map(reading -> "Member " + reading.memberId() + " answers at " + reading.endpoint()
                        + ", but the cluster does not list it.")
                .toList();
        return evidence.isEmpty() || cluster.members().isEmpty()
                ? Optional.empty()
                : Optional.of(ClusterFinding.of(
                                FindingKind.MEMBER_REFUSED, List.of(), "an endpoint does not belong to this cluster")
                        .because(evidence)
                        .advising(
                                "Its clients see other data. Take it out of their endpoints, and check its --initial-cluster and its data dir.",
                                "etcdctl endpoint status -w table"));
    }

    static boolean hasHangingDisk(ObservedMember member) {
        return member.now(DiagnosedMetric.DISK_HANGING) == 1;
    }

    private Optional<ClusterFinding> hangingDisks() {
        return collect(cluster, FindingKind.DISK_HANGS, "the disk hangs on %s", member -> {
                    double seconds = member.now(DiagnosedMetric.DISK_WAIT);
                    return hasHangingDisk(member)
                            ? List.of("The disk of " + member.name() + " has confirmed no write for "
                                    + (seconds >= 1 ? duration(seconds) : "three election timeouts") + ".")
                            : List.of();
                })
                .map(finding -> finding.advising(
                        "Look for errors of the disk or its volume. The member continues by itself when the disk does. Run the command on that machine.",
                        "dmesg --level=err,warn | tail"));
    }

    /** Its log is no beginning of the one that serves, and it may be the only one with the data that counts. */
    boolean mayHaveOtherData(ObservedMember member) {
        return member.runs()
                && member.now(DiagnosedMetric.HAS_LEADER) != 1
                && !member.isHealing()
                && (!member.explanation().isEmpty()
                        || !cluster.where(other -> other.isRefusedAt(member)).isEmpty());
    }

    private Optional<ClusterFinding> otherData() {
        return quote(FindingKind.MEMBER_REFUSED, "the data on %s may exist nowhere else", this::mayHaveOtherData)
                .map(finding -> finding.with(Severity.CRITICAL));
    }

    private Optional<ClusterFinding> waiting() {
        return quote(FindingKind.MEMBER_HEALS, "no client is served on %s", member -> !member.runs());
    }

    private Optional<ClusterFinding> quote(FindingKind kind, String title, Predicate<ObservedMember> applies) {
        return collect(
                        cluster,
                        kind,
                        title,
                        member -> applies.test(member) && !member.explanation().isEmpty()
                                ? List.of(member.name() + " says: " + member.explanation() + ".")
                                : List.of())
                .map(finding -> finding.advising(FOLLOW_THE_MEMBERS, ""));
    }

    private Optional<ClusterFinding> healing() {
        return collect(cluster, FindingKind.MEMBER_HEALS, "lost data is being replaced on %s", member -> {
                    boolean isQuoted = !member.runs() && !member.explanation().isEmpty();
                    if (!member.isHealing() || !member.answers() || isQuoted) {
                        return List.of();
                    }
                    return List.of(
                            member.runs()
                                    ? progress(member)
                                    : member.name()
                                            + " has lost its data, and waits until the leader admits it again.");
                })
                .map(finding -> finding.advising(
                        "This ends by itself while a majority of the others runs. Stop no other member meanwhile. The command says what the member waits for.",
                        "curl "
                                + Figures.shellWord(cluster.where(member ->
                                                        finding.members().contains(member.id()))
                                                .get(0)
                                                .after()
                                                .endpoint()
                                        + "/readyz")));
    }

    private Optional<ClusterFinding> pauses() {
        return collect(
                        cluster,
                        FindingKind.MEMBER_PAUSES,
                        "the process pauses on %s",
                        member -> member.pauses()
                                ? List.of("The longest pause of " + member.name() + " in the last half minute took "
                                        + duration(member.longestPauseSeconds()) + "."
                                        + (member.pausedSeconds() > 0
                                                ? " Its pauses took " + duration(member.pausedSeconds())
                                                        + " in the last " + duration(member.seconds()) + "."
                                                : ""))
                                : List.of())
                .map(finding -> finding.advising(
                        "Look for a CPU limit, other work on the same processors, swapped memory, or a heap that is too small; BINNACLE_JAVA_OPTS=-Xlog:gc logs the pauses of the JVM. Run the command on that machine.",
                        "vmstat 1 5"));
    }

    private Optional<ClusterFinding> slowDisks() {
        return collect(cluster, FindingKind.DISK_SLOW, "the disk is slow on %s", MemberRules::slowDisk)
                .map(finding -> finding.advising(
                        (cluster.hasOneMember()
                                        ? "Each write waits for a sync."
                                        : "A write waits for the syncs of a majority.")
                                + " Look for other work on the disk, or a limit of its volume"
                                + (finding.members().size() > 1 ? ", and for storage that these members share" : "")
                                + ". Run the command on that machine.",
                        "iostat -x 1 5"));
    }

    /** A pause during a sync is measured as a part of that sync, so the pauses are subtracted. */
    private static List<String> slowDisk(ObservedMember member) {
        double count = member.increase(DiagnosedMetric.SYNC_COUNT);
        double seconds = member.increase(DiagnosedMetric.SYNC_SECONDS) - member.pausedSeconds();
        double recent = member.now(DiagnosedMetric.RECENT_SYNC);
        double commitCount = member.increase(DiagnosedMetric.COMMIT_COUNT);
        double commitSeconds = member.increase(DiagnosedMetric.COMMIT_SECONDS);
        if (hasHangingDisk(member)) {
            return List.of();
        } else if (seconds >= Math.max(count, SYNC_COUNT_MIN) * Thresholds.SLOW_SYNC_SECONDS) {
            return List.of("A sync of the log of %s takes %s (the mean of %s); a healthy disk needs less than 10 ms."
                    .formatted(member.name(), duration(member.syncSeconds()), Figures.count(count, "sync", "syncs")));
        } else if (ObservedMember.orZero(count) < SYNC_COUNT_MIN
                && recent - member.longestPauseSeconds() >= Thresholds.SLOW_SYNC_SECONDS) {
            return List.of("The last syncs of the log of %s took %s; a healthy disk needs less than 10 ms."
                    .formatted(member.name(), duration(recent)));
        } else if (member.now(DiagnosedMetric.DISK_WAIT) - member.longestPauseSeconds() >= Thresholds.SLOW_CALL_SECONDS
                && !member.pauses()) {
            return List.of("The log of %s has been waiting for the disk for %s."
                    .formatted(member.name(), duration(member.now(DiagnosedMetric.DISK_WAIT))));
        } else if (commitSeconds - member.pausedSeconds() >= Math.max(commitCount, 2) * Thresholds.SLOW_CALL_SECONDS) {
            return List.of("A commit of the database of %s takes %s."
                    .formatted(member.name(), duration(commitSeconds / commitCount)));
        }
        return List.of();
    }

    /** Whether another finding says why it does not keep up. */
    boolean isHindered(ObservedMember member) {
        return member.isHealing()
                || member.pauses()
                || hasHangingDisk(member)
                || !slowDisk(member).isEmpty()
                || links.hasBadLink(member);
    }

    private Optional<ClusterFinding> lagging() {
        return collect(cluster, FindingKind.MEMBER_LAGS, "committed entries are missing on %s", member -> {
                    boolean isBehind = cluster.behindCount(member) > 0
                            && member.now(DiagnosedMetric.HAS_LEADER) == 1
                            && member.seconds() > 0;
                    boolean isReceiving = member.now(DiagnosedMetric.RECEIVING_SNAPSHOT) >= 1 && !member.isHealing();
                    return isReceiving || (isBehind && !isHindered(member)) ? List.of(progress(member)) : List.of();
                })
                .map(finding -> finding.advising(
                        "Reads and writes at a member wait until it has caught up"
                                + (cluster.hasOneMember() ? "" : ", so send clients to the others")
                                + ". If the gap does not shrink, write less, and look at the disk and the processor of the member.",
                        "etcdctl endpoint status -w table --endpoints "
                                + ObservedMember.endpoints(cluster.where(ObservedMember::runs))));
    }

    private String progress(ObservedMember member) {
        String text =
                member.name() + " is " + Figures.count(cluster.behindCount(member), "entry", "entries") + " behind.";
        double rate = member.increase(DiagnosedMetric.APPLIED) / member.seconds();
        if (member.now(DiagnosedMetric.RECEIVING_SNAPSHOT) >= 1) {
            text += " A snapshot is on its way to it.";
        } else if (rate >= 0) {
            text += " It applies " + Figures.count(rate, "entry", "entries") + " a second.";
        }
        if (member.now(DiagnosedMetric.LAST_INDEX) >= cluster.committedBefore() && cluster.behindCount(member) > 0) {
            return text + " Its log has these entries, so its store is what is slow.";
        }
        return text
                + cluster.where(other -> other.isLeader() && !other.equals(member)).stream()
                        .map(leader -> LinkRules.traffic(leader, member))
                        .findFirst()
                        .orElse("");
    }
}
