package dev.binnacle.replication.system;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.core.RaftCore;
import dev.binnacle.raft.trace.TracedConsensus;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.consensus.agent.CoreFactory;
import dev.binnacle.wal.log.RecoveredLog;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The file that records the steps of the core, if the system property {@value #PROPERTY} names one.
 * {@code ./binnacle spec --trace} checks it against the specification. Without the property the core runs without a
 * wrapper.
 *
 * <p>A line is written to the operating system before the outputs of its step are executed. So the trace of a killed
 * member has every step that can have affected other members. A restarted member appends to its file.
 */
public final class TraceFile implements CoreFactory {
    static final String PROPERTY = "binnacle.trace";

    private final @Nullable OutputStream stream;

    private TraceFile(@Nullable OutputStream stream) {
        this.stream = stream;
    }

    public static TraceFile open() throws StartException {
        String file = System.getProperty(PROPERTY);
        try {
            return new TraceFile(file == null ? null : new FileOutputStream(file, true));
        } catch (IOException e) {
            throw StartException.of("-D" + PROPERTY + ": cannot write there: ", e);
        }
    }

    @Override
    public Consensus startCore(RaftConfig config, RecoveredLog recovered, long appliedIndex) {
        return stream == null
                ? RaftCore.start(config, recovered.hardState(), recovered.snapshot(), recovered.entries(), appliedIndex)
                : TracedConsensus.start(
                        config,
                        recovered.hardState(),
                        recovered.snapshot(),
                        recovered.entries(),
                        appliedIndex,
                        line -> appendLine(stream, line));
    }

    private static void appendLine(OutputStream stream, String line) {
        try {
            stream.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the trace", e);
        }
    }
}
