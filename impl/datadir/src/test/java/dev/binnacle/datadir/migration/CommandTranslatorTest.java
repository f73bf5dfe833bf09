package dev.binnacle.datadir.migration;

import static dev.binnacle.store.storage.EtcdRecordCodec.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A command that goes into etcd's log comes back from it as the same command. */
class CommandTranslatorTest {
    private static final KeyRange KEYS = new KeyRange(text("a"), text("c"));
    private static final TxnOp.Put PUT = new TxnOp.Put(text("k"), text("v"), 5, false, false, false);
    private static final TxnOp.DeleteRange DELETE = new TxnOp.DeleteRange(KEYS, false);

    private static Optional<ByteString> forEtcd(Command command) {
        return CommandTranslator.translate(
                command,
                KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT).view().authState());
    }

    private static Command thereAndBack(Command command) throws IOException {
        return new RequestTranslator(new RequestTranslator.Settings(2, 4), 7)
                .translate(1, RequestTranslator.decode(forEtcd(command).orElseThrow()))
                .orElseThrow()
                .unwrapped();
    }

    private static TxnOp.Txn txnOf(TxnOp... operations) {
        return new TxnOp.Txn(List.of(), List.of(operations), List.of());
    }

    static Stream<Command> commands() {
        List<Compare> compares = Stream.of(Compare.Target.values())
                .map(target -> target == Compare.Target.VALUE
                        ? new Compare(KEYS, target, Compare.Relation.LESS, 0, text("v"))
                        : new Compare(KEYS, target, Compare.Relation.GREATER, 9, new byte[0]))
                .toList();
        return Stream.of(
                PUT,
                new TxnOp.Put(text("k"), new byte[0], 0, false, true, true),
                DELETE,
                new TxnOp.Txn(compares, List.of(PUT, txnOf(DELETE)), List.of(DELETE)),
                new Command.Compact(9),
                new Command.LeaseGrant(5, 60),
                new Command.LeaseRevoke(5),
                new Command.AlarmChange(true, new Alarm(3, Alarm.Kind.CORRUPT)),
                new Command.AlarmChange(false, new Alarm(3, Alarm.Kind.CORRUPT)));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void a_write_keeps_all_that_decides_its_effect(Command command) throws IOException {
        assertThat(thereAndBack(command)).usingRecursiveComparison().isEqualTo(command);
    }

    @Test
    void a_read_of_the_newest_revision_is_left_out_and_one_of_the_history_has_no_translation() throws IOException {
        RangeQuery newest = RangeQuery.single(text("k"));
        RangeQuery old = new RangeQuery(KEYS, 3, 0, newest.sort(), newest.bounds(), newest.projection());

        assertThat(thereAndBack(txnOf(newest, PUT))).usingRecursiveComparison().isEqualTo(txnOf(PUT));
        assertThat(forEtcd(new TxnOp.Txn(List.of(), List.of(PUT), List.of(txnOf(old)))))
                .isEmpty();
    }

    @Test
    void what_etcd_does_again_by_itself_becomes_an_empty_entry() {
        assertThat(Stream.of(
                        new Command.ChangeMembers(new MemberCommand.PublishMember(1, "m1", List.of())),
                        new Command.SetClusterVersion("3.7.0"),
                        new AuthCommand.AssignToken("ann", 1, "token")))
                .allSatisfy(command -> assertThat(forEtcd(command)).contains(ByteString.EMPTY));
        assertThat(forEtcd(new AuthCommand.Enable())).isEmpty();
    }
}
