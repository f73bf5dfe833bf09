package dev.binnacle.datadir.disk;

import dev.binnacle.datadir.DataDir;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the data of a member of Binnacle or etcd near an empty data dir, which suggests that {@code --data-dir} is
 * wrong. It looks above and below the data dir. It looks beside it only on a volume that was mounted for the store,
 * because independent clusters often share a folder.
 */
public final class OtherData {
    private static final int DEPTH_MAX = 4;
    private static final int ENTRY_COUNT_MAX = 1_000;
    private static final long UNUSED_BYTES_MAX = 32 << 20;
    private static final Path VOLUME_OF_IMAGE = Path.of("/var/lib/etcd");
    private static final Set<String> SHARED_MOUNTS =
            Set.of("/", "/dev/shm", "/home", "/run", "/tmp", "/var", "/var/lib", "/var/tmp");

    /** The files of a data dir, what a restore has set aside, and hidden copies such as {@code .snapshot}. */
    private static final Pattern SKIPPED = Pattern.compile("member(\\..*)?|before-restore.*|lost\\+found|\\..*");

    private OtherData() {}

    /** Returns the other data dirs that have a log or a database. Folders that cannot be read are left out. */
    public static Stream<Path> near(Path dataDir, boolean looksBeside) {
        return near(dataDir.toAbsolutePath().normalize(), looksBeside, mountPoints());
    }

    static Stream<Path> near(Path dataDir, boolean looksBeside, Set<String> mountPoints) {
        List<Path> candidates = new ArrayList<>();
        Path volume = dataDir;
        while (!mountPoints.contains(volume.toString()) && volume.getParent() != null) {
            volume = volume.getParent();
            candidates.add(volume);
        }
        boolean isOfStore = volume.equals(VOLUME_OF_IMAGE)
                || (volume.equals(dataDir.getParent()) && !SHARED_MOUNTS.contains(volume.toString()));
        List<Path> level = List.of(looksBeside && isOfStore ? volume : dataDir);
        for (int depth = 0; depth < DEPTH_MAX; depth++) {
            level = level.stream()
                    .flatMap(folder -> list(folder).stream())
                    .limit(ENTRY_COUNT_MAX)
                    .filter(entry -> isSearched(entry) && !mountPoints.contains(entry.toString()))
                    .toList();
            candidates.addAll(level);
        }
        return candidates.stream().filter(folder -> !folder.equals(dataDir) && hasData(DataDir.at(folder)));
    }

    /** Whether it is certain that no client has written there, as to the member that a package has started. */
    public static boolean isUnused(Path folder, Path scratchParent) {
        try (ScratchFolder scratch = new ScratchFolder(scratchParent)) {
            StoppedFiles files = StoppedFiles.at(folder, null).orElseThrow();
            try (Stream<Path> parts = Files.walk(files.database())) {
                return parts.mapToLong(part -> part.toFile().length()).sum() <= UNUSED_BYTES_MAX
                        && StoppedMember.read(
                                files.config(),
                                scratch.path(),
                                member -> member.view().revision() <= 1
                                        && member.view().authState().users().isEmpty());
            }
        } catch (IOException | StartException | RuntimeException unknown) {
            return false;
        }
    }

    private static boolean isSearched(Path entry) {
        return Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                && !SKIPPED.matcher(String.valueOf(entry.getFileName())).matches();
    }

    /** A member that has only waited leaves a folder without a log and a database. */
    private static boolean hasData(DataDir dataDir) {
        return Stream.of(dataDir.wal(), dataDir.database(), dataDir.etcdSnap())
                .flatMap(folder -> list(folder).stream())
                .anyMatch(entry -> !MemberPaths.isLockOrLabel(entry));
    }

    private static List<Path> list(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.limit(ENTRY_COUNT_MAX).sorted().toList();
        } catch (IOException | UncheckedIOException absentOrUnreadable) {
            return List.of();
        }
    }

    private static Set<String> mountPoints() {
        try {
            return new String(Files.readAllBytes(Path.of("/proc/self/mounts")), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", -1)[1].replace("\\040", " "))
                    .collect(Collectors.toSet());
        } catch (IOException notLinux) {
            return Set.of();
        }
    }
}
