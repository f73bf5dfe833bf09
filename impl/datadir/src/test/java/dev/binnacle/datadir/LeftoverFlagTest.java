package dev.binnacle.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.MemberFiles.Part;
import dev.binnacle.replication.storage.StorageOpener;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeftoverFlagTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_force_is_in_doubt_if_its_flag_has_stayed_since_it_last_acted(boolean hasStayed, @TempDir Path folder)
            throws Exception {
        Map<String, String> flags = Map.of(
                "name", "a",
                "data-dir", folder.toString(),
                "initial-cluster", "a=http://127.0.0.1:2380,b=http://127.0.0.1:2381");
        MemberConfig config = ConfigLoader.load(flags, Map.of()).config();
        var opener = new StorageOpener<>(config.replica(), new StoreFiles(config), new SplittableRandom(1));
        assertThat(opener.open()).isEmpty();
        var founded = opener.create(InitialState.ofNewCluster(config.replica()));
        founded.close();
        // As the previous release has left a forced member that has peers again.
        new StoreFiles(config)
                .file(Part.RECORD)
                .write(founded.dataDir().restored().afterRun(hasStayed).encode());

        opener.setForcesNewCluster(true);
        var forced = opener.open().orElseThrow();
        forced.close();

        assertThat(forced.dataDir().has(Note.UNFLAGGED)).isFalse();
        assertThat(forced.dataDir().has(Note.DOUBTED)).isEqualTo(hasStayed);
    }
}
