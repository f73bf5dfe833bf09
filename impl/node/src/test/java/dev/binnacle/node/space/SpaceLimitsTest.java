package dev.binnacle.node.space;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.storage.DiskSpace;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpaceLimitsTest {
    private static final long MIB = 1 << 20;
    private static final long QUOTA = 100 * MIB;
    private static final long HEAP = 50 * MIB;
    private static final long DISK = 1600 * MIB; // with a reserve of 100 MiB
    private static final Alarm ALARM = new Alarm(7, Alarm.Kind.NOSPACE);

    private final KeySpace store = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT);
    private final FixedGauges gauges = new FixedGauges();
    private SpaceLimits limits = started(QUOTA);

    private static final class FixedGauges implements SpaceLimits.Gauges {
        long nowNs;
        long usedBytes;
        long heapBytes;
        long freeBytes = DISK;
        boolean othersHaveDiskSpace;

        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public Size size() {
            return new Size(0, usedBytes);
        }

        @Override
        public long heapBytes() {
            return heapBytes;
        }

        @Override
        public DiskSpace diskSpace() {
            return new DiskSpace(DISK, freeBytes);
        }

        @Override
        public boolean othersHaveDiskSpace() {
            return othersHaveDiskSpace;
        }
    }

    private SpaceLimits started(long quotaBytes) {
        return new SpaceLimits(ALARM.memberId(), quotaBytes, HEAP, gauges, this::apply);
    }

    private void apply(Command command) {
        limits.applied(
                command, store.apply(store.appliedIndex() + 1, 1, command).response());
    }

    @Test
    void the_room_is_that_of_the_nearest_limit_in_parts_of_its_margin() {
        gauges.usedBytes = 80 * MIB;
        limits.check(store.view());
        assertThat(limits.room()).isBetween(0.99, 1.01);

        gauges.heapBytes = 45 * MIB;
        limits.check(store.view());
        assertThat(limits.room()).isBetween(0.49, 0.51);

        gauges.freeBytes = 125 * MIB;
        gauges.nowNs += 1_000_000_000;
        limits.check(store.view());
        assertThat(limits.room()).isBetween(0.24, 0.26);

        gauges.usedBytes = QUOTA;
        limits.check(store.view());
        assertThat(limits.room()).isZero();
    }

    private void put(String key, int valueBytes) {
        apply(new TxnOp.Put(key.getBytes(UTF_8), new byte[valueBytes], 0, false, false, false));
    }

    /** After a second: whether a new key, a large overwrite and a small overwrite are accepted. */
    private List<Boolean> accepted() {
        gauges.nowNs += 1_000_000_000L;
        limits.check(store.view());
        assertThat(limits.hasRoomFor(0)).as("deletes always pass").isTrue();
        return List.of(limits.hasRoomFor(300), limits.hasRoomToOverwrite(5_000), limits.hasRoomToOverwrite(300));
    }

    @Test
    void at_the_quota_growth_is_refused_first_and_small_overwrites_never() {
        gauges.usedBytes = QUOTA - 1;
        assertThat(accepted()).containsExactly(true, true, true);
        gauges.usedBytes = QUOTA;
        assertThat(accepted()).containsExactly(false, true, true);
        gauges.usedBytes = 2 * QUOTA;
        assertThat(accepted()).containsExactly(false, false, true);
    }

    @Test
    void the_alarm_is_reported_but_not_replicated_and_ends_by_itself() {
        gauges.usedBytes = QUOTA;
        accepted();
        assertThat(limits.alarms(store.view())).containsExactly(ALARM);
        assertThat(store.view().alarms()).isEmpty();

        gauges.usedBytes = QUOTA * 9 / 10;

        assertThat(accepted()).containsOnly(true);
        assertThat(limits.alarms(store.view())).isEmpty();
    }

    @Test
    void without_a_quota_the_disk_is_the_limit() {
        limits = started(0);
        gauges.usedBytes = 5000 * MIB;
        assertThat(accepted()).containsOnly(true);
        assertThat(limits.quotaBytes()).isEqualTo((5000 + 1500) * MIB);

        gauges.freeBytes = 90 * MIB;
        assertThat(accepted()).containsExactly(false, true, true);
        gauges.freeBytes = 40 * MIB;
        assertThat(accepted()).containsExactly(false, false, true);
        gauges.freeBytes = 20 * MIB;
        assertThat(accepted()).containsOnly(false);
    }

    @Test
    void a_member_that_the_others_can_do_without_accepts_writes_on_a_nearly_full_disk() {
        gauges.freeBytes = MIB;
        gauges.othersHaveDiskSpace = true;

        assertThat(accepted()).containsOnly(true);
        assertThat(limits.hasAmpleDiskSpace()).isFalse();
    }

    @Test
    void a_heap_that_the_writes_of_other_members_exhaust_stops_the_whole_cluster_until_it_has_room() {
        gauges.heapBytes = HEAP;
        assertThat(accepted()).containsExactly(false, true, true);
        assertThat(store.view().alarms()).isEmpty();

        gauges.heapBytes = HEAP * 5 / 4;
        accepted();
        assertThat(store.view().alarms()).containsExactly(ALARM);

        gauges.heapBytes = HEAP / 2;
        assertThat(accepted()).containsOnly(true);
        assertThat(store.view().alarms()).isEmpty();
    }

    @Test
    void an_alarm_from_before_the_start_ends_but_one_of_an_operator_stays() {
        apply(new Command.AlarmChange(true, ALARM));
        apply(new Command.ChangeMembers(new MemberCommand.PublishMember(ALARM.memberId(), "m", List.of())));
        limits.published(store.view(), 1);
        accepted();
        assertThat(store.view().alarms()).isEmpty();

        apply(new Command.AlarmChange(true, ALARM));
        accepted();

        assertThat(store.view().alarms()).containsExactly(ALARM);
    }

    @Test
    void a_start_ends_the_alarm_of_a_former_member_but_not_that_of_a_present_one_or_corruption() {
        Alarm present = new Alarm(8, Alarm.Kind.NOSPACE);
        Alarm corrupt = new Alarm(9, Alarm.Kind.CORRUPT);
        Alarm ofOperator = new Alarm(0, Alarm.Kind.NOSPACE);
        apply(new Command.ChangeMembers(
                new MemberCommand.AddMember(new ClusterMember(8, "m", List.of("http://m:1"), List.of(), false))));
        for (Alarm alarm : List.of(new Alarm(9, Alarm.Kind.NOSPACE), present, corrupt, ofOperator)) {
            apply(new Command.AlarmChange(true, alarm));
        }

        apply(new Command.ChangeMembers(new MemberCommand.PublishMember(ALARM.memberId(), "m", List.of())));
        limits.published(store.view(), 1);
        limits.check(store.view());

        assertThat(store.view().alarms()).containsExactly(present, corrupt, ofOperator);
    }

    @Test
    void the_alarm_of_a_member_ends_with_its_removal() {
        apply(new Command.ChangeMembers(
                new MemberCommand.AddMember(new ClusterMember(8, "m", List.of("http://m:1"), List.of(), false))));
        apply(new Command.AlarmChange(true, new Alarm(8, Alarm.Kind.NOSPACE)));

        apply(new Command.ChangeMembers(new MemberCommand.RemoveMember(8)));
        limits.published(store.view(), 1);
        limits.check(store.view());

        assertThat(store.view().alarms()).isEmpty();
    }

    @Test
    void the_growing_prefix_is_the_one_with_most_of_the_latest_bytes() {
        assertThat(GrowingPrefix.of(store.view())).isEmpty();
        for (int number = 0; number < 5_000; number++) {
            put("/registry/pods/default/old-" + number, 100);
        }
        for (int number = 0; number < 600; number++) {
            put("/registry/events/team-" + number % 5 + "/e" + number, 3_000);
            put("/registry/leases/kube-node-lease/n" + number % 3, 300);
        }

        assertThat(GrowingPrefix.of(store.view())).isEqualTo("/registry/events/");
    }
}
