package dev.binnacle.testing;

import static dev.binnacle.testing.BundledLibraries.DIRECTORY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tukaani.xz.XZ;

class BundleCompressorTest {
    private static final List<String> SUPPORTED = List.of(
            "librocksdbjni-linux64.so",
            "librocksdbjni-linux64-musl.so",
            "librocksdbjni-linux-aarch64.so",
            "librocksdbjni-linux-aarch64-musl.so",
            "librocksdbjni-osx-x86_64.jnilib",
            "librocksdbjni-osx-arm64.jnilib",
            "librocksdbjni-win64.dll");
    private static final List<String> UNSUPPORTED =
            List.of("librocksdbjni-linux32.so", "librocksdbjni-linux-s390x-musl.so", "librocksdbjni-linux-riscv64.so");
    private static final String CORE = DIRECTORY + "binnacle-raft-1.2.0.jar";

    @TempDir
    private Path folder;

    private Path jar;
    private byte[] core;

    @BeforeEach
    void writeJar() throws Exception {
        Map<String, byte[]> rocksDb = new LinkedHashMap<>();
        for (List<String> names : List.of(SUPPORTED, UNSUPPORTED, List.of("org/rocksdb/text"))) {
            names.forEach(name -> rocksDb.put(name, name.getBytes(UTF_8)));
        }
        core = zip(Map.of("core", new byte[1000]));
        URI xz = XZ.class.getProtectionDomain().getCodeSource().getLocation().toURI();
        Map<String, byte[]> entries = new LinkedHashMap<>();
        entries.put(DIRECTORY, new byte[0]);
        entries.put(CORE, core);
        entries.put(DIRECTORY + "rocksdbjni-1.jar", zip(rocksDb));
        entries.put(DIRECTORY + "xz-1.jar", Files.readAllBytes(Path.of(xz)));
        jar = Files.write(folder.resolve("testing.jar"), zip(entries));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_libraries_and_the_native_code_of_each_supported_system_are_found(boolean isCompressed) throws IOException {
        if (isCompressed) {
            BundleCompressor.compress(jar);
        }

        try (BundledLibraries libraries = open()) {
            for (String name : SUPPORTED) {
                assertThat(libraries.getResourceAsStream(name)).as(name).hasContent(name);
            }
            assertThat(libraries.getResourceAsStream("org/rocksdb/text")).hasContent("org/rocksdb/text");
        }
    }

    @Test
    void the_native_code_for_other_processors_is_dropped() throws IOException {
        BundleCompressor.compress(jar);

        try (BundledLibraries libraries = open()) {
            assertThat(UNSUPPORTED).allMatch(name -> libraries.getResourceAsStream(name) == null);
        }
    }

    @Test
    void the_proved_core_keeps_its_bytes() throws IOException {
        BundleCompressor.compress(jar);

        try (ZipFile content = new ZipFile(jar.toFile());
                InputStream stored = content.getInputStream(content.getEntry(CORE))) {
            assertThat(stored).hasBinaryContent(core);
        }
    }

    private BundledLibraries open() throws IOException {
        URI bundle = URI.create("jar:" + jar.toUri() + "!/" + DIRECTORY);
        return new BundledLibraries(
                (JarURLConnection) bundle.toURL().openConnection(), Files.createDirectory(folder.resolve("unpacked")));
    }

    private static byte[] zip(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
