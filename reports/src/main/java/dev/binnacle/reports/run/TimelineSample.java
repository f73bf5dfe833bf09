package dev.binnacle.reports.run;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;

/** A line of {@code samples.jsonl}. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(name = "throughput", value = TimelineSample.Throughput.class),
    @JsonSubTypes.Type(name = "leader", value = TimelineSample.LeaderChange.class),
    @JsonSubTypes.Type(name = "unavailable", value = TimelineSample.UnavailableWindow.class)
})
public sealed interface TimelineSample {
    /** Operations that completed in this interval. */
    record Throughput(String workload, long fromNs, long toNs, long ok, long fail, long info)
            implements TimelineSample {
        public Throughput {
            TimeInterval.requireOrdered(fromNs, toNs);
        }

        public Throughput(String workload, TimeInterval interval, OutcomeCounts outcomes) {
            this(workload, interval.fromNs(), interval.toNs(), outcomes.ok(), outcomes.fail(), outcomes.info());
        }

        public TimeInterval interval() {
            return new TimeInterval(fromNs, toNs);
        }

        public OutcomeCounts outcomes() {
            return new OutcomeCounts(ok, fail, info);
        }
    }

    /**
     * A change of leader.
     *
     * @param member the new leader; null if none is known
     */
    record LeaderChange(
            long atNs, @Nullable String member, @Nullable Long term) implements TimelineSample {}

    /** An interval in which operations of a kind were tried, but none succeeded. */
    record UnavailableWindow(long fromNs, long toNs, String what) implements TimelineSample {
        public UnavailableWindow {
            TimeInterval.requireOrdered(fromNs, toNs);
        }

        public UnavailableWindow(TimeInterval interval, String what) {
            this(interval.fromNs(), interval.toNs(), what);
        }

        public TimeInterval interval() {
            return new TimeInterval(fromNs, toNs);
        }
    }
}
