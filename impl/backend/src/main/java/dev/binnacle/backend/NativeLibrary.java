package dev.binnacle.backend;

import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/** RocksDB's native library. The packages have it in the library path; otherwise it is unpacked from its jar. */
final class NativeLibrary {
    private static final String DIRECTORY_VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

    private static boolean isLoaded;

    private NativeLibrary() {}

    static synchronized void load() {
        if (isLoaded) {
            return;
        }
        Path temporary = Path.of(
                Objects.requireNonNullElse(System.getenv(DIRECTORY_VARIABLE), System.getProperty("java.io.tmpdir")));
        try {
            if (!loadFromLibraryPath()) {
                loadFromJar(temporary);
            }
            RocksDB.loadLibrary();
            isLoaded = true;
        } catch (IOException | UnsatisfiedLinkError e) {
            throw new BackendException(
                    "cannot load the library of RocksDB through " + temporary + ": " + e + "; it needs libstdc++, and"
                            + " a directory that is writable and allows execution, which " + DIRECTORY_VARIABLE
                            + " names",
                    e);
        }
    }

    @SuppressWarnings("restricted") // the launchers enable native access
    private static boolean loadFromLibraryPath() {
        try {
            System.loadLibrary(Environment.getJniLibraryName("rocksdb"));
            return true;
        } catch (UnsatisfiedLinkError e) {
            return false;
        }
    }

    /** By itself, RocksDB deletes its copy only at an orderly exit, so every killed member would leave 17 MB. */
    private static void loadFromJar(Path temporary) throws IOException {
        Path directory = Files.createTempDirectory(temporary, "binnacle-rocksdb");
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
        } finally {
            if (DurableFiles.hasPosix()) { // Windows cannot delete a loaded library
                DurableFiles.deleteTree(directory);
            }
        }
    }
}
