package dev.binnacle.distribution;

import dev.binnacle.local.Directories;
import dev.binnacle.notices.LibraryNotices;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The folder that users unpack: {@code bin}, {@code conf}, {@code lib}, and {@code runtime} if it has a Java runtime.
 *
 * @param packageFiles the sources of scripts and configuration files
 */
record ApplicationFolder(Path root, Path packageFiles, PackageInfo info) {
    static final List<String> LAUNCHERS = List.of("binnacle", "etcd");

    static final String ALERT_RULES = "conf/prometheus-alerts.yml";
    private static final String CLASS_PATH_JAR = "binnacle.jar";
    private static final Set<String> PLATFORMS_OF_OTHERS = Set.of("osx", "windows", "darwin");

    /** Copies the programs of the module and the jars that the build has collected. Replaces an existing folder. */
    static ApplicationFolder create(Path module, Path root, PackageInfo info) throws IOException {
        ApplicationFolder application = new ApplicationFolder(root, module.resolve("src/main/package"), info);
        Directories.delete(root);
        Path repository = module.resolve("../..").normalize();
        for (String launcher : LAUNCHERS) {
            copy(application.packageFiles.resolve("bin/" + launcher), root.resolve("bin/" + launcher), true);
        }
        copy(module.resolve("src/main/package/conf/binnacle.yml"), root.resolve("conf/binnacle.yml"), false);
        copy(application.packageFiles.resolve(ALERT_RULES), root.resolve(ALERT_RULES), false);
        application.writeService();
        copy(repository.resolve("LICENSE"), root.resolve("LICENSE"), false);
        for (String script : List.of("lib/jvm-options.sh", "lib/simulated-campaign.sh")) {
            copy(module.resolve("src/main/package").resolve(script), root.resolve(script), false);
        }
        copy(repository.resolve(".mvn/member.args"), root.resolve("lib/java.args"), false);
        try (Stream<Path> jars = Files.list(module.resolve("target/lib"))) {
            for (Path jar : jars.filter(ApplicationFolder::isForLinux).toList()) {
                Path packaged = root.resolve("lib").resolve(jar.getFileName());
                copy(jar, packaged, false);
                LibraryJars.removeSignatureAndProviders(packaged);
                LibraryJars.keepNativeLibraries(packaged, List.of(Architecture.values()));
            }
        }
        for (Architecture each : Architecture.values()) {
            LibraryJars.extractCipherLibrary(
                    module.resolve("target/ciphers/" + each + ".jar"), application.cipherFolder(each));
        }
        application.writeNotices();
        application.writeClassPathJar();
        application.setFileTimes();
        return application;
    }

    /** The unit of the Debian package, for an archive in /opt/binnacle. */
    private void writeService() throws IOException {
        Path unit = root.resolve("conf/binnacle.service");
        copy(packageFiles.resolve("systemd/binnacle.service"), unit, false);
        Files.writeString(
                unit,
                Files.readString(unit)
                        .replace("Documentation=man:binnacle(1)\n", "")
                        .replace("/usr/bin/binnacle", "/opt/binnacle/bin/binnacle"));
    }

    /** Only in the package without a runtime, which is for all processors. */
    private Path cipherFolder(Architecture architecture) {
        return root.resolve("lib/ciphers").resolve(architecture.gnuName());
    }

    static boolean isForLinux(Path jar) {
        String name = jar.getFileName().toString();
        return PLATFORMS_OF_OTHERS.stream().noneMatch(name::contains);
    }

    /** Maven starts this program with the libraries of the packages on its class path. */
    private void writeNotices() throws IOException {
        Path notices = LibraryNotices.write(root, jarNames());
        Files.setPosixFilePermissions(notices, PosixFilePermissions.fromString("rw-r--r--"));
    }

    private List<String> jarNames() throws IOException {
        try (Stream<Path> files = Files.list(root.resolve("lib"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    /** One jar that names the others: the class path is then the same in every folder, as the AOT cache requires. */
    private void writeClassPathJar() throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.IMPLEMENTATION_VERSION, info.version());
        attributes.put(Attributes.Name.CLASS_PATH, String.join(" ", jarNames()));
        try (OutputStream file = Files.newOutputStream(root.resolve("lib").resolve(CLASS_PATH_JAR));
                ZipOutputStream jar = new ZipOutputStream(file)) {
            ZipEntry entry = new ZipEntry(JarFile.MANIFEST_NAME);
            entry.setLastModifiedTime(FileTime.from(info.fileTime()));
            jar.putNextEntry(entry);
            manifest.write(jar);
            ZipEntry license = new ZipEntry("META-INF/LICENSE");
            license.setLastModifiedTime(FileTime.from(info.fileTime()));
            jar.putNextEntry(license);
            Files.copy(root.resolve("LICENSE"), jar);
            jar.closeEntry();
        }
    }

    /** The AOT cache is valid only for jars with the same modification time as in the packages. */
    private void setFileTimes() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(info.fileTime()));
            }
        }
    }

    /** Adds native libraries and a Java runtime, with AOT caches if this machine can run it. */
    void addRuntime(TargetSystem system) throws IOException, InterruptedException {
        JavaRuntime.of(system).link(root.resolve("runtime"));
        try (Stream<Path> files = Files.list(root.resolve("lib"))) {
            for (Path jar :
                    files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                LibraryJars.extractNativeLibraries(jar, info.architecture(), root.resolve("lib/native"));
                LibraryJars.keepNativeLibraries(jar, List.of());
            }
        }
        Files.move(
                cipherFolder(info.architecture()).resolve(LibraryJars.CIPHER_LIBRARY),
                root.resolve("lib/native").resolve(LibraryJars.CIPHER_LIBRARY));
        Directories.delete(root.resolve("lib/ciphers"));
        for (String library : info.architecture().nativeLibraries()) {
            if (!Files.exists(root.resolve("lib/native").resolve(library))) {
                throw new IOException("no jar has the native library " + library);
            }
        }
        if (system.isBuildMachine()) {
            setFileTimes();
            CheckerTraining.createCache(
                    this, packageFiles.resolve("../../../../..").normalize());
            TrainingRun.createCache(this);
        }
        setFileTimes();
    }

    Path launcher() {
        return root.resolve("bin/binnacle");
    }

    static void copy(Path from, Path to, boolean isExecutable) throws IOException {
        Files.createDirectories(to.getParent());
        Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
        Files.setPosixFilePermissions(to, PosixFilePermissions.fromString(isExecutable ? "rwxr-xr-x" : "rw-r--r--"));
    }
}
