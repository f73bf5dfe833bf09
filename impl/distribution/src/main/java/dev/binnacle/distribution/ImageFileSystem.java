package dev.binnacle.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file system of the container image. Besides the application it has only a shell, which starts the JVM, and the C
 * libraries that both need; all are copied from the build machine.
 *
 * @param etcdctl a statically linked program to include, if any
 */
record ImageFileSystem(
        ApplicationFolder application, @Nullable Path etcdctl) {
    /** Of the user nonroot and its group. */
    static final int USER_ID = 65532;

    private static final Path SHELL = Path.of("/bin/sh");
    private static final Pattern LIBRARY = Pattern.compile("(/[^ ]+\\.so[^ ]*) \\(0x");
    /** Loaded by name at run time, by the resolver of host names and by native libraries in jars. */
    private static final Set<String> LIBRARIES_LOADED_BY_NAME = Set.of(
            "libnss_files.so.2",
            "libnss_dns.so.2",
            "libresolv.so.2",
            "libpthread.so.0",
            "libdl.so.2",
            "librt.so.1",
            "libm.so.6",
            "libgcc_s.so.1",
            "libstdc++.so.6");

    /** The programs that scripts call. */
    private static final List<Path> TOOLS = List.of(Path.of("/usr/bin/readlink"), Path.of("/bin/sed"));

    void addTo(TarWriter tar) throws IOException {
        for (String folder :
                List.of("proc", "sys", "dev", "var", "var/lib", "etc", "usr", "usr/local", "usr/local/bin", "bin")) {
            tar.addFolder(folder, TarWriter.EXECUTABLE);
        }
        tar.addFolder("tmp", 01777);
        tar.addFolderOf(USER_ID, "var/lib/etcd");
        tar.addText(
                "etc/passwd",
                TarWriter.READABLE,
                "root:x:0:0:root:/:/bin/sh\nnonroot:x:" + USER_ID + ":" + USER_ID + "::/var/lib/etcd:/bin/sh\n");
        tar.addText("etc/group", TarWriter.READABLE, "root:x:0:\nnonroot:x:" + USER_ID + ":\n");
        tar.addText("etc/nsswitch.conf", TarWriter.READABLE, "hosts: files dns\n");
        tar.addTree(application.root(), "usr/lib/binnacle");
        tar.addLink("usr/local/bin/binnacle", "../../lib/binnacle/bin/binnacle");
        Path scripts = application.packageFiles().resolve("image");
        tar.addFile("usr/local/bin/etcd", scripts.resolve("etcd"), TarWriter.EXECUTABLE);
        tar.addFile("usr/local/bin/binnacle-health", scripts.resolve("binnacle-health"), TarWriter.EXECUTABLE);
        if (etcdctl != null) {
            tar.addFile("usr/local/bin/etcdctl", etcdctl, TarWriter.EXECUTABLE);
        }
        tar.addFile("bin/sh", SHELL.toRealPath(), TarWriter.EXECUTABLE);
        for (Path tool : TOOLS) {
            tar.addFile("bin/" + tool.getFileName(), tool.toRealPath(), TarWriter.EXECUTABLE);
        }
        for (Path library : libraries()) {
            tar.addFile(library.toString().substring(1), library.toRealPath(), TarWriter.EXECUTABLE);
        }
    }

    private Set<Path> libraries() throws IOException {
        Set<Path> libraries = new TreeSet<>();
        addLinkedLibraries(SHELL, libraries);
        for (Path tool : TOOLS) {
            addLinkedLibraries(tool, libraries);
        }
        try (Stream<Path> files = Files.walk(application.root().resolve("runtime"))) {
            for (Path file : files.filter(ImageFileSystem::isNative).toList()) {
                addLinkedLibraries(file, libraries);
            }
        }
        libraries.removeIf(library -> library.startsWith(application.root()));
        Set<Path> folders = new TreeSet<>();
        libraries.forEach(library -> folders.add(library.getParent()));
        folders.stream()
                .sorted(Comparator.naturalOrder())
                .flatMap(folder -> LIBRARIES_LOADED_BY_NAME.stream().map(folder::resolve))
                .filter(Files::exists)
                .forEach(libraries::add);
        return libraries;
    }

    private static boolean isNative(Path file) {
        return Files.isRegularFile(file)
                && (file.toString().endsWith(".so")
                        || Objects.requireNonNull(file.getParent()).endsWith("bin"));
    }

    private static void addLinkedLibraries(Path program, Set<Path> libraries) throws IOException {
        Matcher matcher = LIBRARY.matcher(ProcessOutput.of(List.of("ldd", program.toString())));
        while (matcher.find()) {
            libraries.add(Path.of(matcher.group(1)));
        }
    }
}
