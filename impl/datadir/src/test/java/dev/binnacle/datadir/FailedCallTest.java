package dev.binnacle.datadir;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.InMemoryTempDir;
import dev.binnacle.backend.Strace;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.store.storage.StorageBackend.Table;
import dev.binnacle.wal.format.WalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each system call on files of a start and of a healing fails in turn. The failure is one after which a member tries
 * again, it is never taken for a loss of data, and the next attempt succeeds.
 */
@Tag("exhaustive")
@Tag("strace")
class FailedCallTest {
    private static final byte[] KEY = "only in the database".getBytes(UTF_8);

    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir(factory = InMemoryTempDir.class)
    Path folder = Path.of("set by JUnit");

    private long id;

    private interface Step {
        void run(StorageOpener<DurableBackend> opener) throws IOException, StartException, ConfigException;
    }

    private MemberConfig config(String name) throws ConfigException {
        return ConfigLoader.load(Map.of("data-dir", folder.resolve(name).toString()), Map.of())
                .config();
    }

    private StorageOpener<DurableBackend> opener(String name) throws ConfigException {
        return new StorageOpener<>(config(name).replica(), new StoreFiles(config(name)), random);
    }

    private MemberStorage<DurableBackend> start(StorageOpener<DurableBackend> opener)
            throws IOException, StartException, ConfigException {
        Optional<MemberStorage<DurableBackend>> opened = opener.open();
        return opened.isPresent()
                ? opened.get()
                : opener.create(InitialState.ofNewCluster(config("any").replica()));
    }

    private MemberStorage<DurableBackend> heal(StorageOpener<DurableBackend> opener)
            throws IOException, StartException, ConfigException {
        InitialState state = InitialState.ofNewCluster(config("any").replica());
        return opener.replace(new InitialState(state.identity(), state.members(), List.of(), 0), 1);
    }

    @BeforeEach
    void write_a_data_dir() throws Exception {
        Files.createDirectory(folder.resolve("empty"));
        MemberStorage<DurableBackend> storage = start(opener("used"));
        storage.backend().put(Table.META, KEY, KEY);
        storage.backend().markApplied(1, 1);
        storage.close();
        id = storage.dataDir().id();
    }

    @ParameterizedTest
    @MethodSource("dev.binnacle.backend.Strace#errors")
    void a_first_start(String error) throws Exception {
        failEachCall(error, "empty", opener -> start(opener).close(), opener -> {
            MemberStorage<DurableBackend> storage = start(opener);
            storage.close();
            assertThat(storage.recovered().lastIndex()).isOne();
        });
    }

    @ParameterizedTest
    @MethodSource("dev.binnacle.backend.Strace#errors")
    void a_later_start(String error) throws Exception {
        failEachCall(error, "used", opener -> start(opener).close(), opener -> {
            MemberStorage<DurableBackend> storage = start(opener);
            byte[] value = storage.backend().get(Table.META, KEY);
            storage.close();
            assertThat(value).isEqualTo(KEY);
            assertThat(storage.dataDir().id()).isEqualTo(id);
            assertThat(storage.recovered().lastIndex()).isOne();
        });
    }

    @ParameterizedTest
    @MethodSource("dev.binnacle.backend.Strace#errors")
    void a_healing(String error) throws Exception {
        boolean[] isHealed = {false};
        Step healing = opener -> {
            isHealed[0] = false;
            heal(opener).close();
            isHealed[0] = true;
        };
        failEachCall(error, "used", healing, opener -> {
            if (!isHealed[0]) {
                heal(opener).close();
            }
            assertThat(opener.look().action(false)).isEqualTo(Action.OPEN);
            Path member = folder.resolve("copy/member");
            assertThat(member.resolve("wal/set-aside").toFile().list())
                    .contains(folder.resolve("used/member/wal").toFile().list());
            assertThat(member.resolve("set-aside/kv").toFile().list())
                    .contains(folder.resolve("used/member/kv").toFile().list());
        });
    }

    private void failEachCall(String error, String original, Step failing, Step afterwards) throws Exception {
        failing.run(copy(original)); // loads the classes
        int failedCount = 0;
        for (String call : Strace.CALLS) {
            boolean hasFailed = true;
            for (int number = 1; hasFailed; number++) {
                StorageOpener<DurableBackend> opener = copy(original);
                try {
                    hasFailed = Strace.inject(call, error, String.valueOf(number), () -> attempt(failing, opener));
                    afterwards.run(opener);
                } catch (IOException | StartException | RuntimeException | AssertionError e) {
                    throw new AssertionError("with " + error + " at call " + number + " of " + call, e);
                }
                failedCount += hasFailed ? 1 : 0;
            }
        }
        assertThat(failedCount).isGreaterThan(100);
    }

    private static void attempt(Step step, StorageOpener<DurableBackend> opener) {
        try {
            step.run(opener);
        } catch (IOException | BackendException | WalException e) {
            assertThat(DataLostException.of(e)).isEmpty();
            if (e instanceof WalException ofLog) {
                assertThat(ofLog.reason())
                        .as("%s", e)
                        .isIn(WalException.Reason.DISK_FAILED, WalException.Reason.DISK_FULL);
            }
        } catch (StartException | ConfigException e) {
            throw new AssertionError("the member would not try again", e);
        }
    }

    private StorageOpener<DurableBackend> copy(String original) throws IOException, ConfigException {
        Path from = folder.resolve(original);
        Path to = folder.resolve("copy");
        DurableFiles.deleteTree(to);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        return opener("copy");
    }
}
