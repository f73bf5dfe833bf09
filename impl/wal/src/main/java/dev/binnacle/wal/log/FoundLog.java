package dev.binnacle.wal.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * What a start has read in the directory of a log, before it changes a file.
 *
 * @param staleFiles the files of earlier copies of the log, which an operator has copied into the same directory
 */
public record FoundLog(RecoveredLog content, List<Path> staleFiles) {
    public FoundLog {
        staleFiles = List.copyOf(staleFiles);
    }

    /** The last step of the decision to open a log. If it throws, the files stay as they are. */
    public interface Check {
        Check NONE = found -> {};

        void accept(FoundLog found) throws IOException;
    }
}
