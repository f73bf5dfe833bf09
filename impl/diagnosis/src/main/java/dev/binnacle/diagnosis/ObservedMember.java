package dev.binnacle.diagnosis;

import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.diagnosis.ClusterFacts.ListedMember;
import dev.binnacle.diagnosis.ClusterFacts.Reading;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * One member with its two readings.
 *
 * @param isHealing whether it, or the best informed member, says that it has lost its data
 */
record ObservedMember(ListedMember listed, boolean isHealing, Reading before, Reading after) {

    static String names(List<ObservedMember> members) {
        List<String> names = members.stream().map(ObservedMember::name).toList();
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    static String endpoints(List<ObservedMember> members) {
        return Figures.shellWord(
                members.stream().map(member -> member.after.endpoint()).collect(Collectors.joining(",")));
    }

    String id() {
        return listed.id();
    }

    String name() {
        return listed.name().isEmpty() ? id() : listed.name();
    }

    boolean isVoter() {
        return !listed.isLearner();
    }

    boolean answers() {
        return after.contact() == Contact.ANSWERED;
    }

    /** Whether it answers and takes part in consensus. A member that waits for its data only answers. */
    boolean runs() {
        return !after.memberId().isEmpty();
    }

    /** Why it waits, in the words of its log and its health checks; empty if it does not say so. */
    String explanation() {
        return after.samples().label(DiagnosedMetric.WAITING, "reason");
    }

    /** Whether it has shown its metrics, and not only its status. */
    boolean hasMetrics() {
        return after.samples().has(DiagnosedMetric.SYNC_COUNT);
    }

    boolean isBinnacle() {
        return after.samples().has(DiagnosedMetric.DISK_HANGING);
    }

    boolean isLeader() {
        return after.isOfLeader();
    }

    boolean hasLedThroughout() {
        return before.isOfLeader() && after.isOfLeader();
    }

    double now(DiagnosedMetric metric) {
        return after.samples().value(metric);
    }

    double now(DiagnosedMetric metric, String label, String text) {
        return after.samples().value(metric, label, text);
    }

    /** The time between the readings; NaN if one is missing, or if the member has started in between. */
    double seconds() {
        double seconds = (after.timeMs() - before.timeMs()) / 1e3;
        boolean hasRestarted = now(DiagnosedMetric.UPTIME)
                        < Math.max(seconds / 2, before.samples().value(DiagnosedMetric.UPTIME))
                || now(DiagnosedMetric.SYNC_COUNT) < before.samples().value(DiagnosedMetric.SYNC_COUNT);
        return runs() && !before.memberId().isEmpty() && seconds > 0 && !hasRestarted ? seconds : Double.NaN;
    }

    double increase(DiagnosedMetric metric) {
        return increase(samples -> samples.value(metric));
    }

    double increase(DiagnosedMetric metric, String label, String text) {
        return increase(samples -> samples.value(metric, label, text));
    }

    double increase(ToDoubleFunction<MetricSamples> value) {
        return Double.isNaN(seconds())
                ? Double.NaN
                : value.applyAsDouble(after.samples()) - value.applyAsDouble(before.samples());
    }

    /** In the last half minute; 0 if it is not known. */
    double longestPauseSeconds() {
        return Math.max(
                orZero(now(DiagnosedMetric.LONGEST_PAUSE)),
                orZero(before.samples().value(DiagnosedMetric.LONGEST_PAUSE)));
    }

    /** Between the readings; 0 if it is not known. */
    double pausedSeconds() {
        return orZero(increase(DiagnosedMetric.PAUSED));
    }

    boolean pauses() {
        return longestPauseSeconds() >= Thresholds.LONG_PAUSE_SECONDS
                || pausedSeconds() / seconds() >= Thresholds.PAUSED_SHARE;
    }

    /** The mean between the readings, or else what the member remembers of its last syncs. */
    double syncSeconds() {
        double count = increase(DiagnosedMetric.SYNC_COUNT);
        double recent = now(DiagnosedMetric.RECENT_SYNC);
        return count > 0 ? increase(DiagnosedMetric.SYNC_SECONDS) / count : recent > 0 ? recent : Double.NaN;
    }

    boolean isConnectedTo(ObservedMember peer) {
        return now(DiagnosedMetric.ACTIVE_PEERS, "Remote", peer.id()) >= 1;
    }

    /** Between the two readings. */
    boolean hasReceivedNothingFrom(ObservedMember peer) {
        return seconds() > 0 && !(increase(DiagnosedMetric.RECEIVED_BYTES, "From", peer.id()) > 0);
    }

    /** Why its last attempt to reach the peer has failed; empty if it has not said. */
    String failureAt(ObservedMember peer) {
        return after.samples()
                .of(DiagnosedMetric.PEER_FAILURE, "peer", peer.id())
                .map(series -> series.label("reason"))
                .findFirst()
                .orElse("");
    }

    boolean isRefusedAt(ObservedMember peer) {
        return after.samples()
                .of(DiagnosedMetric.PEER_FAILURE, "peer", peer.id())
                .anyMatch(series -> series.label("refused").equals("true"));
    }

    /** A sentence on the failed connection to the peer. */
    String describeFailureAt(ObservedMember peer) {
        if (isConnectedTo(peer) && failureAt(peer).isEmpty()) {
            return name() + " has received nothing from " + peer.name() + " for " + Figures.duration(seconds()) + ".";
        }
        double seconds = now(DiagnosedMetric.PEER_DISCONNECTED, "peer", peer.id());
        return name() + " has had no connection to " + peer.name()
                + (seconds > 0 ? " for " + Figures.duration(seconds) : "")
                + (failureAt(peer).isEmpty() ? "" : ": " + failureAt(peer)) + ".";
    }

    /** A sentence on why it has not answered. */
    String describeSilence() {
        return after.endpoint().isEmpty()
                ? name() + " was not asked, because its client URL is not known."
                : name() + " did not answer at " + after.endpoint() + ": " + after.failure() + ".";
    }

    /** Empty if it is not known. */
    String release() {
        MetricSamples samples = after.samples();
        if (samples.has(DiagnosedMetric.BUILD)) {
            return samples.label(DiagnosedMetric.BUILD, "release") + " ("
                    + samples.label(DiagnosedMetric.BUILD, "commit") + ")";
        } else if (isBinnacle()) {
            return runs() ? "an early build" : "";
        }
        return hasMetrics() ? "etcd " + samples.label(DiagnosedMetric.SERVER_VERSION, "server_version") : "";
    }

    static double orZero(double value) {
        return Double.isNaN(value) ? 0 : value;
    }
}
