package dev.binnacle.backup.location;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/** A target in memory, for simulation and tests. It stands for S3, so it counts as billed. */
public final class MemoryTarget implements BackupTarget {
    private final NavigableMap<String, byte[]> files = new ConcurrentSkipListMap<>();
    private final LongSupplier clockMs;

    /** @param clockMs the time of the target since 1970, or {@link #UNKNOWN_TIME} */
    public MemoryTarget(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    @Override
    public String url() {
        return "memory:backup";
    }

    @Override
    public boolean isBilled() {
        return true;
    }

    @Override
    public long put(String name, byte[] bytes) {
        files.put(name, bytes);
        return clockMs.getAsLong();
    }

    @Override
    public byte[] get(String name) throws NoSuchFileException {
        byte[] bytes = files.get(name);
        if (bytes == null) {
            throw new NoSuchFileException(name);
        }
        return bytes;
    }

    @Override
    public void list(String folder, String startAfter, NameVisitor visitor) throws IOException {
        String name = files.higherKey(startAfter.compareTo(folder) > 0 ? startAfter : folder);
        while (name != null && name.startsWith(folder) && visitor.visit(name)) {
            name = files.higherKey(name);
        }
    }

    @Override
    public List<String> topFolders(String start) {
        List<String> folders = new ArrayList<>();
        String name = files.ceilingKey(start);
        while (name != null && name.startsWith(start) && folders.size() < PAGE_SIZE) {
            int slash = name.indexOf('/');
            if (slash >= 0) {
                folders.add(name.substring(0, slash));
            }
            name = files.higherKey(slash < 0 ? name : name.substring(0, slash + 1) + Character.MAX_VALUE);
        }
        return folders;
    }

    @Override
    public void delete(List<String> names) {
        names.forEach(files::remove);
    }
}
