package dev.binnacle.wal.chronicle;

import dev.binnacle.raft.HardState;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.nio.file.Path;

/**
 * Appends and forces batches and prints each acknowledged index, until it is killed or its output is closed. Arguments:
 * a {@link LogImplementation} and a directory.
 */
final class WriterProcess {
    /** Prefix of the lines with an acknowledged index. */
    static final String ACKNOWLEDGED = "acknowledged ";

    private WriterProcess() {}

    public static void main(String[] arguments) {
        WalConfig config = ProcessKillSystemTest.config(Path.of(arguments[1]));
        WriteAheadLog log = LogImplementation.valueOf(arguments[0]).open(config);
        long index = log.recovered().lastIndex();
        for (long round = 1; ; round++) {
            long last = index + round % 7;
            log.append(round % 3 == 0 ? new HardState(3, 7, index) : null, LogFixture.entries(index + 1, last));
            log.force();
            index = last;
            System.out.println(ACKNOWLEDGED + index);
            if (System.out.checkError()) {
                return; // the parent process has ended
            }
        }
    }
}
