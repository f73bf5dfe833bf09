package dev.binnacle.checker.command;

import dev.binnacle.checker.model.Specification;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;

/** Creates specifications of the user by the name of their class. */
final class ModelClasses {
    private ModelClasses() {}

    /** Whether the name is that of a class. The checker's own models have no dot. */
    static boolean isClassName(String model) {
        return model.indexOf('.') > 0;
    }

    /**
     * Creates the model with its constructor without parameters.
     *
     * @param classPath directories and jars, separated as in the JVM's class path
     * @throws IllegalArgumentException with a message for the user if that is not possible
     */
    static Specification<?> create(String className, String classPath) {
        String[] entries = classPath.isEmpty() ? new String[0] : classPath.split(File.pathSeparator);
        URL[] urls = new URL[entries.length];
        for (int index = 0; index < entries.length; index++) {
            File entry = new File(entries[index]);
            if (!entry.exists()) {
                throw new IllegalArgumentException("--class-path: there is no " + entry);
            }
            urls[index] = url(entry);
        }
        // Stays open, because the model may load more classes during the check.
        ClassLoader loader = new URLClassLoader(urls, ModelClasses.class.getClassLoader());
        try {
            Object created = Class.forName(className, true, loader)
                    .getDeclaredConstructor()
                    .newInstance();
            if (created instanceof Specification<?> specification) {
                return specification;
            }
            throw new IllegalArgumentException(className + " does not implement " + Specification.class.getName());
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(
                    "there is no class " + className + "; name its directory or jar with --class-path", e);
        } catch (NoSuchMethodException | IllegalAccessException | InstantiationException e) {
            throw new IllegalArgumentException(className + " needs a public constructor without parameters", e);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalArgumentException(className + " cannot be created: " + e, e);
        }
    }

    private static URL url(File entry) {
        try {
            return entry.toURI().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException("--class-path: " + entry + " is not a path", e);
        }
    }
}
