package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    public record FaultVerification(boolean isVerified, String evidence) {
        static FaultVerification read(JsonObjectReader fields) throws MalformedFileException {
            return new FaultVerification(fields.flag("isVerified"), fields.text("evidence", ""));
        }

        Map<String, @Nullable Object> json() {
            Map<String, @Nullable Object> json = new LinkedHashMap<>();
            json.put("isVerified", isVerified);
            json.put("evidence", evidence.isEmpty() ? null : evidence);
            return json;
        }
    }

    public InjectedFault {
        targets = List.copyOf(targets);
        if (healed != null && interval.toNs() == null) {
            throw new IllegalArgumentException("\"healed\" requires \"toNs\"");
        }
    }

    static InjectedFault read(JsonObjectReader fields) throws MalformedFileException {
        List<String> names = fields.texts("targets");
        List<String> roles = fields.texts("roles");
        if (names.size() != roles.size()) {
            throw fields.error(names.size() + " targets, but " + roles.size() + " roles");
        }
        List<FaultTarget> targets = new ArrayList<>();
        for (int index = 0; index < names.size(); index++) {
            targets.add(new FaultTarget(names.get(index), roles.get(index)));
        }
        return new InjectedFault(
                fields.text("fault"),
                fields.text("detail", ""),
                targets,
                new FaultSpan(fields.count("fromNs"), fields.optionalCount("toNs")),
                fields.object("applied", FaultVerification::read),
                fields.optionalObject("healed", FaultVerification::read));
    }

    Map<String, @Nullable Object> json() {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("fault", fault);
        json.put("detail", detail.isEmpty() ? null : detail);
        json.put("targets", targets.stream().map(FaultTarget::name).toList());
        json.put("roles", targets.stream().map(FaultTarget::role).toList());
        json.put("fromNs", interval.fromNs());
        json.put("toNs", interval.toNs());
        json.put("applied", injected.json());
        json.put("healed", healed == null ? null : healed.json());
        return json;
    }
}
