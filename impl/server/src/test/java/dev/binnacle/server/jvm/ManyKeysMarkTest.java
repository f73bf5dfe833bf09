package dev.binnacle.server.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManyKeysMarkTest {
    private final KeySpace store = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT);

    private void apply(Command command) {
        assertThat(store.apply(store.appliedIndex() + 1, 1, command)).isNotNull();
    }

    private void put(String key) {
        apply(new TxnOp.Put(key.getBytes(StandardCharsets.UTF_8), new byte[0], 0, false, false, false));
    }

    @Test
    void the_mark_exists_while_there_are_many_keys(@TempDir Path directory) {
        ManyKeysMark mark = new ManyKeysMark(directory.resolve("many-keys"), 2);
        Path file = directory.resolve("many-keys");
        put("a");
        mark.update(store.view());
        assertThat(file).doesNotExist();

        put("b");
        mark.update(store.view());
        assertThat(file).exists();

        apply(new TxnOp.DeleteRange(KeyRange.all(), false));
        mark.update(store.view());
        assertThat(file).doesNotExist();
    }
}
