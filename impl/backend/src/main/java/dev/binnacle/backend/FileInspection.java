package dev.binnacle.backend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.binnacle.backend.file.NativePath;
import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/**
 * Looks for proof of damage in a directory of RocksDB. RocksDB's own errors are no proof: it reports a file that it may
 * not access as missing, and some failed calls as corruption.
 *
 * <p>Each look returns a description of the damage or nothing, and throws {@link IOException} if it cannot tell.
 */
final class FileInspection {
    private static final Pattern TABLE_NAME = Pattern.compile("[0-9]{6,}\\.sst");
    private static final Pattern CURRENT = Pattern.compile("MANIFEST-[0-9]+\n");

    /**
     * RocksDB calls the files of its later releases corrupt. The version of a table has no checksum, so only those
     * versions count that a flipped bit cannot produce. The checksums of a manifest are verified before this is asked.
     */
    private static final Pattern OF_LATER_RELEASE = Pattern.compile("format_version:? (8|9|1[0-3])\\b|unknown tag");

    // The format of the manifest, from RocksDB's db/log_format.h and util/crc32c.h.
    private static final int BLOCK_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 7; // checksum:4 | length:2 | type:1
    private static final int CHECKSUM_ROTATION = 15;
    private static final int CHECKSUM_DELTA = 0xa282ead8;

    /** Where the contents of a table file come from. */
    enum Source {
        CACHE,
        /** Past the page cache, on file systems that allow it. */
        DISK
    }

    @FunctionalInterface
    interface Look {
        Optional<String> at(FileInspection inspection) throws IOException;
    }

    private final Path directory;
    private final NativePath nativePath;

    FileInspection(Path directory, NativePath nativePath) {
        this.directory = directory;
        this.nativePath = nativePath;
    }

    /** Returns damage only if two looks find the same. */
    Optional<String> twice(Look look) throws IOException {
        Optional<String> first = look.at(this);
        return first.isPresent() && first.equals(look.at(this)) ? first : Optional.empty();
    }

    /** RocksDB's message without the directory, whose name could contain any words. */
    String reasonOf(RocksDBException failure) {
        String reason = String.valueOf(failure.getMessage())
                .replace(nativePath.name() + "/", "")
                .replace(nativePath.name(), ".");
        return OF_LATER_RELEASE.matcher(reason).find()
                ? reason + "; a later release has written it, so start that release or a newer one"
                : reason;
    }

    /** Whether RocksDB has read bytes and found them wrong. */
    private boolean isAboutContents(RocksDBException failure) {
        String reason = reasonOf(failure);
        boolean isWrong = codeOf(failure) == Status.Code.Corruption || reason.contains("Column family not found");
        return isWrong
                && !OF_LATER_RELEASE.matcher(reason).find()
                && !reason.contains("IO error")
                && !reason.contains("NotFound")
                && !reason.contains("Missing sst");
    }

    private static Status.Code codeOf(RocksDBException failure) {
        Status status = failure.getStatus();
        return status == null ? Status.Code.Undefined : status.getCode();
    }

    private List<String> tablesNamedBy(RocksDBException failure) {
        return TABLE_NAME
                .matcher(reasonOf(failure))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** Explains why RocksDB could not open the directory. */
    Optional<String> afterFailedOpening(RocksDBException failure) throws IOException {
        Optional<String> damage = ofManifest();
        if (damage.isPresent()) {
            return damage;
        }
        for (String table : tablesNamedBy(failure)) {
            if (!DurableFiles.exists(directory.resolve(table))) {
                return missing(table); // an opening writes no table, so the manifest lists this one
            }
        }
        return isAboutContents(failure) ? Optional.of(reasonOf(failure)) : Optional.empty();
    }

    /** Explains why a call of the open database has failed. */
    Optional<String> afterFailedCall(RocksDB db, RocksDBException failure) throws IOException {
        Optional<String> damage = ofManifest();
        List<String> named = tablesNamedBy(failure);
        for (LiveFileMetaData file : db.getLiveFilesMetaData()) {
            boolean isSuspect = named.isEmpty() ? isAboutContents(failure) : named.contains(nameOf(file));
            if (damage.isEmpty() && isSuspect) {
                damage = ofLiveTable(db, file, Source.CACHE);
            }
        }
        return damage;
    }

    /** Finds nothing if a merge has replaced the file in the meantime. */
    Optional<String> ofLiveTable(RocksDB db, LiveFileMetaData file, Source source) throws IOException {
        try {
            Optional<String> damage = ofTable(nameOf(file), source);
            return damage.isPresent() && isLive(db, file) ? damage : Optional.empty();
        } catch (IOException e) {
            if (isLive(db, file)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static boolean isLive(RocksDB db, LiveFileMetaData file) {
        return db.getLiveFilesMetaData().stream()
                .anyMatch(each -> each.fileName().equals(file.fileName()));
    }

    private static String nameOf(LiveFileMetaData file) {
        return file.fileName().substring(file.fileName().lastIndexOf('/') + 1);
    }

    private Optional<String> ofTable(String name, Source source) throws IOException {
        try (Options options = new Options().setUseDirectReads(source == Source.DISK);
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(nativePath.name() + "/" + name);
            reader.verifyChecksum();
            return Optional.empty();
        } catch (RocksDBException e) {
            if (!DurableFiles.exists(directory.resolve(name))) {
                return missing(name);
            }
            if (isAboutContents(e)) {
                return Optional.of(reasonOf(e));
            }
            if (source == Source.DISK && !reasonOf(e).contains("Input/output error")) {
                return ofTable(name, Source.CACHE); // the file system may have no direct reads
            }
            throw new IOException(reasonOf(e), e);
        }
    }

    /** Checks RocksDB's list of its files. RocksDB's own call for that drops its errors in the Java binding. */
    Optional<String> ofManifest() throws IOException {
        String name = "CURRENT";
        try {
            String current = Files.readString(directory.resolve(name), ISO_8859_1);
            if (!CURRENT.matcher(current).matches()) {
                return Optional.of("its file CURRENT names no manifest");
            }
            name = current.strip();
            return ofManifestRecords(name, Files.readAllBytes(directory.resolve(name)));
        } catch (NoSuchFileException e) {
            if (DurableFiles.exists(directory.resolve(name))) {
                throw e;
            }
            return missing(name);
        }
    }

    /** The last record may be incomplete, because RocksDB is writing it or a crash has interrupted that. */
    private static Optional<String> ofManifestRecords(String name, byte[] bytes) {
        ByteBuffer view = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        int recordCount = 0;
        int offset = 0;
        while (offset + HEADER_BYTES <= bytes.length) {
            int length = Short.toUnsignedInt(view.getShort(offset + Integer.BYTES));
            int end = offset + HEADER_BYTES + length;
            if (end > bytes.length || view.get(offset + HEADER_BYTES - 1) == 0) {
                break;
            }
            CRC32C checksum = new CRC32C();
            checksum.update(bytes, offset + HEADER_BYTES - 1, length + 1);
            if (Integer.rotateRight((int) checksum.getValue(), CHECKSUM_ROTATION) + CHECKSUM_DELTA
                    != view.getInt(offset)) {
                return Optional.of("the checksum at byte " + offset + " of its file " + name + " does not match");
            }
            recordCount++;
            int restOfBlock = BLOCK_BYTES - end % BLOCK_BYTES;
            offset = restOfBlock < HEADER_BYTES ? end + restOfBlock : end;
        }
        return recordCount == 0 ? Optional.of("its file " + name + " has no valid record") : Optional.empty();
    }

    private static Optional<String> missing(String name) {
        return Optional.of("its file " + name + " is missing");
    }
}
