package dev.binnacle.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.Alarm;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class StateHashTest {
    private final KeySpace store = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT);

    private void apply(Command... commands) {
        for (Command command : commands) {
            store.apply(store.appliedIndex() + 1, 1, command);
        }
    }

    private static Command put(long leaseId) {
        return new TxnOp.Put(new byte[] {1}, new byte[0], leaseId, false, false, false);
    }

    @Test
    void the_hash_of_the_tables_is_the_checksum_of_a_fixed_text() {
        apply(
                new Command.LeaseGrant(5, 60),
                put(5),
                new Command.AlarmChange(true, new Alarm(3, Alarm.Kind.NOSPACE)),
                new AuthCommand.AddUser("u", new byte[] {10}, false),
                new AuthCommand.AddRole("r"),
                new AuthCommand.GrantRole("u", "r"),
                new AuthCommand.GrantPermission("r", Permission.toWrite(new KeyRange(new byte[] {1}, new byte[] {2}))));
        View view = store.view();
        String text = "lease,5,60,0,1,alarm,3 1,auth,false," + view.authState().revision()
                + ",user,u,0a,false,r,role,r,permission,1,01,02,";
        CRC32C crc = new CRC32C();
        crc.update(text.replace(',', '\n').getBytes(UTF_8));

        assertThat(StateHash.of(view, 99))
                .contains(new StateHash(new Point(7, 2, 99), -1, view.hashKv(0).hash(), crc.getValue()));
    }

    @Test
    void a_view_that_a_compaction_has_overtaken_has_no_hash() {
        apply(put(0));
        View old = store.view();
        apply(put(0), new Command.Compact(3));

        store.compactStep(100);

        assertThat(StateHash.of(old, 0)).isEmpty();
    }
}
