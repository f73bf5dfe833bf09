package dev.binnacle.backup.location;

import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A target in memory, for simulation and tests. */
public final class MemoryTarget implements BackupTarget {
    private final NavigableMap<String, byte[]> files = new TreeMap<>();

    @Override
    public String url() {
        return "memory:backup";
    }

    @Override
    public synchronized void put(String name, byte[] bytes) {
        files.put(name, bytes);
    }

    @Override
    public synchronized byte[] get(String name) throws NoSuchFileException {
        byte[] bytes = files.get(name);
        if (bytes == null) {
            throw new NoSuchFileException(name);
        }
        return bytes;
    }

    @Override
    public synchronized List<String> list(String folder, String startAfter) {
        return files.tailMap(startAfter.compareTo(folder) > 0 ? startAfter : folder, false).keySet().stream()
                .takeWhile(name -> name.startsWith(folder))
                .toList();
    }

    @Override
    public synchronized void delete(List<String> names) {
        names.forEach(files::remove);
    }
}
