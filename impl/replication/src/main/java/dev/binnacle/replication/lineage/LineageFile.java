package dev.binnacle.replication.lineage;

import dev.binnacle.replication.storage.ChecksummedText;
import dev.binnacle.replication.storage.SmallFile;
import dev.binnacle.wal.format.WalException;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the lineage of the entries that the log no longer has. It holds only committed entries, so it stays true while
 * an earlier release runs and ignores it. A member without it may have to heal.
 */
public final class LineageFile {
    private static final Logger LOG = LoggerFactory.getLogger(LineageFile.class);

    private final SmallFile storage;
    private final String heading;
    private volatile long savedTerm;

    /** @param dataDirId a healing or a restore changes it, and the file of the former data then counts as absent */
    public LineageFile(SmallFile storage, long dataDirId) {
        this.storage = storage;
        this.heading = "binnacle lineage, version 1\nid " + Long.toHexString(dataDirId) + "\n";
    }

    /** An error of the disk may pass, so it ends the attempt to start. */
    Lineage load() {
        Optional<String> text;
        try {
            text = storage.read().map(bytes -> ChecksummedText.decode(bytes).orElse(""));
        } catch (IOException e) {
            String problem = "cannot read the file member/lineage (" + e + "); correct that, or delete it";
            throw new WalException(WalException.Reason.DISK_FAILED, problem, e);
        }
        if (text.filter(String::isEmpty).isPresent()) {
            LOG.warn("the file member/lineage is damaged, so the marks of the compacted entries are lost");
        }
        Stream<String> lines = text.filter(all -> all.startsWith(heading)).stream()
                .flatMap(all -> all.substring(heading.length()).lines());
        return new Lineage(lines.map(LineageFile::parse).toList(), 0);
    }

    private static TermSpan parse(String line) {
        String[] words = line.split(" ", -1);
        return new TermSpan(
                Long.parseLong(words[1]),
                Long.parseUnsignedLong(words[3], 16),
                Long.parseLong(words[5]),
                Long.parseLong(words[7]));
    }

    /** Whether this run has saved the beginning of that term. */
    boolean has(long term) {
        return term <= savedTerm;
    }

    /** Returns false after a failure; the log must then keep its entries. One thread only. */
    boolean save(Lineage committed) {
        StringBuilder text = new StringBuilder(heading);
        for (TermSpan span : committed.spans()) {
            text.append("term " + span.term() + " mark " + Long.toHexString(span.mark()));
            text.append(" from " + span.firstIndex() + " to " + span.lastIndex() + "\n");
        }
        try {
            storage.write(ChecksummedText.encode(text.toString()));
            savedTerm = committed.newest().term();
            return true;
        } catch (IOException e) {
            LOG.warn(
                    "cannot write the file member/lineage; the log is not shortened until that works: {}",
                    e.toString());
            return false;
        }
    }
}
