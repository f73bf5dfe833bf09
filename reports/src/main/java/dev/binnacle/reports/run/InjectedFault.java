package dev.binnacle.reports.run;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.binnacle.reports.json.MayBeAbsent;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A line of {@code faults.jsonl}: a fault that was injected.
 *
 * @param detail parameters of the fault; may be empty
 * @param interval from the injection to the end of the fault
 * @param healed null if the fault was not healed, or needs no healing
 */
public record InjectedFault(
        String fault,
        String detail,
        List<FaultTarget> targets,
        FaultSpan interval,
        FaultVerification injected,
        @Nullable FaultVerification healed) {
    private static final List<String> ROLES = List.of("leader", "follower", "learner", "link", "unknown");

    /**
     * The duration of a fault.
     *
     * @param toNs null if the fault lasted until the end of the run
     */
    public record FaultSpan(long fromNs, @Nullable Long toNs) {
        public FaultSpan {
            if (fromNs < 0 || (toNs != null && toNs < fromNs)) {
                throw new IllegalArgumentException(
                        "the interval ends before it starts: from " + fromNs + " to " + toNs + " ns");
            }
        }
    }

    /** A member or a directed link such as {@code n1>n2}, with its role when the fault began. */
    public record FaultTarget(String name, String role) {
        public FaultTarget {
            if (!ROLES.contains(role)) {
                throw new IllegalArgumentException("\"" + role + "\" is an unknown role; expected one of " + ROLES);
            }
        }
    }

    /** Whether a state was verified, and the evidence. */
    public record FaultVerification(
            boolean isVerified, @MayBeAbsent String evidence) {}

    public InjectedFault {
        targets = List.copyOf(targets);
        if (healed != null && interval.toNs() == null) {
            throw new IllegalArgumentException("\"healed\" requires \"toNs\"");
        }
    }

    /** The fields in the file. */
    record Line(
            String fault,
            @MayBeAbsent String detail,
            List<String> targets,
            List<String> roles,
            long fromNs,
            @Nullable Long toNs,
            FaultVerification applied,
            @Nullable FaultVerification healed) {}

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static InjectedFault of(Line line) {
        if (line.targets.size() != line.roles.size()) {
            throw new IllegalArgumentException(line.targets.size() + " targets, but " + line.roles.size() + " roles");
        }
        List<FaultTarget> targets = IntStream.range(0, line.targets.size())
                .mapToObj(index -> new FaultTarget(line.targets.get(index), line.roles.get(index)))
                .toList();
        return new InjectedFault(
                line.fault, line.detail, targets, new FaultSpan(line.fromNs, line.toNs), line.applied, line.healed);
    }

    @JsonValue
    Line toLine() {
        return new Line(
                fault,
                detail,
                targets.stream().map(FaultTarget::name).toList(),
                targets.stream().map(FaultTarget::role).toList(),
                interval.fromNs(),
                interval.toNs(),
                injected,
                healed);
    }
}
