package dev.binnacle.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The file system of the container image. Besides the application it has a shell, a few commands for files, and the C
 * libraries that these need; all are copied from the target system.
 *
 * @param etcdTools programs of etcd to include, by name
 */
record ImageFileSystem(ApplicationFolder application, TargetSystem system, SortedMap<String, Path> etcdTools) {
    /** Of the user nonroot and its group. */
    static final int USER_ID = 65532;

    /** Loaded by name at run time by the resolver of host names, in older C libraries. */
    private static final List<String> RESOLVER_LIBRARIES =
            List.of("libnss_files.so.2", "libnss_dns.so.2", "libresolv.so.2");

    /** The launcher calls the first three. The others are for a backup and a restore inside the container. */
    private static final List<String> COMMANDS =
            List.of("sh", "readlink", "sed", "cat", "cp", "ls", "mkdir", "mv", "rm", "sleep");

    /** Without it, the JVM cannot read arguments and file names beyond ASCII. */
    private static final List<String> LOCALES = List.of("usr/lib/locale/C.utf8", "usr/lib/locale/C.UTF-8");

    void addTo(TarWriter tar) throws IOException {
        for (String folder :
                List.of("proc", "sys", "dev", "var", "var/lib", "etc", "usr", "usr/local", "usr/local/bin", "bin")) {
            tar.addFolder(folder, TarWriter.EXECUTABLE);
        }
        tar.addFolder("tmp", 01777);
        tar.addFolderOf(USER_ID, "var/lib/etcd");
        tar.addFolderOf(USER_ID, "var/etcd");
        tar.addText(
                "etc/passwd",
                TarWriter.READABLE,
                "root:x:0:0:root:/:/bin/sh\nnonroot:x:" + USER_ID + ":" + USER_ID + "::/var/lib/etcd:/bin/sh\n");
        tar.addText("etc/group", TarWriter.READABLE, "root:x:0:\nnonroot:x:" + USER_ID + ":\n");
        tar.addText("etc/nsswitch.conf", TarWriter.READABLE, "hosts: files dns\n");
        tar.addTree(application.root(), "usr/lib/binnacle");
        for (String launcher : ApplicationFolder.LAUNCHERS) {
            tar.addLink("usr/local/bin/" + launcher, "../../lib/binnacle/bin/" + launcher);
        }
        tar.addFile(
                "usr/lib/binnacle/lib/find-volume.sh",
                application.packageFiles().resolve("image/find-volume.sh"),
                TarWriter.READABLE);
        Path health = application.packageFiles().resolve("image/binnacle-health");
        tar.addFile("usr/local/bin/binnacle-health", health, TarWriter.EXECUTABLE);
        for (Map.Entry<String, Path> tool : etcdTools.entrySet()) {
            tar.addFile("usr/local/bin/" + tool.getKey(), tool.getValue(), TarWriter.EXECUTABLE);
        }
        for (String command : COMMANDS) {
            tar.addFile("bin/" + command, system.program(command), TarWriter.EXECUTABLE);
        }
        for (Path library : libraries()) {
            tar.addFile(system.root().relativize(library).toString(), library, TarWriter.EXECUTABLE);
        }
        ImageNotices.addTo(tar, system, etcdTools);
        for (String locale : LOCALES) {
            if (Files.isDirectory(system.root().resolve(locale))) {
                tar.addTree(system.root().resolve(locale), locale);
            }
        }
    }

    /** Returns the libraries of the system that any program or library of the image needs. */
    private Set<Path> libraries() throws IOException {
        List<Path> own;
        try (Stream<Path> files = Files.walk(application.root())) {
            own = files.filter(file -> file.toString().endsWith(".so") || file.endsWith("bin/java"))
                    .toList();
        }
        Set<Path> libraries = new TreeSet<>();
        RESOLVER_LIBRARIES.forEach(name -> system.library(name).ifPresent(libraries::add));
        Queue<Path> unread = new ArrayDeque<>(libraries);
        unread.addAll(own);
        unread.addAll(etcdTools.values());
        for (String command : COMMANDS) {
            unread.add(system.program(command));
        }
        while (!unread.isEmpty()) {
            ElfFile file = ElfFile.read(unread.remove());
            if (Architecture.of(file) != system.architecture()) {
                throw new IOException(file.path() + " is not for " + system.architecture());
            }
            for (String name : file.needed()) {
                if (own.stream().noneMatch(library -> library.endsWith(name))) {
                    Path library = system.library(name)
                            .orElseThrow(() -> new IOException(
                                    file.path() + " needs " + name + ": install it in " + system.root()));
                    if (libraries.add(library)) {
                        unread.add(library);
                    }
                }
            }
        }
        return libraries;
    }
}
