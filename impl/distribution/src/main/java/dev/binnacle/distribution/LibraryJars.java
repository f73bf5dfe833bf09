package dev.binnacle.distribution;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** Does at build time what the jars of libraries would do at each start. */
final class LibraryJars {
    private LibraryJars() {}

    /**
     * The JVM would verify the signature of Bouncy Castle's jars, parse the digest of each class, and create their
     * security providers while it searches for its own. That takes a third of a second.
     */
    static void removeSignatureAndProviders(Path jar) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.walk(content.getPath("/"), 2)) {
            List<Path> signature = files.filter(file -> file.toString().matches("/META-INF/.*\\.(SF|RSA|DSA|EC)"))
                    .toList();
            for (Path file : signature) {
                Files.delete(file);
            }
            if (!signature.isEmpty()) {
                removeDigests(content.getPath(JarFile.MANIFEST_NAME));
                Files.deleteIfExists(content.getPath("META-INF/services/java.security.Provider"));
            }
        }
    }

    private static void removeDigests(Path file) throws IOException {
        FileTime time = Files.getLastModifiedTime(file);
        Manifest manifest = new Manifest(new ByteArrayInputStream(Files.readAllBytes(file)));
        manifest.getEntries().clear();
        try (OutputStream target = Files.newOutputStream(file)) {
            manifest.write(target);
        }
        Files.setLastModifiedTime(file, time);
    }

    /**
     * Copies the native libraries for this machine out of a jar. Otherwise each start writes them to the temporary
     * folder, which may be read-only or forbid programs, and a killed member leaves them there.
     */
    static void extractNativeLibraries(Path jar, Path folder) throws IOException {
        boolean isArm = ApplicationFolder.architecture().equals("arm64");
        String machine = isArm ? "aarch64" : "x86_64";
        String epoll = "libnetty_transport_native_epoll_" + (isArm ? "aarch_64" : machine) + ".so";
        String tls = "libnetty_tcnative_linux_" + (isArm ? "aarch_64" : machine) + ".so";
        Map<String, String> namesByEntry = Map.of(
                "org/lmdbjava/native/" + machine + "-linux-gnu.so",
                "liblmdb.so",
                "jni/" + machine + "-Linux/libjffi-1.2.so",
                "libjffi-1.2.so",
                "META-INF/native/" + epoll,
                epoll,
                "META-INF/native/" + tls,
                tls);
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            for (Map.Entry<String, String> library : namesByEntry.entrySet()) {
                Path entry = content.getPath(library.getKey());
                if (Files.exists(entry)) {
                    ApplicationFolder.copy(entry, folder.resolve(library.getValue()), false);
                }
            }
        }
    }
}
