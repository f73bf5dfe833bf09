package dev.binnacle.wal.log;

import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.log.SpareFiles.SpareFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Stores records in numbered segment files. It writes only to the newest segment, and never to a file from before a
 * restart: such a file may be damaged so that records written after the damage could not be read.
 */
public interface SegmentFiles {
    /** Returns the path of the segment's file. Thread-safe. */
    Path file(long number);

    /** Returns the number of the segment that {@code file} holds, or -1 if it is not the file of a segment. */
    long numberOf(Path file);

    /** Called once after the recovery, with all files in the directory. May rename the files of segments. */
    void sealExisting(List<Path> files) throws IOException;

    /** Whether the newest segment takes a record with a payload of {@code payloadBytes}. */
    boolean accepts(int payloadBytes);

    /**
     * Starts a new, empty segment that accepts payloads of up to {@code payloadBytesMax}. Its first {@link #force()}
     * also makes the file's directory entry durable.
     *
     * @param spare the file to reuse, or null
     */
    void startSegment(long number, int payloadBytesMax, @Nullable SpareFile spare) throws IOException;

    /** Appends a record to the newest segment: the encoded header and the payload. It may stay in a buffer. */
    void write(RecordHeader header, DirectBuffer payload) throws IOException;

    /** Passes all written records to the operating system, so that they survive a crash of this process. */
    void flush() throws IOException;

    /** Makes all records written to the newest segment durable. */
    void force() throws IOException;

    /** Returns the file of the newest segment. */
    PreallocatedFile activeFile();

    /** Returns the number of bytes used in the newest segment. */
    long writtenBytes();

    /** Called after the segments up to {@code number} were deleted. */
    void onDeletedThrough(long number);

    /** Closes without forcing. */
    void close() throws IOException;
}
