package dev.binnacle.datadir.disk;

import dev.binnacle.backend.file.FileOwner;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.replication.config.MemberPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;

/** Gives the files that root creates in a data dir to the owner of that data dir. */
public final class DataDirOwner {
    /** The directory of the log may also have files of other programs. */
    private static final Pattern BESIDE_LOG = Pattern.compile(
            "binnacle(\\.unfinished)?|set-aside|before-return-to-etcd|wal-for-etcd|[0-9a-f]{16}-[0-9a-f]{16}\\.wal");

    private final DataDir dataDir;
    private final FileOwner owner;
    private final boolean hadLogDirectory;

    /** Call it before creating files. */
    public DataDirOwner(DataDir dataDir) {
        FileOwner ofMember = FileOwner.of(dataDir.member());
        this.dataDir = dataDir;
        this.owner = ofMember.isOtherUser() ? ofMember : FileOwner.of(dataDir.root());
        this.hadLogDirectory = !Files.notExists(dataDir.wal());
    }

    /** Whether {@link #giveFiles} has any effect on an existing data dir. */
    public boolean isOtherUser() {
        return owner.isOtherUser() && Files.exists(dataDir.root());
    }

    public void giveFiles() {
        owner.give(dataDir.member());
        owner.give(dataDir.certificates("client").resolveSibling(""));
        if (!hadLogDirectory) {
            owner.give(dataDir.wal());
        }
        for (String name : Objects.requireNonNullElse(dataDir.wal().toFile().list(), new String[0])) {
            Path entry = dataDir.wal().resolve(name);
            if (MemberPaths.isOfLog(entry) || BESIDE_LOG.matcher(name).matches()) {
                owner.give(entry);
            }
        }
    }

    /** Also gives a file with the same data to the owner. */
    public void give(Path copy) {
        owner.give(copy);
    }
}
