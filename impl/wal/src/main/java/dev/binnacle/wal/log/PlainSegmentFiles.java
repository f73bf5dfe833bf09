package dev.binnacle.wal.log;

import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.WalStorage;
import dev.binnacle.wal.log.SpareFiles.SpareFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Stores segments in plain files: the records from the first byte on, then unused space. */
public final class PlainSegmentFiles implements SegmentFiles {
    private static final Pattern NAME = Pattern.compile("([0-9]{10})\\.wal");

    private final WalConfig config;
    private final RecordBuffer records;

    public PlainSegmentFiles(WalConfig config, WalStorage storage) {
        this(config, new RecordBuffer(config, storage));
    }

    public PlainSegmentFiles(WalConfig config, RecordBuffer records) {
        this.config = config;
        this.records = records;
    }

    @Override
    public Path file(long number) {
        return config.directory().resolve(String.format(Locale.ROOT, "%010d.wal", number));
    }

    @Override
    public long numberOf(Path path) {
        return segmentNumberOf(path);
    }

    public static long segmentNumberOf(Path path) {
        Matcher matcher = NAME.matcher(String.valueOf(path.getFileName()));
        return matcher.matches() ? Long.parseLong(matcher.group(1)) : -1;
    }

    @Override
    public void sealExisting(List<Path> files) {
        // Nothing ever writes to older files.
    }

    @Override
    public boolean accepts(int payloadBytes) {
        return true;
    }

    @Override
    public void startSegment(long number, int payloadBytesMax, @Nullable SpareFile spare) throws IOException {
        records.open(file(number), spare);
    }

    @Override
    public void write(RecordHeader header, DirectBuffer payload) throws IOException {
        records.write(header, payload);
    }

    @Override
    public void flush() throws IOException {
        records.flush();
    }

    @Override
    public void force() throws IOException {
        flush();
        activeFile().force();
    }

    @Override
    public long writtenBytes() {
        return records.writtenBytes();
    }

    @Override
    public void onDeletedThrough(long number) {
        // This class keeps no state about older files.
    }

    @Override
    public void close() throws IOException {
        records.close();
    }

    @Override
    public PreallocatedFile activeFile() {
        return records.file();
    }
}
