package dev.binnacle.replication.lineage;

import dev.binnacle.replication.storage.ChecksummedText;
import dev.binnacle.replication.storage.SmallFile;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the lineage of the entries that the log no longer has. It holds only committed entries, so it stays true while
 * an earlier release runs and ignores it. A member without this file runs, but can compare fewer entries.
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

    Lineage load() {
        try {
            Optional<byte[]> bytes = storage.read();
            String text = bytes.isEmpty()
                    ? ""
                    : ChecksummedText.decode(bytes.get()).orElseThrow(() -> new IOException("it is damaged"));
            if (text.startsWith(heading)) {
                return new Lineage(
                        text.substring(heading.length())
                                .lines()
                                .map(LineageFile::parse)
                                .toList(),
                        0);
            }
        } catch (IOException e) {
            LOG.warn("cannot read the file member/lineage, so compacted entries are not compared: {}", e.toString());
        }
        return Lineage.UNKNOWN;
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

    /** A failure must not hold up the compaction of the log, which is what frees a full disk. One thread only. */
    void save(Lineage committed) {
        StringBuilder text = new StringBuilder(heading);
        for (TermSpan span : committed.spans()) {
            text.append("term " + span.term() + " mark " + Long.toHexString(span.mark()));
            text.append(" from " + span.firstIndex() + " to " + span.lastIndex() + "\n");
        }
        try {
            storage.write(ChecksummedText.encode(text.toString()));
            savedTerm = committed.newest().term();
        } catch (IOException e) {
            LOG.warn("cannot write the file member/lineage; the next compaction tries again: {}", e.toString());
        }
    }
}
