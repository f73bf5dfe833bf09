package dev.binnacle.history.input;

import com.github.luben.zstd.ZstdInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.tukaani.xz.XZInputStream;

/**
 * Zip, bzip2, xz and Zstandard. A class of its own, because the JVM would load the libraries when it verifies a class
 * that names them.
 */
final class OtherCompressions {
    private static final int NAMES_MAX = 5;
    private static final List<String> HISTORY_NAMES =
            List.of("history.edn", "history.jsonl", "history.json", "history.txt", "test.jepsen");

    private OtherCompressions() {}

    /**
     * Returns the decompressed data, or {@code in} if it is not compressed.
     *
     * @param isFile whether {@code in} is the file itself and not the contents of another compression
     */
    static InputStream open(int[] magic, Path file, InputStream in, boolean isFile) throws IOException {
        if (startsWith(magic, 'P', 'K', 3, 4)) {
            return isFile && Files.isRegularFile(file) ? openZip(file, in) : firstEntry(in);
        }
        try {
            if (startsWith(magic, 'B', 'Z', 'h') && magic[4] == 0x31 && magic[5] == 0x41) {
                return new BZip2CompressorInputStream(in, true);
            }
            if (startsWith(magic, 0xfd, '7', 'z', 'X', 'Z', 0)) {
                return new XZInputStream(in);
            }
            if (startsWith(magic, 0x28, 0xb5, 0x2f, 0xfd)) {
                return new ZstdInputStream(in);
            }
        } catch (NoClassDefFoundError e) {
            throw new IOException(
                    "the library for this compression is not on the class path (" + e.getMessage()
                            + "); decompress the file first",
                    e);
        }
        return in;
    }

    private static boolean startsWith(int[] magic, int... expected) {
        for (int index = 0; index < expected.length; index++) {
            if (magic[index] != expected[index]) {
                return false;
            }
        }
        return true;
    }

    private static InputStream openZip(Path file, InputStream in) throws IOException {
        in.close();
        ZipFile zip = new ZipFile(file.toFile());
        try {
            return new FilterInputStream(zip.getInputStream(zip.getEntry(historyEntry(zip)))) {
                @Override
                public void close() throws IOException {
                    zip.close();
                }
            };
        } catch (IOException | RuntimeException e) {
            zip.close();
            throw e;
        }
    }

    private static String historyEntry(ZipFile zip) throws IOException {
        List<String> names = new ArrayList<>();
        zip.stream().filter(OtherCompressions::isFile).forEach(entry -> names.add(entry.getName()));
        if (names.size() == 1) {
            return names.get(0);
        }
        for (String wanted : HISTORY_NAMES) {
            List<String> found = names.stream()
                    .filter(name -> name.equals(wanted) || name.endsWith("/" + wanted))
                    .toList();
            if (found.size() == 1) {
                return found.get(0);
            }
        }
        String some = String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size())));
        throw new IOException("the archive has " + names.size() + " files (" + some
                + (names.size() > NAMES_MAX ? ", ..." : "") + "); unpack it and name the history");
    }

    private static InputStream firstEntry(InputStream in) throws IOException {
        ZipInputStream zip = new ZipInputStream(in);
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            if (isFile(entry)) {
                return zip;
            }
        }
        throw new IOException("the archive is empty");
    }

    /** Archives made on macOS have a second entry for each file, with its attributes. */
    private static boolean isFile(ZipEntry entry) {
        return !entry.isDirectory() && !entry.getName().startsWith("__MACOSX/");
    }
}
