package dev.binnacle.testing;

import dev.binnacle.testing.spi.ClusterControl;
import dev.binnacle.testing.spi.ClusterOptions;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * Loads the members and their libraries from the jars inside this library's jar. They share only the JDK and the
 * package {@code spi} with the application, which can thus have any version of gRPC, Netty, protobuf and SLF4J.
 * Relocating the packages instead would break the libraries that have native code.
 */
final class BundledLibraries extends URLClassLoader {
    private static final String DIRECTORY = "META-INF/binnacle-testing/";
    private static final String IMPLEMENTATION = "dev.binnacle.testing.cluster.ProxiedCluster";
    private static final ClassLoader APPLICATION = BundledLibraries.class.getClassLoader();

    private static @Nullable ClassLoader loader; // guarded by the class

    static {
        registerAsParallelCapable();
    }

    private BundledLibraries(JarURLConnection bundle) throws IOException {
        super("binnacle", new URL[] {bundle.getJarFileURL()}, getPlatformClassLoader());
        clearAssertionStatus();
        Path directory = Files.createTempDirectory("binnacle-libraries");
        directory.toFile().deleteOnExit();
        bundle.setUseCaches(false);
        try (JarFile jar = bundle.getJarFile()) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().startsWith(DIRECTORY) && !entry.isDirectory()) {
                    Path file = directory.resolve(Path.of(entry.getName()).getFileName());
                    file.toFile().deleteOnExit();
                    Files.copy(jar.getInputStream(entry), file);
                    addURL(file.toUri().toURL());
                }
            }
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
            loader = bundle == null ? APPLICATION : new BundledLibraries((JarURLConnection) bundle.openConnection());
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
