package dev.binnacle.backend.lmdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.DamagedFileException;
import dev.binnacle.backend.snapshot.TreeDecoder;
import dev.binnacle.backend.snapshot.Trees;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * A database of format 1: the file {@code data.mdb} with the {@link Trees} and a tree for the applied position. The
 * file is not changed. Damage causes a {@link DamagedFileException}.
 */
public final class LmdbFile implements Closeable {
    private static final String STATE = "state";
    private static final String FORMAT = "format";
    private static final String APPLIED = "applied";

    /** A new file got each of its trees in a transaction of its own, and then its format. */
    private static final int CREATING_TRANSACTION_COUNT = 12;

    private final LmdbPages pages;

    public LmdbFile(Path path) throws IOException {
        pages = new LmdbPages(path);
    }

    /** Whether {@code path} starts like such a file. */
    public static boolean accepts(Path path) throws IOException {
        return LmdbPages.isLmdbFile(path);
    }

    public AppliedPosition applied() throws IOException {
        Map<String, byte[]> state = new HashMap<>();
        forEach(STATE, (key, value) -> state.put(new String(key, UTF_8), value));
        if (!Set.of(FORMAT, APPLIED).containsAll(state.keySet())) {
            throw DamagedFileException.of("the tree " + STATE + " has an unknown key");
        }
        byte[] stored = state.get(APPLIED);
        AppliedPosition applied = stored == null ? AppliedPosition.NONE : AppliedPositionCodec.decode(stored);
        if (applied == null) {
            throw DamagedFileException.of("the checksum of the applied index does not match");
        }
        return applied;
    }

    public void readRecords(TreeDecoder.Target target) throws IOException {
        read(Trees.RECORDS, target);
    }

    public void readTable(Table table, TreeDecoder.Target target) throws IOException {
        read(Trees.nameOf(table), target);
    }

    private void read(String tree, TreeDecoder.Target target) throws IOException {
        TreeDecoder decoder = new TreeDecoder(target);
        decoder.startTree(tree);
        forEach(tree, decoder::accept);
        decoder.finish();
    }

    private void forEach(String tree, LmdbPages.Visitor visitor) throws IOException {
        if (!pages.forEach(tree, visitor) && pages.transaction() >= CREATING_TRANSACTION_COUNT) {
            throw DamagedFileException.of("the tree " + tree + " is missing");
        }
    }

    @Override
    public void close() throws IOException {
        pages.close();
    }
}
