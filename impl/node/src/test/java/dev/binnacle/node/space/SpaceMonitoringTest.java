package dev.binnacle.node.space;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.BareNode;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.storage.DiskSpace;
import dev.binnacle.statemachine.file.FreeSpace;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.storage.StorageBackend.Size;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link SpaceLimits} with the gauges of a member. Its disk has a reserve of 100 MiB. */
class SpaceMonitoringTest {
    private static final long MIB = 1 << 20;
    private static final Alarm ALARM = new Alarm(1, Alarm.Kind.NOSPACE);

    @RegisterExtension
    final LogLines log = new LogLines(SpaceLimits.class);

    private final BareNode node = new BareNode("quota-backend-bytes=10000");
    private final SpaceLimits limits = SpaceLimits.register(node.context, node.environment.files);

    private void setFree(long freeBytes) {
        node.environment.files.diskSpace = new DiskSpace(1600 * MIB, freeBytes);
    }

    private void use(long usedBytes) {
        node.database.statedSize = new Size(0, usedBytes);
        node.applyEmptyEntries(1);
    }

    @Test
    void the_disk_is_measured_at_the_start_and_each_second() {
        setFree(0);
        node.start();
        assertThat(limits.hasAmpleDiskSpace()).isFalse();

        setFree(1600 * MIB);
        node.clock.advanceMs(999);
        assertThat(limits.hasAmpleDiskSpace()).isFalse();
        node.clock.advanceMs(1);
        assertThat(limits.hasAmpleDiskSpace()).isTrue();
    }

    @Test
    void while_entries_are_applied_the_disk_is_measured_every_twenty_milliseconds() {
        node.start();
        setFree(0);

        node.clock.advanceMs(19);
        use(0);
        assertThat(limits.hasAmpleDiskSpace()).isTrue();
        node.clock.advanceMs(1);
        use(0);
        assertThat(limits.hasAmpleDiskSpace()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"50, 300, true", "50, 299, false", "1000, 584, true", "1000, 583, false"})
    void the_reserve_grows_by_the_files_that_the_database_may_rewrite(long fileMib, long freeMib, boolean isAmple) {
        node.database.statedSize = new Size(fileMib * MIB, 0);
        setFree(freeMib * MIB);
        node.start();

        assertThat(node.receive(MemberGauges.HAS_DISK_SPACE, true).value()).isEqualTo(isAmple ? 1 : 0);
    }

    @Test
    void a_single_write_must_be_smaller_than_the_quota() {
        assertThat(limits.quotaBytes()).isEqualTo(10_000);
        assertThat(limits.hasRoomFor(9_999)).isTrue();
        assertThat(limits.hasRoomFor(10_000)).isFalse();
    }

    @Test
    void far_above_the_quota_overwrites_of_two_kibibytes_pass() {
        node.start();
        use(20_000);

        assertThat(limits.hasRoomToOverwrite(2_048)).isTrue();
        assertThat(limits.hasRoomToOverwrite(2_049)).isFalse();
    }

    @Test
    void an_alarm_that_is_also_replicated_is_reported_once() {
        node.start();
        use(10_000);

        node.apply(new Command.AlarmChange(true, ALARM));

        assertThat(limits.alarms(node.view())).containsExactly(ALARM);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void only_its_own_start_ends_the_replicated_alarm_of_a_member(long publishedId, boolean isEnded) {
        node.start();
        node.apply(new Command.AlarmChange(true, ALARM));
        node.apply(new Command.ChangeMembers(new MemberCommand.PublishMember(publishedId, "m", List.of())));
        node.apply(new Command.AlarmChange(false, new Alarm(2, Alarm.Kind.NOSPACE)));

        node.clock.advanceMs(1_000);

        assertThat(node.takeCommands().contains(new Command.AlarmChange(false, ALARM)))
                .isEqualTo(isEnded);
    }

    @Test
    void an_alarm_that_an_operator_raises_after_the_start_stays() {
        node.start();
        node.apply(new Command.ChangeMembers(new MemberCommand.PublishMember(1, "m", List.of())));
        node.apply(new Command.AlarmChange(true, ALARM));

        node.clock.advanceMs(1_000);

        assertThat(node.takeCommands()).isEmpty();
    }

    @Test
    void a_nearly_full_store_is_reported_at_once_and_then_each_minute() {
        node.start();
        assertThat(log.take()).isEmpty();

        use(8_000);
        assertThat(log.take())
                .singleElement()
                .asString()
                .startsWith("WARN the store will soon refuse writes that grow it: the store uses")
                .endsWith("current-size-bytes=8000 quota-size-bytes=10000");
        node.clock.advanceMs(59_999);
        assertThat(log.take()).isEmpty();
        node.clock.advanceMs(1);
        assertThat(log.take()).hasSize(1);
    }

    @Test
    void the_beginning_and_the_end_of_the_alarm_are_reported_at_once() {
        node.start();
        use(8_000);
        log.take();

        use(10_000);
        use(10_001);
        assertThat(log.take()).singleElement().asString().startsWith("WARN database space exceeded");
        use(0);
        assertThat(log.take()).containsExactly("INFO the store has room again; the alarm NOSPACE has ended");
    }

    @Test
    void the_warning_names_the_disk_or_the_heap_if_that_is_the_limit() {
        setFree(0);
        node.start();
        assertThat(log.take()).singleElement().asString().contains("the disk of the data dir");

        setFree(1600 * MIB);
        node.put(1);
        log.take();
        new SpaceLimits(1, 0, 1, new MemberGauges(node.context, node.environment.files), command -> {})
                .check(node.view());
        assertThat(log.take()).singleElement().asString().contains("Raise -Xmx");
    }

    private MemberGauges gaugesAmong(long... voterIds) {
        node.start();
        node.addMembers(Members.voters(voterIds));
        return new MemberGauges(node.context, node.environment.files);
    }

    @Test
    void the_others_can_do_without_this_member_if_a_majority_of_all_voters_is_connected_and_has_space() {
        MemberGauges gauges = gaugesAmong(1, 2, 3, 4);
        node.transport.connect(2, 3, 9);
        node.transport.disconnect(4);
        assertThat(gauges.othersHaveDiskSpace()).isFalse();

        node.transport.connect(4);
        assertThat(gauges.othersHaveDiskSpace()).isTrue();
    }

    @Test
    void the_others_are_asked_at_once_and_then_every_hundred_milliseconds_at_most() {
        MemberGauges gauges = gaugesAmong(1, 2, 3);
        node.transport.connect(2, 3);
        List<Integer> requestCounts = new ArrayList<>();

        for (long pauseMs : List.of(0L, 99L, 1L)) {
            node.clock.advanceMs(pauseMs);
            assertThat(gauges.othersHaveDiskSpace()).isTrue();
            requestCounts.add(node.transport.takeRequests().size());
        }

        assertThat(requestCounts).containsExactly(2, 0, 2);
    }

    @Test
    void a_member_lacks_space_only_while_it_says_so() {
        MemberGauges gauges = gaugesAmong(1, 2, 3);
        node.transport.connect(2, 3);
        gauges.othersHaveDiskSpace();
        node.transport.takeRequests().forEach(request -> request.answer(MemberGauges.HAS_DISK_SPACE, 0L));
        node.clock.advanceMs(100);
        assertThat(gauges.othersHaveDiskSpace()).isFalse();

        List<SentRequest> requests = node.transport.takeRequests();
        requests.get(0).answer(MemberGauges.HAS_DISK_SPACE, 1L);
        requests.get(1).refuse(RequestFailure.TIMEOUT);

        assertThat(gauges.othersHaveDiskSpace()).isTrue();
    }

    /** The values of a gauge by their limit. */
    private static Map<String, Long> scrape(BareNode member, String name) {
        return member.context.registry().scrape(name::equals).stream()
                .flatMap(metric -> ((GaugeSnapshot) metric).getDataPoints().stream())
                .collect(Collectors.toMap(point -> point.getLabels().getValue(0), point -> (long) point.getValue()));
    }

    @Test
    void the_metrics_tell_what_is_left_until_each_limit() {
        setFree(700 * MIB);
        node.start();
        node.put(1);
        use(3_000);

        long heapBytes = node.context.limits().indexSizeBytesMax() - node.view().heapBytes();
        assertThat(scrape(node, "binnacle_space_left_bytes"))
                .isEqualTo(Map.of("disk", 600 * MIB, "heap", heapBytes, "quota", 7_000L));
    }

    @Test
    void no_space_left_is_reported_for_a_disk_without_a_size() {
        setFree(FreeSpace.UNKNOWN.bytes());

        node.start();

        assertThat(scrape(node, "binnacle_space_left_bytes")).containsOnlyKeys("heap", "quota");
    }

    @Test
    void no_space_left_is_reported_for_a_quota_that_is_turned_off() {
        BareNode unlimited = new BareNode("quota-backend-bytes=-1");
        SpaceLimits.register(unlimited.context, unlimited.environment.files);

        unlimited.start();

        assertThat(scrape(unlimited, "binnacle_space_left_bytes")).containsOnlyKeys("disk", "heap");
    }

    @ParameterizedTest
    @CsvSource({"200, 7999, 0, 0", "199, 7999, 1, 0", "200, 8000, 0, 1", "0, 10000, 1, 1"})
    void space_is_short_from_where_a_limit_is_near_and_a_metric_names_that_limit(
            long freeMib, long usedBytes, long isDiskLow, long isQuotaLow) {
        setFree(freeMib * MIB);
        node.database.statedSize = new Size(0, usedBytes);

        node.start();

        assertThat(limits.isShort()).isEqualTo(isDiskLow + isQuotaLow > 0);
        assertThat(scrape(node, "binnacle_space_low"))
                .isEqualTo(Map.of("disk", isDiskLow, "heap", 0L, "quota", isQuotaLow));
    }

    @Test
    void the_end_of_the_alarm_of_a_former_member_is_proposed_until_it_is_applied_and_then_logged_once() {
        Command end = new Command.AlarmChange(false, new Alarm(0xab, Alarm.Kind.NOSPACE));
        node.start();
        node.apply(new Command.AlarmChange(true, new Alarm(0xab, Alarm.Kind.NOSPACE)));
        node.apply(new Command.ChangeMembers(new MemberCommand.PublishMember(1, "m", List.of())));
        node.clock.advanceMs(2_000);
        assertThat(node.takeCommands()).containsExactly(end, end);

        node.apply(end);
        node.clock.advanceMs(2_000);

        assertThat(node.takeCommands()).isEmpty();
        assertThat(log.take())
                .containsExactly(
                        "INFO the alarm NOSPACE of member ab has ended, because this cluster has no such member");
    }
}
