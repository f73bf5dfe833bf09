package dev.binnacle.store.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Principal;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.ValueFormatter;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class CommandCodecProperties {

    @Property(tries = 500)
    void an_encoded_command_decodes_to_itself(@ForAll("commands") Command command) {
        byte[] encoded = CommandCodec.encode(command);
        byte[] behindHeader = new byte[encoded.length + 5];
        System.arraycopy(encoded, 0, behindHeader, 5, encoded.length);

        assertThat(ValueFormatter.of(CommandCodec.decode(behindHeader, 5))).isEqualTo(ValueFormatter.of(command));
    }

    @Property(tries = 500)
    void a_truncated_or_extended_command_is_refused(@ForAll("commands") Command command, @ForAll int cut) {
        byte[] encoded = CommandCodec.encode(command);
        int size = Math.floorMod(cut, encoded.length);

        assertThatThrownBy(() -> CommandCodec.decode(Arrays.copyOf(encoded, size), 0))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> CommandCodec.decode(Arrays.copyOf(encoded, encoded.length + 1), 0))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Property(tries = 1000)
    void a_damaged_command_is_refused_or_another_command(
            @ForAll("commands") Command command, @ForAll int position, @ForAll byte damage) {
        byte[] encoded = CommandCodec.encode(command);
        encoded[Math.floorMod(position, encoded.length)] ^= damage;
        Command decoded;
        try {
            decoded = CommandCodec.decode(encoded, 0);
        } catch (IllegalArgumentException e) {
            return;
        }

        assertThat(ValueFormatter.of(CommandCodec.decode(CommandCodec.encode(decoded), 0)))
                .isEqualTo(ValueFormatter.of(decoded));
    }

    @Test
    void encoder_and_decoder_limit_the_nesting_depth() {
        TxnOp.Txn txn = new TxnOp.Txn(List.of(), List.of(), List.of());
        for (int depth = 0; depth < CommandCodec.DEPTH_MAX - 1; depth++) {
            txn = new TxnOp.Txn(List.of(), List.of(txn), List.of());
        }
        TxnOp.Txn deepest = txn;
        TxnOp.Txn tooDeep = new TxnOp.Txn(List.of(), List.of(deepest), List.of());

        assertThat(CommandCodec.decode(CommandCodec.encode(deepest), 0)).isEqualTo(deepest);
        assertThatThrownBy(() -> CommandCodec.encode(tooDeep)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void the_error_names_an_unsupported_format() {
        assertThatThrownBy(() -> CommandCodec.decode(new byte[] {9, 0}, 0)).hasMessageContaining("format 9");
    }

    @Provide
    Arbitrary<Command> commands() {
        Arbitrary<Long> ids = Arbitraries.longs();
        Arbitrary<List<String>> urls =
                Arbitraries.of("http://a:1", "https://[::1]:2", "ü").list().ofMaxSize(3);
        Arbitrary<Boolean> coins = Arbitraries.of(true, false);
        Arbitrary<String> names = Arbitraries.of("", "n1", "日本");
        Arbitrary<AuthCommand> auth = authCommands(names);
        return Arbitraries.oneOf(
                TestCommands.commands(),
                TestCommands.commands(),
                auth.map(command -> (Command) command),
                Combinators.combine(names, ids, Arbitraries.oneOf(TestCommands.commands(), auth))
                        .as((user, revision, command) ->
                                new Command.Authenticated(new Principal(user, revision), command)),
                Combinators.combine(coins, ids, Arbitraries.of(Alarm.Kind.class))
                        .as((isRaised, id, kind) -> new Command.AlarmChange(isRaised, new Alarm(id, kind))),
                Combinators.combine(ids, names, urls)
                        .as(MemberCommand.PublishMember::new)
                        .map(Command.ChangeMembers::new),
                names.map(Command.SetClusterVersion::new),
                ids.map(Command.RaiseRevision::new),
                names.map(Command.SetDowngradeTarget::new),
                Combinators.combine(ids, names, urls, urls, coins)
                        .as((id, name, peer, client, isLearner) -> new Command.ChangeMembers(
                                new MemberCommand.AddMember(new ClusterMember(id, name, peer, client, isLearner)))),
                ids.map(MemberCommand.RemoveMember::new).map(Command.ChangeMembers::new),
                ids.map(MemberCommand.PromoteMember::new).map(Command.ChangeMembers::new),
                Combinators.combine(ids, Arbitraries.integers().between(0, 0xFFFF))
                        .as(MemberCommand.ReplaceDataDir::new)
                        .map(Command.ChangeMembers::new),
                Combinators.combine(ids, urls)
                        .as(MemberCommand.UpdateMember::new)
                        .map(Command.ChangeMembers::new));
    }

    private static Arbitrary<AuthCommand> authCommands(Arbitrary<String> names) {
        Arbitrary<Permission> permissions = Combinators.combine(
                        Arbitraries.of(Permission.Kind.class), TestCommands.ranges())
                .as(Permission::new);
        return Arbitraries.oneOf(
                Arbitraries.of(new AuthCommand.Enable(), new AuthCommand.Disable()),
                Combinators.combine(names, TestCommands.values(), Arbitraries.of(true, false))
                        .as(AuthCommand.AddUser::new),
                names.map(AuthCommand.DeleteUser::new),
                Combinators.combine(names, TestCommands.values()).as(AuthCommand.ChangePassword::new),
                Combinators.combine(names, names).as(AuthCommand.GrantRole::new),
                Combinators.combine(names, names).as(AuthCommand.RevokeRole::new),
                names.map(AuthCommand.AddRole::new),
                names.map(AuthCommand.DeleteRole::new),
                Combinators.combine(names, permissions).as(AuthCommand.GrantPermission::new),
                Combinators.combine(names, TestCommands.ranges()).as(AuthCommand.RevokePermission::new),
                Combinators.combine(names, Arbitraries.longs(), names).as(AuthCommand.AssignToken::new));
    }
}
