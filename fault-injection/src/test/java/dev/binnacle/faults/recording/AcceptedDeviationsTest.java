package dev.binnacle.faults.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.InitialState;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.checks.HistoryCheck;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.store.Deviation;
import dev.binnacle.faults.store.StoreApi;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Records an update of a key that the store had before the run, with a read and an event, and checks them. */
class AcceptedDeviationsTest {
    private static final KeyValue INITIAL = new KeyValue("k", "old", 4, 4, 1, 0);

    @TempDir
    private Path directory;

    @Test
    void a_correct_store_with_an_initial_key_is_valid() throws Exception {
        assertThat(verdict(null, Set.of())).isEqualTo(RunVerdict.VALID);
    }

    @ParameterizedTest
    // A progress request that is not answered leaves no trace in a history.
    @EnumSource(value = Deviation.class, mode = EnumSource.Mode.EXCLUDE, names = "PROGRESS")
    void a_deviation_is_a_violation_unless_it_is_accepted(Deviation deviation) throws Exception {
        Set<Deviation> others = EnumSet.complementOf(EnumSet.of(deviation));
        if (deviation == Deviation.PREV_CREATE) {
            others.removeAll(Set.of(Deviation.CREATE, Deviation.PREV_VALUE)); // these include it
        }

        assertThat(verdict(deviation, others)).isEqualTo(RunVerdict.INVALID);
        assertThat(verdict(deviation, Set.of(deviation))).isEqualTo(RunVerdict.VALID);
    }

    @Test
    void no_deviation_excuses_a_lost_write() throws Exception {
        StoreApi api = new StoreApi(true, EnumSet.allOf(Deviation.class));
        try (var recorder =
                new HistoryRecorder(directory, new RunClock(), new OperationStatistics(), api, InitialState.EMPTY)) {
            recorder.add(
                    callAt(10),
                    EtcdRequest.single(new EtcdRequest.Put("k", "lost", 0)),
                    ok(2, EtcdResponse.Result.NOTHING));
            recorder.add(callAt(20), new EtcdRequest.Range("k", "", 0, 0, false), ok(1, EtcdResponse.Result.NOTHING));
        }

        assertThat(HistoryCheck.read(directory).check()).anyMatch(result -> result.verdict() == RunVerdict.INVALID);
    }

    private RunVerdict verdict(@Nullable Deviation shown, Set<Deviation> accepted) throws Exception {
        KeyValue key = new KeyValue(
                "k",
                "new",
                shown == Deviation.CREATE ? 2 : 4,
                6,
                shown == Deviation.VERSION ? 0 : 2,
                shown == Deviation.LEASE ? 9 : 0);
        KeyValue previous = shown == Deviation.PREV_CREATE ? new KeyValue("k", "old", 0, 4, 1, 0) : INITIAL;
        Watch.Event event = new Watch.Event(true, key, false, shown == Deviation.PREV_VALUE ? null : previous);
        var progress = new Watch.Response(shown == Deviation.LATE_PROGRESS ? 5 : 6, List.of(), true, 0);
        var read = new EtcdResponse.Result(List.of(key), shown == Deviation.COUNT ? 0 : 1, 0, null);
        try (HistoryRecorder recorder = new HistoryRecorder(
                directory,
                new RunClock(),
                new OperationStatistics(),
                new StoreApi(false, accepted),
                new InitialState(5, List.of(INITIAL), Set.of()))) {
            recorder.add(
                    callAt(10),
                    EtcdRequest.single(new EtcdRequest.Put("k", "new", 0)),
                    ok(shown == Deviation.PUT_REVISION ? 7 : 6, EtcdResponse.Result.NOTHING));
            recorder.add(
                    callAt(20),
                    new EtcdRequest.Range("k", "", 0, 0, false),
                    ok(shown == Deviation.READ_REVISION ? 5 : 6, read));
            recorder.add(
                    callAt(30),
                    new Watch("k", "", 6, true, List.of(new Watch.Response(6, List.of(event), false, 0), progress)));
        }
        return RunVerdict.worst(HistoryCheck.read(directory).check().stream()
                .map(ValidatorResult::verdict)
                .toList());
    }

    private static HistoryRecorder.RecordedCall callAt(long ns) {
        return new HistoryRecorder.RecordedCall(1, "n1", "register", ns, ns, ns + 5);
    }

    private static CallResult ok(long revision, EtcdResponse.Result result) {
        return new CallResult(CallResult.OutcomeKind.OK, new EtcdResponse(revision, true, List.of(result), ""), 1, "");
    }
}
