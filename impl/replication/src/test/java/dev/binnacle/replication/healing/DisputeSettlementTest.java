package dev.binnacle.replication.healing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.healing.DisputeSettlement.Position;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.lineage.TermSpan;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.transport.PeerHttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Member 1 has committed its first entry in term 1, and member 2 has done so in term 2. */
class DisputeSettlementTest {
    private static final Lineage OTHER = new Lineage(List.of(new TermSpan(2, 5, 1, 1)), 1);

    private final BareReplica node = new BareReplica();
    private final List<DataLostException> losses = new ArrayList<>();
    private final PeerAdmission admission = new PeerAdmission(
            new DataDirRecord(
                    0x11,
                    0,
                    DataDirRecord.Origin.EARLIER,
                    0,
                    DataDirRecord.Stage.COMPLETE,
                    0,
                    new TreeMap<>(),
                    List.of(),
                    Map.of()),
            bytes -> {},
            Members.peerUrl(1),
            () -> node.applied().members(),
            () -> true,
            losses::add);
    private boolean hasRoom = true;
    private final PeerGate gate = new PeerGate(
            node.context,
            admission,
            node.context.newWorker("files"),
            () -> hasRoom,
            () -> {},
            path -> PeerHttpResponse.text(404, ""));

    private void start(long... voters) {
        node.start();
        node.addMembers(Members.voters(voters));
        node.core.outputs.add(
                new Output.Persist(1, new HardState(1, 0, 1), List.of(new Entry(1, 1, EntryKind.NOOP, new byte[0]))));
        node.context.lineage().observing(node.core).step(new Input.SnapshotUnavailable(0), output -> {});
        gate.start();
    }

    /** @param generation with which member 2 knows member 1 */
    private static byte[] introduction(int generation) {
        return introduction(generation, OTHER);
    }

    private static byte[] introduction(int generation, Lineage lineage) {
        return new Introduction(
                        new KnownDataDir(0, 0x21),
                        false,
                        new KnownDataDir(generation, 0x11),
                        true,
                        Members.peerUrl(2).toString(),
                        0,
                        Release.CURRENT,
                        lineage)
                .encode();
    }

    private void meet(Long... supporters) {
        assertThat(gate.admits(2, introduction(0))).isFalse();
        node.clock.advanceMs(500);
        node.transport
                .takeRequest()
                .answer(DisputeSettlement.COMPARE, new Position(2, 1, introduction(0), List.of(supporters)));
        node.clock.advanceMs(500);
    }

    private void assertWaits(String cause) {
        assertThat(losses).isEmpty();
        assertThat(node.context.condition().hindrance()).contains("a disk has gone back in time", "index 1", cause);
    }

    @Test
    void a_member_heals_when_a_majority_serves_with_another_history() {
        start(1, 2, 3);
        meet(2L, 3L);

        assertThat(losses).hasSize(1);
        assertThat(losses.get(0).witnesses()).containsExactly(Members.peerUrl(2));
    }

    @Test
    void it_keeps_its_files_if_the_other_member_has_the_same_log_by_the_time_that_it_answers() {
        start(1, 2, 3);
        byte[] healed = introduction(0, node.context.lineage().own().current());
        assertThat(gate.admits(2, introduction(0))).isFalse();
        node.clock.advanceMs(500);

        node.transport.takeRequest().answer(DisputeSettlement.COMPARE, new Position(2, 1, healed, List.of(2L, 3L)));
        node.clock.advanceMs(500);

        assertThat(losses).isEmpty();
    }

    @Test
    void it_keeps_its_files_if_its_log_has_the_entries_that_a_leader_reminds_it_of() {
        start(1, 2, 3);
        var notice = new Message.AckedIndexNotice(new Message.Header(2, 2, 1), 1);
        Lineage own = node.context.lineage().own().current();

        assertThat(gate.passes(notice, own.encode())).isTrue();
        assertThat(losses).isEmpty();
    }

    @Test
    void it_heals_if_an_old_tail_stands_in_place_of_those_entries() {
        start(1, 2, 3);
        node.core.outputs.add(
                new Output.Persist(2, new HardState(1, 0, 1), List.of(new Entry(2, 1, EntryKind.NOOP, new byte[0]))));
        node.context.lineage().observing(node.core).step(new Input.SnapshotUnavailable(0), output -> {});
        var ofLeader = new Lineage(List.of(new TermSpan(1, 0, 1, 1), new TermSpan(2, 5, 2, 2)), 1);

        var notice = new Message.AckedIndexNotice(new Message.Header(2, 2, 1), 2);

        assertThat(gate.passes(notice, ofLeader.encode())).isFalse();
        assertThat(losses).singleElement().asString().contains("the disk lost what it had confirmed");
    }

    @Test
    void it_waits_while_the_other_history_does_not_serve() {
        start(1, 2, 3);
        meet();

        assertWaits("no leader with the other log serves");
    }

    @Test
    void it_waits_while_its_own_history_may_have_a_majority() {
        start(1, 2, 3, 4, 5);
        meet(2L, 3L);

        assertWaits("may have a majority too");
    }

    @Test
    void a_member_that_serves_alone_stops_when_it_meets_the_cluster_that_has_grown_since() {
        start(1);
        node.lead();

        meet(2L, 3L);

        assertThat(losses).map(DataLostException::action).containsExactly(Action.STOP);
    }

    @Test
    void it_waits_rather_than_delete_its_files() {
        hasRoom = false;
        start(1, 2, 3);
        meet(2L, 3L);

        assertWaits("no room");
    }

    @Test
    void a_generation_from_another_history_stops_no_member() {
        start(1, 2, 3);

        assertThat(gate.admits(2, introduction(1))).isFalse();
        assertThat(losses).isEmpty();
    }

    @Test
    void a_leader_names_its_supporters_only_after_a_majority_has_confirmed_it() {
        start(1, 2, 3);
        node.lead();
        node.setProgress(1, 1, Map.of(2L, 1L, 3L, 1L));
        Position question = new Position(2, 1, introduction(0), List.of());

        var unconfirmed = node.receive(DisputeSettlement.COMPARE, question);
        node.failReads(RequestFailure.TIMEOUT);
        var confirmed = node.receive(DisputeSettlement.COMPARE, question);
        node.serveReads();

        assertThat(unconfirmed.value().supporters()).isEmpty();
        assertThat(confirmed.value().supporters()).containsExactly(1L, 3L);
    }
}
