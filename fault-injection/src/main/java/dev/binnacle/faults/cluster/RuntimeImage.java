package dev.binnacle.faults.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.BuildImageResultCallback;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Image;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The container image for members: a Java runtime made by jlink and the C libraries of this machine, without a
 * registry. The system under test is mounted, so one image for each JDK is enough.
 */
final class RuntimeImage {
    /** The modules that a member uses; others would only enlarge the image. */
    private static final String MODULES = "java.base,java.logging,java.management,java.naming,java.xml,java.sql,"
            + "java.compiler,java.security.jgss,jdk.unsupported,jdk.management,jdk.jfr,jdk.zipfs,jdk.net,"
            + "jdk.compiler,jdk.xml.dom,java.desktop,java.instrument,jdk.attach,jdk.jcmd";

    private static final Pattern LIBRARY = Pattern.compile("(/[^ ]+\\.so[^ ]*) \\(0x");
    /** Libraries that are loaded by name at run time and therefore missing in the output of ldd. */
    private static final List<String> LIBRARIES_LOADED_BY_NAME = List.of(
            "libnss_files.so.2",
            "libresolv.so.2",
            "libpthread.so.0",
            "libdl.so.2",
            "librt.so.1",
            "libm.so.6",
            "libgcc_s.so.1",
            "libstdc++.so.6");

    private static final String REPOSITORY = "binnacle-campaign";

    private RuntimeImage() {}

    /** Returns the name of the image. Builds it if it does not exist, and then removes images with other contents. */
    static String ensureBuilt(DockerClient docker) throws IOException {
        String name = name();
        try {
            docker.inspectImageCmd(name).exec();
        } catch (NotFoundException e) {
            Path root = Files.createTempDirectory("binnacle-image");
            try {
                createRootFileSystem(root);
                buildImage(docker, root, name);
            } finally {
                Shell.run("rm", "-rf", root.toString());
            }
            removeOthers(docker, name);
        }
        return name;
    }

    /** The name contains the version of the JDK and a hash of the contents. */
    static String name() {
        String java = Runtime.version().toString().replaceAll("[^A-Za-z0-9_.-]", "-");
        return REPOSITORY + ":" + java + "-" + Integer.toHexString(Objects.hash(MODULES, LIBRARIES_LOADED_BY_NAME));
    }

    /** Images that are in use by another campaign are kept. */
    private static void removeOthers(DockerClient docker, String name) {
        for (Image image :
                docker.listImagesCmd().withReferenceFilter(REPOSITORY).exec()) {
            for (String tag : Objects.requireNonNullElse(image.getRepoTags(), new String[0])) {
                if (!tag.equals(name)) {
                    tryRemove(docker, tag);
                }
            }
        }
    }

    private static boolean tryRemove(DockerClient docker, String tag) {
        try {
            docker.removeImageCmd(tag).exec();
            return true;
        } catch (ConflictException e) {
            return false;
        }
    }

    private static void createRootFileSystem(Path root) throws IOException {
        Path java = Path.of(System.getProperty("java.home"));
        Path runtime = root.resolve(java.toString().substring(1));
        Files.createDirectories(runtime.getParent());
        Shell.runLong(
                java.resolve("bin/jlink").toString(),
                "--add-modules",
                MODULES,
                "--strip-java-debug-attributes",
                "--no-header-files",
                "--no-man-pages",
                "--output",
                runtime.toString());
        TreeSet<Path> libraries = new TreeSet<>();
        try (Stream<Path> files = Files.walk(runtime)) {
            for (Path file : files.filter(RuntimeImage::isNative).toList()) {
                Matcher libraryMatcher = LIBRARY.matcher(Shell.run("ldd", file.toString()));
                while (libraryMatcher.find()) {
                    libraries.add(Path.of(libraryMatcher.group(1)));
                }
            }
        }
        libraries.removeIf(library -> library.startsWith(root));
        libraries.addAll(librariesLoadedByName(libraries));
        for (Path library : libraries) {
            copy(library, root);
        }
        for (String directory : List.of("tmp", "proc", "sys", "dev", "etc")) {
            Files.createDirectories(root.resolve(directory));
        }
        Files.writeString(root.resolve("Dockerfile"), "FROM scratch\nCOPY . /\n");
        Files.writeString(root.resolve("etc/passwd"), "root:x:0:0:root:/:/none\n");
        Files.writeString(root.resolve("etc/nsswitch.conf"), "hosts: files dns\n");
    }

    /** Searches the directories of the linked libraries; recent C libraries contain some of these themselves. */
    private static List<Path> librariesLoadedByName(Set<Path> linkedLibraries) {
        TreeSet<Path> directories = new TreeSet<>();
        linkedLibraries.forEach(library -> directories.add(Objects.requireNonNull(library.getParent())));
        return directories.stream()
                .flatMap(directory -> LIBRARIES_LOADED_BY_NAME.stream().map(directory::resolve))
                .filter(Files::exists)
                .toList();
    }

    private static boolean isNative(Path file) {
        String path = file.toString();
        return Files.isRegularFile(file) && (path.endsWith(".so") || path.contains("/bin/"));
    }

    /** Copies a library to the same path below the root, under the name by which it is loaded. */
    private static void copy(Path library, Path root) throws IOException {
        Path target = root.resolve(library.toString().substring(1));
        Files.createDirectories(target.getParent());
        Files.copy(library.toRealPath(), target, StandardCopyOption.REPLACE_EXISTING);
    }

    private static void buildImage(DockerClient docker, Path root, String name) throws IOException {
        List<String> tar = new ArrayList<>(List.of("tar", "-C", root.toString(), "-c", "."));
        Process process = new ProcessBuilder(tar)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (InputStream image = process.getInputStream()) {
            docker.buildImageCmd(image)
                    .withTags(Set.of(name))
                    .exec(new BuildImageResultCallback())
                    .awaitImageId();
        }
    }
}
