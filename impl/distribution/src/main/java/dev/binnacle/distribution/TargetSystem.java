package dev.binnacle.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The system whose JDK, C library and shell go into the packages: the build machine, or the unpacked files of a system
 * with another processor.
 */
record TargetSystem(Path root, Architecture architecture) {
    private static final List<String> PROGRAM_FOLDERS = List.of("bin", "usr/bin");

    static TargetSystem at(Path root) throws IOException {
        return new TargetSystem(root, Architecture.of(ElfFile.read(program(root, "sh"))));
    }

    boolean isBuildMachine() {
        return root.getParent() == null;
    }

    Path program(String name) throws IOException {
        return program(root, name);
    }

    private static Path program(Path root, String name) throws IOException {
        return PROGRAM_FOLDERS.stream()
                .map(folder -> root.resolve(folder).resolve(name))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new IOException(root + " has no program " + name + " in " + PROGRAM_FOLDERS));
    }

    /** @param name a file name, or an absolute path within this system */
    Optional<Path> library(String name) {
        List<String> places = name.startsWith("/")
                ? List.of(name.substring(1))
                : architecture.libraryFolders().stream()
                        .map(folder -> folder + "/" + name)
                        .toList();
        return places.stream().map(root::resolve).filter(Files::exists).findFirst();
    }
}
