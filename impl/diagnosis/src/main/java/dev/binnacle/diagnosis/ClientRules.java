package dev.binnacle.diagnosis;

import dev.binnacle.diagnosis.ClientTrial.TrialOutcome;
import dev.binnacle.diagnosis.ClusterFinding.Severity;
import dev.binnacle.diagnosis.MetricSamples.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges whether the members serve clients: by the command's own trial, and by what they have counted of the others.
 *
 * @param hasOtherCause whether a member, a disk or a link has a finding. Refusals and waits may follow from that, so
 *     they then come after it and blame no member.
 */
record ClientRules(ObservedCluster cluster, boolean hasOtherCause) {
    /** A few large lists may take long in a healthy cluster. */
    private static final int SLOW_COUNT_MIN = 3;

    private static final double SLOW_SHARE_MIN = 0.01;

    List<ClusterFinding> findings() {
        return Stream.of(holders(), refusals(), waits(), clientsAhead())
                .flatMap(Optional::stream)
                .toList();
    }

    /** Learners and members that heal refuse clients by design, and the lack of a leader is reported by itself. */
    static boolean mustServe(ObservedMember member) {
        return member.isVoter() && !member.isHealing() && member.now(DiagnosedMetric.HAS_LEADER) == 1;
    }

    private Optional<ClusterFinding> refusals() {
        return MemberRules.collect(
                        cluster, FindingKind.CLIENTS_REFUSED, "clients are not served by %s", ClientRules::refusalsAt)
                .map(finding -> hasOtherCause ? finding.withoutMembers() : finding.with(Severity.CRITICAL))
                .map(finding -> finding.advising(
                        "The log of the member names each limit that refuses clients, and how to raise it. If another finding names a client or a fault, begin there."
                                + (cluster.where(member -> mustServe(member)
                                                        && refusalsAt(member).isEmpty())
                                                .isEmpty()
                                        ? ""
                                        : " Send clients to the other members meanwhile."),
                        ""));
    }

    private static List<String> refusalsAt(ObservedMember member) {
        List<String> evidence = new ArrayList<>();
        ClientTrial trial = member.after().trial();
        if (mustServe(member) && trial.outcome() == TrialOutcome.FAILED) {
            evidence.add(
                    "This command could not %s at %s: %s.".formatted(trial.step(), member.name(), trial.failure()));
        }
        member.after().samples().of(DiagnosedMetric.CLIENT_REFUSALS).forEach(series -> {
            double count = member.increase(DiagnosedMetric.CLIENT_REFUSALS, "resource", series.label("resource"));
            if (count > 0) {
                evidence.add("%s has refused %s %s in %s."
                        .formatted(
                                member.name(),
                                series.label("resource"),
                                Figures.count(count, "time", "times"),
                                Figures.duration(member.seconds())));
            }
        });
        double limit = member.now(DiagnosedMetric.RESOURCE_LIMIT, "resource", "connections");
        if (member.now(DiagnosedMetric.RESOURCE_USED, "resource", "connections") >= limit) {
            evidence.add("%s has reached its limit of %s, and closes each new one."
                    .formatted(member.name(), amount("connections", limit)));
        }
        return evidence;
    }

    private Optional<ClusterFinding> waits() {
        return MemberRules.collect(cluster, FindingKind.CLIENTS_WAIT, "clients wait at %s", ClientRules::waitsAt)
                .map(finding -> hasOtherCause ? finding.withoutMembers() : finding)
                .map(finding -> finding.advising(
                        "If no other finding names a cause, clients ask for more than the member completes. The lines 'request stats' in its log have the address and the keys of each slow request. The command shows which keys get the writes.",
                        "binnacle diagnose --prefixes"));
    }

    private static List<String> waitsAt(ObservedMember member) {
        List<String> evidence = new ArrayList<>();
        ClientTrial trial = member.after().trial(); // the first one includes the start of this command
        if (trial.outcome() == TrialOutcome.SERVED && trial.seconds() >= Thresholds.SLOW_REQUEST_SECONDS) {
            evidence.add("This command needed %s to %s at %s."
                    .formatted(Figures.duration(trial.seconds()), trial.step(), member.name()));
        }
        double count = member.increase(DiagnosedMetric.REQUESTS_BY_TIME, "le", "+Inf");
        double slowCount = count
                - member.increase(samples -> samples.of(DiagnosedMetric.REQUESTS_BY_TIME)
                        .filter(bucket -> !bucket.label("le").equals("+Inf"))
                        .mapToDouble(Series::value)
                        .sum());
        if (slowCount >= Math.max(SLOW_COUNT_MIN, SLOW_SHARE_MIN * count)) {
            evidence.add(String.format(
                    Locale.ROOT,
                    "%d of the last %s at %s took more than a second.",
                    (long) slowCount,
                    Figures.count(count, "request", "requests"),
                    member.name()));
        }
        return evidence;
    }

    private Optional<ClusterFinding> clientsAhead() {
        return MemberRules.collect(
                        cluster,
                        FindingKind.CLIENTS_AHEAD,
                        "clients of %s have seen revisions that this store will not reach",
                        member -> member.after()
                                .samples()
                                .of(DiagnosedMetric.FOREIGN_REVISION)
                                .map(client ->
                                        "The client at %s has watched from such a revision, and %s has ended that watch."
                                                .formatted(client.label("address"), member.name()))
                                .toList())
                .map(finding -> finding.withoutMembers()
                        .advising(
                                "A restore was undone, or these clients have used another cluster. Restart them, and the programs that get revisions from them, such as the controllers and kubelets of an API server. To spare them that, restore a snapshot of this store, which raises its revision.",
                                ""));
    }

    private Optional<ClusterFinding> holders() {
        boolean keepsOthersOut = !hasOtherCause
                && !cluster.where(member -> !holdersAt(member).isEmpty()
                                && !refusalsAt(member).isEmpty())
                        .isEmpty();
        return MemberRules.collect(
                        cluster,
                        FindingKind.CLIENT_HOLDS_MOST,
                        "one client holds most of a resource of %s",
                        this::holdersAt)
                .map(finding -> finding.with(keepsOthersOut ? Severity.CRITICAL : Severity.WARNING)
                        .advising(
                                "Look whether this client leaks connections or watches, or has stopped reading; a restart of the client frees what it holds. If it needs that much, give the member more memory and open files. Run the command on the machine of the client to find its process.",
                                "ss -tnp"));
    }

    /**
     * Most of the limit is always a finding. Most of what is in use is one while clients suffer without another cause.
     */
    private List<String> holdersAt(ObservedMember member) {
        boolean doClientsSuffer = !hasOtherCause
                && !(refusalsAt(member).isEmpty() && waitsAt(member).isEmpty());
        List<String> evidence = new ArrayList<>();
        member.after().samples().of(DiagnosedMetric.LARGEST_HOLDER).forEach(holder -> {
            String resource = holder.label("resource");
            double limit = member.now(DiagnosedMetric.RESOURCE_LIMIT, "resource", resource);

            // One large response holds much for a moment.
            double lasting = Math.min(
                    holder.value(),
                    member.before().samples().value(DiagnosedMetric.LARGEST_HOLDER, "resource", resource));
            if (lasting > limit / 2 || (doClientsSuffer && lasting > 0)) {
                evidence.add("The client at %s holds %s of %s, whose limit is %s."
                                .formatted(
                                        holder.label("address"),
                                        amount(resource, holder.value()),
                                        member.name(),
                                        amount(resource, limit))
                        + namesOf(member, holder)
                                .orElse(
                                        lasting > limit / 2
                                                ? " The log of the member has its user and its keys."
                                                : ""));
            }
        });
        return evidence;
    }

    private static Optional<String> namesOf(ObservedMember member, Series holder) {
        return member.after()
                .samples()
                .of(DiagnosedMetric.HOLDER_NAMES, "resource", holder.label("resource"))
                .filter(names -> names.label("address").equals(holder.label("address")))
                .findFirst()
                .map(names -> (names.label("user").isEmpty() ? "" : " Its user is " + names.label("user") + ".")
                        + (names.label("prefix").isEmpty()
                                ? ""
                                : " Its keys begin with \"" + names.label("prefix") + "\"."));
    }

    private static String amount(String resource, double value) {
        return resource.equals("connections")
                ? Figures.count(value, "connection", "connections")
                : Figures.bytes(value) + " for " + resource;
    }
}
