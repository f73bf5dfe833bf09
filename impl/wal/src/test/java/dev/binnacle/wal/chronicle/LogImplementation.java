package dev.binnacle.wal.chronicle;

import dev.binnacle.wal.disk.FileSystemStorage;
import dev.binnacle.wal.format.WalStorage;
import dev.binnacle.wal.log.PlainFileLog;
import dev.binnacle.wal.log.PlainSegmentFiles;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.nio.file.Files;
import java.nio.file.Path;

/** Both implementations of the log, for tests that run with each of them. */
enum LogImplementation {
    CHRONICLE,
    PLAIN;

    WriteAheadLog open(WalConfig config, WalStorage storage) {
        return switch (this) {
            case CHRONICLE -> ChronicleLog.open(config, storage);
            case PLAIN -> PlainFileLog.open(config, storage);
        };
    }

    /** Opens the log without real forces, which are not needed to survive the end of a process. */
    WriteAheadLog open(WalConfig config) {
        return open(config, new FaultyStorage().skipForces());
    }

    /** Returns the file of a segment, whether written since the last start or before. */
    Path file(WalConfig config, long number) {
        Path directory = config.directory();
        return switch (this) {
            case CHRONICLE -> {
                Path sealed = directory.resolve(SegmentRollCycle.fileName(number) + ".sealed");
                yield Files.exists(sealed) ? sealed : directory.resolve(SegmentRollCycle.fileName(number));
            }
            case PLAIN -> new PlainSegmentFiles(config, new FileSystemStorage()).file(number);
        };
    }
}
