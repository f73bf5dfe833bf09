package dev.binnacle.etcd.monitoring;

import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.RangeQuery.Projection;
import dev.binnacle.store.command.RangeQuery.RevisionBounds;
import dev.binnacle.store.command.RangeQuery.Sort;
import dev.binnacle.store.mvcc.View;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Health checks of the member. Each passes an empty text to its callback if the check succeeds, otherwise the reason.
 */
final class HealthChecks {
    private static final RangeQuery SAMPLE_QUERY = new RangeQuery(
            KeyRange.single(new byte[] {'h'}), 0, 1, Sort.BY_KEY, RevisionBounds.NONE, Projection.KEYS_ONLY);

    private final MemberApi member;

    HealthChecks(MemberApi member) {
        this.member = member;
    }

    /** A named check of /livez or /readyz. */
    enum HealthCheck {
        DATA_CORRUPTION,
        SERIALIZABLE_READ,
        LINEARIZABLE_READ,
        NON_LEARNER;

        String path() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Calls back at once, or later on a thread of the member. */
    void run(HealthCheck check, Consumer<String> callback) {
        switch (check) {
            case DATA_CORRUPTION -> callback.accept(corruption());
            case SERIALIZABLE_READ -> callback.accept(read(member.view()));
            case LINEARIZABLE_READ -> readLinearizably(callback);
            case NON_LEARNER -> callback.accept(member.isLearner() ? "not supported for learner" : "");
        }
    }

    /**
     * The check of {@code /health}: alarms, a leader and a read.
     *
     * @param excluded names of alarms to ignore
     * @param isSerializable whether to check only what this member can do without a quorum
     */
    void runOverall(List<String> excluded, boolean isSerializable, Consumer<String> callback) {
        for (Alarm alarm : member.alarms()) {
            if (!excluded.contains(alarm.kind().name())) {
                callback.accept("ALARM " + alarm.kind());
                return;
            }
        }
        if (isSerializable) {
            callback.accept(asRangeError(read(member.view())));
        } else if (!member.hindrance().isEmpty()) {
            callback.accept(member.hindrance());
        } else if (member.leaderId() == 0) {
            callback.accept("RAFT NO LEADER");
        } else {
            member.linearizableView((view, failure) -> callback.accept(asRangeError(read(view, failure))));
        }
    }

    private void readLinearizably(Consumer<String> callback) {
        String hindrance = member.hindrance();
        if (hindrance.isEmpty()) {
            member.linearizableView((view, failure) -> callback.accept(read(view, failure)));
        } else {
            callback.accept(hindrance);
        }
    }

    private static String asRangeError(String reason) {
        return reason.isEmpty() ? "" : "RANGE ERROR:" + reason;
    }

    private String corruption() {
        boolean isCorrupt = member.view().alarms().stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.CORRUPT);
        return isCorrupt ? "alarm activated: CORRUPT" : "";
    }

    private static String read(@Nullable View view, @Nullable RequestFailure failure) {
        return view == null ? text(failure == null ? RequestFailure.STOPPED : failure) : read(view);
    }

    private static String read(View view) {
        return view.range(SAMPLE_QUERY).result() instanceof Result.Refused refused
                ? String.valueOf(EtcdErrors.of(refused.error()).getDescription())
                : "";
    }

    private static String text(RequestFailure failure) {
        return String.valueOf(EtcdErrors.of(failure).getDescription());
    }
}
