package dev.binnacle.testing;

import dev.binnacle.testing.spi.ClusterControl;
import dev.binnacle.testing.spi.ClusterOptions;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the members and their libraries from the jars inside this library's jar. They share only the JDK and the
 * package {@code spi} with the application, which can thus have any version of gRPC, Netty, protobuf and SLF4J.
 * Relocating the packages instead would break the libraries that have native code.
 */
final class BundledLibraries extends URLClassLoader {
    static final String DIRECTORY = "META-INF/binnacle-testing/";
    static final String XZ_SUFFIX = ".xz";
    /** In a release, it has most of the jars. */
    static final String JARS = "binnacle-testing-jars.zip";

    private static final String IMPLEMENTATION = "dev.binnacle.testing.cluster.ProxiedCluster";
    private static final ClassLoader APPLICATION = BundledLibraries.class.getClassLoader();

    private static @Nullable ClassLoader loader; // guarded by the class

    static {
        registerAsParallelCapable();
    }

    /** @param directory receives the jars of the bundle, until the JVM ends */
    BundledLibraries(JarURLConnection bundle, Path directory) throws IOException {
        super("binnacle", new URL[] {bundle.getJarFileURL()}, getPlatformClassLoader());
        clearAssertionStatus();
        directory.toFile().deleteOnExit();
        bundle.setUseCaches(false);
        try (JarFile jar = bundle.getJarFile()) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (isLibrary(entry.getName())) {
                    add(entry, jar.getInputStream(entry), directory);
                }
            }
        }
        try (InputStream compressed = getResourceAsStream(JARS)) {
            if (compressed != null) {
                ZipInputStream jars = new ZipInputStream(new BufferedInputStream(compressed));
                for (ZipEntry entry = jars.getNextEntry(); entry != null; entry = jars.getNextEntry()) {
                    add(entry, jars, directory);
                }
            }
        }
    }

    static boolean isLibrary(String entryName) {
        return entryName.startsWith(DIRECTORY) && entryName.endsWith(".jar");
    }

    private void add(ZipEntry library, InputStream content, Path directory) throws IOException {
        Path file = directory.resolve(Path.of(library.getName()).getFileName());
        file.toFile().deleteOnExit();
        Files.copy(content, file);
        addURL(file.toUri().toURL());
    }

    /** The jar of XZ is not compressed, so this loader has it, and the application need not. */
    private InputStream unpack(InputStream compressed) throws IOException {
        try {
            return (InputStream) loadClass("org.tukaani.xz.XZInputStream")
                    .getConstructor(InputStream.class)
                    .newInstance(new BufferedInputStream(compressed));
        } catch (ReflectiveOperationException e) {
            throw new IOException("the jar of binnacle-testing is damaged", e);
        }
    }

    /** Also finds what a release has compressed. RocksDB reads its native library through this method. */
    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        InputStream compressed = super.getResourceAsStream(DIRECTORY + name + XZ_SUFFIX);
        try {
            return compressed == null ? super.getResourceAsStream(name) : unpack(compressed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        return name.startsWith(ClusterControl.class.getPackageName())
                ? APPLICATION.loadClass(name)
                : super.findClass(name);
    }

    /** In Binnacle's own build there is no jar yet, and the libraries are on the class path. */
    private static synchronized ClassLoader loader() throws IOException {
        if (loader == null) {
            URL bundle = APPLICATION.getResource(DIRECTORY);
            loader = bundle == null
                    ? APPLICATION
                    : new BundledLibraries(
                            (JarURLConnection) bundle.openConnection(),
                            Files.createTempDirectory("binnacle-libraries"));
        }
        return loader;
    }

    static ClusterControl start(ClusterOptions options) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try {
            Thread.currentThread().setContextClassLoader(loader()); // where libraries look for their services
            return (ClusterControl) loader().loadClass(IMPLEMENTATION)
                    .getMethod("open", ClusterOptions.class)
                    .invoke(null, options);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(
                    "the cluster cannot start: " + e.getTargetException().getMessage(), e.getCause());
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the libraries in the jar of binnacle-testing: " + e, e);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}
