package dev.binnacle.testing;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.tukaani.xz.ARM64Options;
import org.tukaani.xz.FilterOptions;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.X86Options;
import org.tukaani.xz.XZOutputStream;

/**
 * Makes this library's jar small enough for Maven Central. It compresses the bundled jars together with XZ, and drops
 * RocksDB's native libraries for processors other than amd64 and arm64. The remaining ones become entries of their own,
 * so that {@link BundledLibraries} unpacks only the one that a machine needs. This takes minutes, so only the profile
 * {@code release} runs it. The class is no part of the jar.
 */
final class BundleCompressor {
    /** The first unpacks the others, and a release has the hash of the second in the result of its proof. */
    private static final Pattern UNCHANGED_JAR = Pattern.compile("(xz|binnacle-raft)-\\d.*");

    private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]*\\.(SF|RSA|DSA|EC)");
    private static final String NATIVE_PREFIX = "librocksdbjni-";
    private static final Pattern AMD64 = Pattern.compile(NATIVE_PREFIX + "(linux64|osx-x86_64|win64)\\b.*");
    private static final Pattern ARM64 = Pattern.compile(NATIVE_PREFIX + "(linux-aarch64|osx-arm64)\\b.*");
    /** Unpacking takes as much heap. */
    private static final int DICTIONARY_BYTES = 16 << 20;

    private static final LocalDateTime FILE_TIME = LocalDateTime.of(2026, 11, 24, 0, 0);

    private BundleCompressor() {}

    private static final class Entry {
        private final String name;
        private final byte[] content;

        Entry(String name, byte[] content) {
            this.name = name;
            this.content = content;
        }

        String fileName() {
            return name.substring(name.lastIndexOf('/') + 1);
        }
    }

    /** The argument is the jar, which is replaced. */
    public static void main(String[] arguments) throws IOException {
        compress(Path.of(arguments[0]));
    }

    static void compress(Path jar) throws IOException {
        List<Entry> entries = new ArrayList<>();
        List<Entry> libraries = new ArrayList<>();
        List<Entry> uncompressed = new ArrayList<>();
        for (Entry entry : read(Files.readAllBytes(jar))) {
            if (BundledLibraries.isLibrary(entry.name)
                    && !UNCHANGED_JAR.matcher(entry.fileName()).matches()) {
                List<Entry> files = read(entry.content);
                files.stream()
                        .filter(BundleCompressor::isSupportedNativeLibrary)
                        .forEach(file ->
                                uncompressed.add(new Entry(BundledLibraries.DIRECTORY + file.name, file.content)));
                libraries.add(new Entry(entry.name, repack(files)));
            } else {
                entries.add(entry);
            }
        }
        uncompressed.add(
                new Entry(BundledLibraries.DIRECTORY + BundledLibraries.JARS, zip(libraries, ZipEntry.STORED)));
        entries.addAll(uncompressed.parallelStream().map(BundleCompressor::xz).toList());
        Files.write(jar, zip(entries, ZipEntry.DEFLATED));
    }

    private static boolean isSupportedNativeLibrary(Entry file) {
        return AMD64.matcher(file.name).matches() || ARM64.matcher(file.name).matches();
    }

    /** XZ gains nothing on deflated entries, nor on the digests of a signature, which the packages lack as well. */
    private static byte[] repack(List<Entry> files) throws IOException {
        boolean isSigned =
                files.stream().anyMatch(file -> SIGNATURE.matcher(file.name).matches());
        List<Entry> kept = new ArrayList<>();
        for (Entry file : files) {
            if (isSigned && file.name.equals(JarFile.MANIFEST_NAME)) {
                Manifest manifest = new Manifest(new ByteArrayInputStream(file.content));
                manifest.getEntries().clear();
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                manifest.write(bytes);
                kept.add(new Entry(file.name, bytes.toByteArray()));
            } else if (!file.name.startsWith(NATIVE_PREFIX)
                    && !SIGNATURE.matcher(file.name).matches()) {
                kept.add(file);
            }
        }
        return zip(kept, ZipEntry.STORED);
    }

    private static Entry xz(Entry entry) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new XZOutputStream(bytes, filtersFor(entry.fileName()))) {
            out.write(entry.content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Entry(entry.name + BundledLibraries.XZ_SUFFIX, bytes.toByteArray());
    }

    private static FilterOptions[] filtersFor(String fileName) throws IOException {
        LZMA2Options compression = new LZMA2Options();
        compression.setDictSize(DICTIONARY_BYTES);
        if (AMD64.matcher(fileName).matches()) {
            return new FilterOptions[] {new X86Options(), compression};
        }
        if (ARM64.matcher(fileName).matches()) {
            compression.setLcLp(2, 2); // all instructions have four bytes
            return new FilterOptions[] {new ARM64Options(), compression};
        }
        compression.setPb(0); // class files are not aligned
        return new FilterOptions[] {compression};
    }

    private static List<Entry> read(byte[] zip) throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                entries.add(new Entry(entry.getName(), in.readAllBytes()));
            }
        }
        return entries;
    }

    private static byte[] zip(List<Entry> entries, int method) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (Entry entry : entries) {
                CRC32 checksum = new CRC32();
                checksum.update(entry.content);
                ZipEntry header = new ZipEntry(entry.name);
                header.setTimeLocal(FILE_TIME);
                header.setMethod(method);
                header.setSize(entry.content.length);
                header.setCrc(checksum.getValue());
                out.putNextEntry(header);
                out.write(entry.content);
            }
        }
        return bytes.toByteArray();
    }
}
