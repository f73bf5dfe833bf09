package dev.binnacle.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests of single rules, and of the state other than keys, which the model does not contain. */
class KeySpaceTest {
    private static final Alarm NOSPACE = new Alarm(7, Alarm.Kind.NOSPACE);
    private static final Alarm CORRUPT = new Alarm(7, Alarm.Kind.CORRUPT);

    private final MemoryBackend backend = new MemoryBackend();
    private KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);

    @Test
    void an_empty_store_is_at_revision_one_and_never_compacted() {
        View view = store.view();

        assertThat(view.revision()).isEqualTo(1);
        assertThat(view.compactRevision()).isEqualTo(-1);
        assertThat(view.appliedIndex()).isZero();
        assertThat(store.finishedCompactRevision()).isEqualTo(-1);
    }

    @Test
    void entries_are_applied_once_and_in_order() {
        store.markApplied(3, 2);

        assertThat(store.appliedIndex()).isEqualTo(3);
        assertThat(store.appliedTerm()).isEqualTo(2);
        assertThatThrownBy(() -> store.markApplied(3, 2)).hasMessageContaining("in order");
        assertThatThrownBy(() -> store.markApplied(4, 1)).hasMessageContaining("terms");
    }

    @Test
    void a_refused_command_counts_as_applied() {
        apply(new TxnOp.Put(TestCommands.bytes("a"), TestCommands.bytes("v"), 99, false, false, false));

        assertThat(store.view().revision()).isEqualTo(1);
        assertThat(backend.appliedIndex()).isEqualTo(1);
    }

    @Test
    void an_interrupted_compaction_resumes_after_a_restart() {
        for (int write = 0; write < 6; write++) {
            apply(TestCommands.put("a", "v" + write));
        }
        apply(new Command.Compact(4));
        assertThat(store.compactStep(1)).isTrue();
        store = KeySpace.open(backend, StoreConfig.DEFAULT);
        assertThat(store.finishedCompactRevision()).isEqualTo(-1);
        assertThat(store.view().compactRevision()).isEqualTo(4);

        compactAll();

        assertThat(store.finishedCompactRevision()).isEqualTo(4);
        assertThat(recordMains()).containsExactly(4L, 5L, 6L, 7L);
        store = KeySpace.open(backend, StoreConfig.DEFAULT);
        assertThat(store.finishedCompactRevision()).isEqualTo(4);
        assertThat(store.compactStep(10)).isFalse();
    }

    @Test
    void a_delete_at_the_compacted_revision_stays_until_the_next_compaction() {
        apply(TestCommands.put("a", "1"));
        apply(TestCommands.delete("a"));
        apply(TestCommands.put("b", "1"));
        apply(new Command.Compact(3));
        compactAll();
        assertThat(recordMains()).containsExactly(3L, 4L);

        apply(new Command.Compact(4));
        compactAll();

        assertThat(recordMains()).containsExactly(4L);
    }

    @Test
    void compactions_requested_during_a_compaction_are_merged() {
        for (int write = 0; write < 9; write++) {
            apply(TestCommands.put("a", "v" + write));
        }
        for (long revision = 3; revision <= 8; revision++) {
            apply(new Command.Compact(revision));
        }
        compactAll();

        assertThat(store.finishedCompactRevision()).isEqualTo(8);
        assertThat(recordMains()).containsExactly(8L, 9L, 10L);
    }

    @Test
    void the_hashes_of_the_last_ten_compactions_are_kept() {
        for (long revision = 2; revision <= 13; revision++) {
            apply(TestCommands.put("a", "v"));
            apply(new Command.Compact(revision));
            compactAll();
        }

        assertThat(store.view().hashKv(13).compactRevision()).isEqualTo(12);
        assertThat(store.view().hashKv(4).compactRevision()).isEqualTo(3);
        assertThat(store.view().hashKv(3).error()).isEqualTo(StoreError.COMPACTED);
        assertThat(store.view().hashKv(-1).error()).isNull();
        assertThat(store.view().hashKv(-1).hash()).isEqualTo(1084519789); // the response of etcd 3.7.1
    }

    /** In a HashKV request, revision 0 means the newest one; in a compaction, it means revision 0. */
    @Test
    void the_hash_of_a_compaction_to_revision_0_is_not_that_of_the_newest() {
        apply(new Command.Compact(0));
        compactAll();
        apply(TestCommands.put("a", "v"));

        assertThat(store.view().hashKv(0).hashRevision()).isEqualTo(2);
        assertThat(store.view().hashKv(0)).isEqualTo(store.view().hashKv(2));
    }

    /** Otherwise, a member that has finished the compaction would seem to differ from one that has not. */
    @Test
    void a_compaction_to_the_deletion_of_all_keys_does_not_change_the_hash_of_that_revision() {
        apply(TestCommands.put("a", "1"));
        apply(TestCommands.put("b", "1"));
        apply(new Command.Compact(3));
        compactAll();
        apply(new TxnOp.DeleteRange(KeyRange.all(), false));
        View.HashKv before = store.view().hashKv(4);

        apply(new Command.Compact(4));
        compactAll();

        assertThat(before.hash()).isEqualTo(108040959); // the response of etcd 3.7.5 before its compaction
        assertThat(store.view().hashKv(4)).isEqualTo(before);
    }

    @Test
    void a_record_without_a_key_only_raises_the_revision() {
        backend.append(5, 0, new MvccKeyValue(TestCommands.bytes("a"), 5, 5, 1, TestCommands.bytes("v"), 0));
        backend.append(90, 0, new MvccKeyValue(new byte[0], 0, 90, 0, new byte[0], 0));
        store = KeySpace.open(backend, StoreConfig.DEFAULT);

        assertThat(store.view().revision()).isEqualTo(90);
        assertThat(count(KeyRange.all())).isEqualTo(1);
        apply(new Command.Compact(90));
        compactAll();
        assertThat(recordMains()).containsExactly(5L);
        assertThat(KeySpace.open(backend, StoreConfig.DEFAULT).view().revision())
                .isEqualTo(90);
    }

    @Test
    void a_nospace_alarm_refuses_writes_that_need_space() {
        TxnOp.Txn nestedPut = new TxnOp.Txn(
                List.of(),
                List.of(),
                List.of(new TxnOp.Txn(List.of(), List.of(TestCommands.put("a", "1")), List.of())));
        apply(new Command.AlarmChange(true, NOSPACE));

        assertRefused(StoreError.NO_SPACE, TestCommands.put("a", "1"));
        assertRefused(StoreError.NO_SPACE, new Command.LeaseGrant(1, 10));
        assertRefused(StoreError.NO_SPACE, nestedPut);
        assertThat(apply(TestCommands.delete("a"))).isInstanceOf(Result.DeleteRange.class);
        assertThat(apply(new Command.Compact(1))).isEqualTo(new Result.Done());
        apply(new Command.AlarmChange(false, NOSPACE));
        assertThat(apply(TestCommands.put("a", "1"))).isInstanceOf(Result.Put.class);
    }

    @Test
    void a_corrupt_alarm_refuses_every_command_on_keys() {
        apply(new Command.LeaseGrant(1, 10));
        apply(new Command.AlarmChange(true, CORRUPT));
        apply(new Command.AlarmChange(true, NOSPACE));

        for (Command command : List.of(
                TestCommands.put("a", "1"),
                TestCommands.delete("a"),
                new TxnOp.Txn(List.of(), List.of(), List.of()),
                new Command.Compact(1),
                new Command.LeaseGrant(2, 10),
                new Command.LeaseRevoke(1))) {
            assertRefused(StoreError.CORRUPT, command);
        }
    }

    @Test
    void alarms_are_returned_and_survive_a_restart() {
        assertThat(apply(new Command.AlarmChange(true, NOSPACE))).isEqualTo(new Result.Alarms(List.of(NOSPACE)));
        assertThat(apply(new Command.AlarmChange(true, NOSPACE))).isEqualTo(new Result.Alarms(List.of(NOSPACE)));
        assertThat(apply(new Command.AlarmChange(false, CORRUPT))).isEqualTo(new Result.Alarms(List.of()));
        assertThat(apply(new Command.AlarmChange(true, new Alarm(7, Alarm.Kind.NONE))))
                .isEqualTo(new Result.Alarms(List.of()));

        assertThat(KeySpace.open(backend, StoreConfig.DEFAULT).view().alarms()).containsExactly(NOSPACE);
    }

    @Test
    void the_id_of_a_removed_member_cannot_be_used_again() {
        store.bootstrap(List.of(member(2, "http://b", false), member(1, "http://a", false)));
        assertThat(store.view().members()).extracting(ClusterMember::memberId).containsExactly(1L, 2L);

        apply(new Command.ChangeMembers(new MemberCommand.AddMember(member(-1, "http://c", true))));
        apply(new Command.ChangeMembers(new MemberCommand.PromoteMember(-1)));
        apply(new Command.ChangeMembers(new MemberCommand.PublishMember(-1, "third", List.of("http://client"))));
        apply(new Command.ChangeMembers(new MemberCommand.UpdateMember(1, List.of("http://e"))));
        apply(new Command.ChangeMembers(new MemberCommand.RemoveMember(2)));
        apply(new Command.ChangeMembers(new MemberCommand.AddMember(member(2, "http://b", false))));
        apply(new Command.ChangeMembers(new MemberCommand.RemoveMember(2)));
        apply(new Command.ChangeMembers(new MemberCommand.UpdateMember(9, List.of())));

        View view = KeySpace.open(backend, StoreConfig.DEFAULT).view();
        assertThat(view.members())
                .containsExactly(
                        member(1, "http://e", false),
                        new ClusterMember(-1, "third", List.of("http://c"), List.of("http://client"), false));
        assertThat(view.isRemovedMember(2)).isTrue();
        assertThat(view.isRemovedMember(1)).isFalse();
    }

    @Test
    void the_cluster_version_survives_a_restart() {
        assertThat(store.view().clusterVersion()).isEmpty();
        apply(new Command.SetClusterVersion("3.7.0"));

        assertThat(KeySpace.open(backend, StoreConfig.DEFAULT).view().clusterVersion())
                .isEqualTo("3.7.0");
    }

    @Test
    void a_downgrade_target_is_stored_in_etcds_format_until_it_is_cancelled() {
        apply(new Command.SetClusterVersion("3.7.0"));
        apply(new Command.SetDowngradeTarget("3.6.0"));

        assertThat(backend.get(Table.CLUSTER, TestCommands.bytes("downgrade")))
                .asString()
                .isEqualTo("{\"target-version\":\"3.6.0\",\"enabled\":true}");
        View reopened = KeySpace.open(backend, StoreConfig.DEFAULT).view();
        assertThat(reopened.downgradeTarget()).isEqualTo("3.6.0");
        assertThat(reopened.clusterVersion()).isEqualTo("3.7.0");

        apply(new Command.SetDowngradeTarget(""));
        assertThat(store.view().downgradeTarget()).isEmpty();
        assertThat(KeySpace.open(backend, StoreConfig.DEFAULT).view().downgradeTarget())
                .isEmpty();
    }

    @Test
    void revoking_a_lease_deletes_its_keys() {
        apply(new Command.LeaseGrant(5, 60));
        for (String key : List.of("c", "a", "b")) {
            apply(new TxnOp.Put(TestCommands.bytes(key), TestCommands.bytes("v"), 5, false, false, false));
        }
        assertThat(store.view().lease(5)).isNotNull();
        assertThat(store.view().lease(6)).isNull();

        ApplyResult applied = store.apply(store.appliedIndex() + 1, 1, new Command.LeaseRevoke(5));

        assertThat(applied.response().revision()).isEqualTo(5);
        assertThat(applied.events())
                .extracting(event -> (char) event.kv().key()[0])
                .containsExactly('a', 'b', 'c');
        assertThat(store.view().leases()).isEmpty();
        assertThat(backend.get(Table.LEASE, EtcdRecordCodec.leaseKey(5))).isNull();
    }

    @Test
    void reading_a_compacted_view_fails_with_compacted() {
        apply(TestCommands.put("a", "1"));
        View old = store.view();
        apply(TestCommands.put("a", "2"));
        apply(new Command.Compact(3));
        compactAll();

        assertThat(old.range(RangeQuery.single(TestCommands.bytes("a"))).result())
                .isEqualTo(new Result.Refused(StoreError.COMPACTED));
        assertThat(old.hashKv(2).error()).isEqualTo(StoreError.COMPACTED);
        assertThat(old.scanChanges(2, 2, (main, sub, record) -> true)).isFalse();
    }

    @Test
    void a_missing_record_that_was_not_compacted_fails_an_invariant() {
        apply(TestCommands.put("a", "1"));
        backend.remove(2, 0);

        assertThatThrownBy(() -> store.view().range(RangeQuery.single(TestCommands.bytes("a"))))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void a_view_refuses_transactions_that_write() {
        TxnOp.Txn txn = new TxnOp.Txn(List.of(), List.of(TestCommands.put("a", "1")), List.of());

        assertThatThrownBy(() -> store.view().readOnlyTxn(txn)).isInstanceOf(IllegalArgumentException.class);
    }

    private Result apply(Command command) {
        return store.apply(store.appliedIndex() + 1, 1, command).response().result();
    }

    private void assertRefused(StoreError error, Command command) {
        assertThat(apply(command)).as(command.toString()).isEqualTo(new Result.Refused(error));
    }

    private void compactAll() {
        int steps = 0;
        while (store.compactStep(2)) {
            assertThat(steps++).isLessThan(1000);
        }
    }

    private long count(KeyRange keys) {
        RangeQuery query = new RangeQuery(
                keys, 0, 0, RangeQuery.Sort.BY_KEY, RangeQuery.RevisionBounds.NONE, RangeQuery.Projection.COUNT_ONLY);
        return ((Result.Range) store.view().range(query).result()).count();
    }

    private List<Long> recordMains() {
        List<Long> mains = new ArrayList<>();
        backend.scan(0, Long.MAX_VALUE, (main, sub, record) -> mains.add(main));
        return mains;
    }

    private static ClusterMember member(long memberId, String peerUrl, boolean isLearner) {
        return new ClusterMember(memberId, "", List.of(peerUrl), List.of(), isLearner);
    }
}
