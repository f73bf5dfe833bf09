package dev.binnacle.datadir.restore;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.read.Replay;
import dev.binnacle.backup.read.ReplayException;
import dev.binnacle.backup.read.StateBuilder;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.store.storage.StorageBackend;
import java.io.IOException;
import java.util.function.Consumer;

/** One state of a continuous backup, as the contents of a restore. */
public final class BackupContents {
    private Replay replay;
    private Point reached;

    public BackupContents(Replay replay) {
        this.replay = replay;
        this.reached = replay.run().last();
    }

    /** A damaged base is replaced by the one before it, and the changes in between. */
    public SnapshotRestore.Copied writeTo(SnapshotRestore.Output output, Consumer<String> warnings)
            throws IOException, StartException {
        while (true) {
            try {
                return output.write(this::copyTo);
            } catch (ReplayException e) {
                replay = replay.fromEarlierBase()
                        .filter(earlier -> e.file().equals(replay.base()))
                        .orElseThrow(() -> e);
                warnings.accept(e.getMessage() + "; beginning with the base before it");
            }
        }
    }

    private SnapshotRestore.Copied copyTo(StorageBackend database) throws IOException {
        StateBuilder builder = new StateBuilder(database);
        reached = replay.passOn(builder);
        return new SnapshotRestore.Copied(builder.recordCount(), reached.revision(), reached.index(), 1);
    }

    /** The state that {@link #writeTo} has written. */
    public Point reached() {
        return reached;
    }
}
