package dev.binnacle.diagnosis;

import java.util.List;

/**
 * What the members of a cluster have answered at about one time.
 *
 * @param listed the members as the cluster lists them; empty if no member gave the list, which may need a login
 */
public record ClusterFacts(List<ListedMember> listed, List<Reading> readings) {
    public ClusterFacts {
        listed = List.copyOf(listed);
        readings = List.copyOf(readings);
    }

    /** @param id in hexadecimal, as in the metrics */
    public record ListedMember(
            String id, String name, List<String> peerUrls, List<String> clientUrls, boolean isLearner) {}

    /** How an attempt to read an endpoint has ended. */
    public enum Contact {
        ANSWERED,
        /** The machine has said that no process listens at the port. */
        NOT_LISTENING,
        /** Nothing came back in time. */
        SILENT,
        /** Any other failure, such as an unknown host or a refused certificate. */
        FAILED
    }

    /**
     * @param timeMs since the epoch, when the answer arrived
     * @param failure what has gone wrong, also if a part of the answer arrived; empty if nothing has
     */
    public record Reading(
            String endpoint, long timeMs, Contact contact, String failure, MetricSamples samples, ClientTrial trial) {
        public Reading(String endpoint, long timeMs, Contact contact, String failure, MetricSamples samples) {
            this(endpoint, timeMs, contact, failure, samples, ClientTrial.NONE);
        }

        public Reading with(ClientTrial other) {
            return new Reading(endpoint, timeMs, contact, failure, samples, other);
        }

        public boolean isOfLeader() {
            return samples.value(DiagnosedMetric.IS_LEADER) == 1;
        }

        /** Empty if the member did not answer, or waits for its data. */
        String memberId() {
            return samples.label(DiagnosedMetric.SERVER_ID, "server_id");
        }
    }
}
