package dev.binnacle.distribution;

import dev.binnacle.local.Directories;
import dev.binnacle.notices.LibraryNotices;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The further jars of commands such as {@code campaign} and {@code simulate}, which only the archives contain. */
final class ToolsFolder {
    private ToolsFolder() {}

    /** Copies the jars of a class path that a member does not need, with their notices, and returns the folder. */
    static Path create(Path module, String classPath) throws IOException {
        Path folder = module.resolve("target/tools");
        Directories.delete(folder);
        List<Path> jars = Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(entry -> entry.endsWith(".jar"))
                .map(Path::of)
                .filter(ApplicationFolder::isForLinux)
                .filter(jar -> !jar.getFileName().toString().startsWith("binnacle-notices-"))
                .filter(jar -> !Files.exists(module.resolve("target/lib").resolve(jar.getFileName())))
                .toList();
        for (Path jar : jars) {
            ApplicationFolder.copy(jar, folder.resolve(jar.getFileName()), false);
            if (jar.getFileName().toString().startsWith("binnacle-spec-")) {
                removeCommand(folder.resolve(jar.getFileName()));
            }
        }
        List<String> names =
                jars.stream().map(jar -> jar.getFileName().toString()).toList();
        Files.writeString(folder.resolve(LibraryNotices.FILE_NAME), LibraryNotices.of(names, jars));
        return folder;
    }

    /** The simulation needs the model, but the command {@code spec} would also need Z3 and TLC. */
    private static void removeCommand(Path jar) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Files.delete(content.getPath("META-INF/services/dev.binnacle.cli.Subcommand"));
        }
    }
}
