package dev.binnacle.wal.chronicle;

import dev.binnacle.wal.disk.FileSystemStorage;
import dev.binnacle.wal.format.WalStorage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Passes operations that never fail in tests to the real file system. */
abstract class DelegatingStorage implements WalStorage {
    private final WalStorage delegate = new FileSystemStorage();

    @Override
    public void rename(Path from, Path to) throws IOException {
        delegate.rename(from, to);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return delegate.exists(path);
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        delegate.createDirectory(directory);
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return delegate.list(directory);
    }

    @Override
    public Closeable lock(Path directory) throws IOException {
        return delegate.lock(directory);
    }
}
