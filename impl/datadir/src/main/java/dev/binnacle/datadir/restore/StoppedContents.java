package dev.binnacle.datadir.restore;

import dev.binnacle.datadir.disk.StoppedData;
import dev.binnacle.datadir.disk.StoppedFiles;
import dev.binnacle.store.storage.StorageBackend;
import java.io.IOException;
import java.nio.file.Path;

/** The data of a stopped member, as the contents of a restore; see {@link StoppedData#open}. */
public record StoppedContents(StoppedFiles files, Path scratchParent, boolean readsLog)
        implements SnapshotRestore.Contents {
    @Override
    public SnapshotRestore.Copied copyTo(StorageBackend database) throws IOException {
        return SnapshotFile.copy(
                readsLog ? StoppedData.open(files, scratchParent) : StoppedData.withoutLog(files), database);
    }
}
