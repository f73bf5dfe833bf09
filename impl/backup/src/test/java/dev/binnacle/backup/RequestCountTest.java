package dev.binnacle.backup;

import static dev.binnacle.backup.Operator.summaryOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.read.Catalog;
import dev.binnacle.backup.ship.KnownTimeline;
import dev.binnacle.backup.ship.RetentionPolicy;
import dev.binnacle.backup.ship.ShippingPolicy;
import dev.binnacle.backup.ship.ShippingSetup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What three members with the default flags and a heap of 128 MiB ask of S3. Each test prints its figures. */
class RequestCountTest {
    private static final Duration MONTH = Duration.ofDays(30);

    private final VirtualTime time = new VirtualTime();
    private final TestTarget target = new TestTarget(time, true);
    private final List<TestStore> members = List.of(member(1), member(2), member(3));
    private final TestStore leader = members.get(0);

    private TestStore member(long id) {
        ShippingPolicy policy = ShippingPolicy.of(
                ShippingPolicy.INTERVAL, ShippingPolicy.BASE_INTERVAL, RetentionPolicy.DEFAULT, 128 << 20);
        return new TestStore(time, id, new ShippingSetup(target, Operator.KEY, policy, KnownTimeline.inMemory()));
    }

    @BeforeEach
    void start() {
        members.subList(1, 3).forEach(member -> member.follow(leader));
        run(Duration.ofMinutes(1), true);
    }

    /** Returns the requests for a month at this rate. */
    private long run(Duration duration, boolean isBusy) {
        long before = target.requestCount();
        for (long second = 0; second < duration.toSeconds(); second++) {
            if (isBusy) {
                KubernetesLoad.commandsAfter(leader.revision())
                        .forEach(command -> members.forEach(member -> member.applyAtOnce(command, Point.Timing.EXACT)));
            }
            TestStore.shipUntil(members, time.nowMs() + 1000);
        }
        return (target.requestCount() - before) * MONTH.toSeconds() / duration.toSeconds();
    }

    private static long print(String figure, long requestCount) {
        System.out.println(figure + ": " + requestCount + " requests");
        return requestCount;
    }

    @Test
    @Tag("full")
    void an_idle_cluster_sends_fewer_than_100_000_requests_a_month() {
        assertThat(print("idle, a month", run(Duration.ofDays(1), false))).isLessThan(100_000);
    }

    @Test
    @Tag("full")
    void a_busy_cluster_sends_fewer_than_3_million_requests_a_month() {
        assertThat(print("busy, a month", run(Duration.ofHours(1), true))).isLessThan(3_000_000);
        assertThat(members).allMatch(member -> member.status().ageSeconds() <= 2);
    }

    @Test
    void a_follower_ships_within_five_seconds_when_the_leader_does_not() throws IOException {
        members.forEach(member -> member.put("key", "the leader cannot reach the target"));

        TestStore.shipUntil(members.subList(1, 3), time.nowMs() + 5_000);

        assertThat(summaryOf(new Operator(target, time).restoreNewest())).isEqualTo(summaryOf(leader.view()));
    }

    @Test
    @Tag("exhaustive")
    void with_14_days_of_backup_a_list_takes_20_requests_and_a_restore_500() throws IOException {
        run(Duration.ofDays(14), true);
        // It ends just before the next base, when a restore needs the most files.
        assertThat(print("busy, a month", run(Duration.ofHours(30).minusMinutes(2), true)))
                .isLessThan(3_000_000);

        long before = target.requestCount();
        Catalog.read(target, Operator.KEY).timelines().get(0).list(FileKind.VERIFICATIONS);
        assertThat(print("list", target.requestCount() - before)).isLessThanOrEqualTo(20);
        before = target.requestCount();
        new Operator(target, time).restoreAt(time.nowMs() - 5_000);
        assertThat(print("restore", target.requestCount() - before)).isLessThanOrEqualTo(500);
        assertThat(print("idle, a month", run(Duration.ofDays(3), false))).isLessThan(100_000);
    }
}
