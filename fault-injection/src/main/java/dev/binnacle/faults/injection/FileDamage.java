package dev.binnacle.faults.injection;

import dev.binnacle.harness.injection.FileBytes;
import dev.binnacle.local.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Destroys data in the data dir of a stopped member, of Binnacle or of etcd. Files are chosen by their directories, so
 * that a new kind of file is damaged too. Each method returns what it did.
 */
final class FileDamage {
    /** Contains a few dozen entries. */
    private static final int LAST_WRITTEN_BYTES = 4 << 10;

    private static final String LOG_DIRECTORY = "member/wal";
    private static final List<String> DATABASE_DIRECTORIES = List.of("member/kv", "member/snap");

    /** Files that no member reads: what it has set aside, notes, the text logs of RocksDB, and spare files. */
    private static final Pattern UNUSED = Pattern.compile("set-aside|/(LOG|OPTIONS|README|spare-)[^/]*$");

    /** The kinds of files in a data dir. */
    enum FileKind {
        /** The segments of the write-ahead log. */
        LOG,
        DATABASE,
        /** All others, such as those with the identity of the member. */
        METADATA;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The directories that an operator may put on a volume of their own. */
    enum Part {
        DATA_DIR,
        LOG,
        DATABASE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final Path dataDirectory;
    private final Random random;

    FileDamage(Path dataDirectory, Random random) {
        this.dataDirectory = dataDirectory;
        this.random = random;
    }

    static Path directoryOf(Part part, Path dataDirectory) {
        return switch (part) {
            case DATA_DIR -> dataDirectory;
            case LOG -> dataDirectory.resolve(LOG_DIRECTORY);
            case DATABASE ->
                DATABASE_DIRECTORIES.stream()
                        .map(dataDirectory::resolve)
                        .filter(Files::isDirectory)
                        .findFirst()
                        .orElse(dataDirectory.resolve(DATABASE_DIRECTORIES.get(0)));
        };
    }

    String wipe(Part part) throws IOException {
        Path directory = directoryOf(part, dataDirectory);
        if (!Files.isDirectory(directory)) {
            throw new IOException("there is no " + directory);
        }
        Directories.delete(directory);
        return "deleted DATA_DIR/" + dataDirectory.relativize(directory);
    }

    /** Flips a bit among the bytes that were written last, whose entries the database may not have yet. */
    String flipRecentBitOfLog() throws IOException {
        List<Path> segments = filesOf(FileKind.LOG);
        return flipBit(segments.getLast(), LAST_WRITTEN_BYTES);
    }

    String flipBit(FileKind kind) throws IOException {
        return flipBit(anyFileOf(kind), Integer.MAX_VALUE);
    }

    private String flipBit(Path file, int lastBytes) throws IOException {
        return FileBytes.flipBit(file, lastBytes, random) + dataDirectory.relativize(file);
    }

    String truncate(FileKind kind) throws IOException {
        Path file = anyFileOf(kind);
        return FileBytes.truncate(file, random) + dataDirectory.relativize(file);
    }

    Path anyFileOf(FileKind kind) throws IOException {
        List<Path> files = filesOf(kind);
        return files.get(random.nextInt(files.size()));
    }

    /** Returns at least one file, sorted by name. Each has a byte that is not zero. */
    private List<Path> filesOf(FileKind kind) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(dataDirectory)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                boolean isInUse = !UNUSED.matcher(dataDirectory.relativize(file).toString())
                        .find();
                if (isInUse && kindOf(file) == kind && FileBytes.usedBytes(file) > 0) {
                    found.add(file);
                }
            }
        }
        if (found.isEmpty()) {
            throw new IOException("there is no file of the kind " + kind + " with data in " + dataDirectory);
        }
        return found;
    }

    private FileKind kindOf(Path file) {
        if (file.startsWith(directoryOf(Part.DATABASE, dataDirectory))) {
            return FileKind.DATABASE;
        }
        boolean isNumbered = String.valueOf(file.getFileName()).matches("\\d{8}.*");
        return isNumbered && file.startsWith(dataDirectory.resolve(LOG_DIRECTORY)) ? FileKind.LOG : FileKind.METADATA;
    }
}
