package dev.binnacle.datadir.migration;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.StorageOpener;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * A recorded data dir of a killed member of etcd. The script {@code record} beside the files shows what it contains.
 */
public final class EtcdDataDir {
    private final Path directory;
    private final Properties expected = new Properties();

    EtcdDataDir(Path directory) {
        this.directory = directory;
    }

    /** Unpacks the recording {@code name}, such as {@code etcd-3.4}, into an empty directory. */
    public static EtcdDataDir unpack(String name, Path directory) throws IOException {
        EtcdDataDir unpacked = new EtcdDataDir(directory);
        try (InputStream properties = resource(name + ".properties")) {
            unpacked.expected.load(properties);
        }
        try (ZipInputStream zip = new ZipInputStream(resource(name + ".zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.copy(zip, path);
                }
            }
        }
        return unpacked;
    }

    private static InputStream resource(String name) {
        return Objects.requireNonNull(EtcdDataDir.class.getResourceAsStream(name), name);
    }

    public MemberConfig config() throws ConfigException {
        return ConfigLoader.load(Map.of("name", "m1", "data-dir", directory.toString()), Map.of())
                .config();
    }

    /** Opens the files as the start of a member does. */
    public MemberStorage<DurableBackend> open() throws ConfigException, IOException, StartException {
        return new StorageOpener<>(config().replica(), new StoreFiles(config()), new SplittableRandom(1))
                .open()
                .orElseThrow();
    }

    /** As {@link #open}, and applies the committed entries. */
    public StoppedMember start() throws ConfigException, IOException, StartException {
        return StoppedMember.of(open());
    }

    public Path database() {
        return directory.resolve("member/snap/db");
    }

    public Path snapshot() {
        return directory.resolve("member/snap/0000000000000002-0000000000000029.snap");
    }

    public Path wal() {
        return directory.resolve("member/wal/0000000000000000-0000000000000000.wal");
    }

    /** What etcd reported after a restart on a copy of this data dir. */
    public long expectedNumber(String name) {
        return Long.parseUnsignedLong(expected.getProperty(name));
    }

    long expectedId(String name) {
        return Long.parseUnsignedLong(expected.getProperty(name), 16);
    }

    /** All files with a hash of their contents. */
    public Map<String, Integer> files() throws IOException {
        Map<String, Integer> hashes = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            paths.filter(Files::isRegularFile)
                    .forEach(path -> hashes.put(directory.relativize(path).toString(), hash(path)));
        }
        return hashes;
    }

    private static int hash(Path file) {
        try {
            return Arrays.hashCode(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
