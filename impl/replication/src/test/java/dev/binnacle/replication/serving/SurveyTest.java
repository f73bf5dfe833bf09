package dev.binnacle.replication.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.fake.FakeTransport;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.healing.Callers;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.ManualExecutor;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.transport.Transport;
import dev.binnacle.wal.format.WalIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SurveyTest {
    private final ManualClock clock = new ManualClock();
    private final List<FakeTransport> opened = new ArrayList<>();
    private final List<Verdict> verdicts = new ArrayList<>();

    private Transport open() {
        opened.add(new FakeTransport(clock));
        return opened.getLast();
    }

    private Survey survey(Settings settings) {
        var record = DataDirRecord.create(new SplittableRandom(1), 0, Origin.EMPTY, List.of());
        Findings files = Findings.of(record, new WalIdentity(9, 1));
        var own = new LocalFacts(settings.config(), files, new PeerAddresses(Optional::of), InitialData.NONE, clock);
        Worker worker = new Worker(new ManualExecutor(clock), failure -> {});
        Survey survey = new Survey(
                () -> Situation.of(own, MemberState.JOINED), new Callers(), this::open, worker, verdicts::add);
        survey.beginRound();
        return survey;
    }

    @Test
    void a_malformed_reply_is_no_answer_and_is_named_by_the_type_of_its_failure() {
        survey(new Settings().initialCluster(1, 2));

        opened.getFirst().takeRequests().getFirst().response().complete(new byte[1]);
        assertThat(verdicts).as("before the worker has run").isEmpty();
        clock.settle();

        assertThat(verdicts.getFirst().explanation()).contains("BufferUnderflowException)");
    }

    @Test
    void a_survey_that_asks_nobody_opens_no_transport() {
        survey(new Settings()).close();

        assertThat(opened).isEmpty();
    }

    @Test
    void all_rounds_share_one_transport_and_end_with_it() {
        Survey survey = survey(new Settings().initialCluster(1, 2));
        for (int round = 0; round < 2; round++) {
            opened.getFirst().takeRequests().getFirst().lose();
            clock.advanceMs(250);
        }
        opened.getFirst().takeRequests().getFirst().lose();
        clock.settle();

        survey.close();
        clock.advanceMs(1_000);

        assertThat(verdicts).hasSize(3);
        assertThat(opened).map(transport -> transport.isClosed).containsExactly(true);
        assertThat(opened.getFirst().takeRequests()).isEmpty();
    }
}
