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
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** Does at build time what the jars of libraries would do at each start. */
final class LibraryJars {
    static final String CIPHER_LIBRARY = "libamazonCorrettoCryptoProvider.so";

    private static final String CIPHER_ENTRY = "com/amazon/corretto/crypto/provider/" + CIPHER_LIBRARY;

    private LibraryJars() {}

    /**
     * The JVM would verify the signatures of the cryptography jars, parse the digest of each class, and create their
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
     * Copies the native libraries for one processor out of a jar. Otherwise each start writes them to the temporary
     * folder, which may be read-only or forbid programs, and a killed member leaves them there.
     */
    static void extractNativeLibraries(Path jar, Architecture architecture, Path folder) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            for (Path library : nativeLibraries(content)) {
                String name = library.getFileName().toString();
                if (architecture.nativeLibraries().contains(name)) {
                    ApplicationFolder.copy(library, folder.resolve(name), false);
                }
            }
        }
    }

    static void extractCipherLibrary(Path jar, Path folder) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            ApplicationFolder.copy(content.getPath(CIPHER_ENTRY), folder.resolve(CIPHER_LIBRARY), false);
        }
    }

    /** Removes a member's native libraries from a jar, except those for Linux on these processors. */
    static void keepNativeLibraries(Path jar, List<Architecture> architectures) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Files.deleteIfExists(content.getPath(CIPHER_ENTRY)); // all packages have it as a file
            for (Path library : nativeLibraries(content)) {
                String name = library.getFileName().toString();
                if (architectures.stream()
                        .noneMatch(kept -> kept.nativeLibraries().contains(name))) {
                    Files.delete(library);
                }
            }
        }
    }

    private static List<Path> nativeLibraries(FileSystem jar) throws IOException {
        try (Stream<Path> files = Files.walk(jar.getPath("/"), 3)) {
            return files.filter(file -> file.toString().matches("/(META-INF/native/libnetty_|librocksdbjni-).*"))
                    .toList();
        }
    }
}
