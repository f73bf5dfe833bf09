package dev.binnacle.replication.onefile;

import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.disk.DatabaseNames;
import dev.binnacle.replication.disk.DiskFiles;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A data dir whose database is the one file of an image. */
public final class ImageFiles<D extends DurableState> extends DiskFiles<D> {
    private final Function<ImageFiles<D>, D> opener;
    private final Path directory;
    private final Path file;
    private final Path unfinished;

    public ImageFiles(MemberPaths paths, Function<ImageFiles<D>, D> opener) {
        super(paths, new DatabaseNames(Pattern.compile("image"), Pattern.compile("image\\.new")));
        this.opener = opener;
        this.directory = paths.database();
        this.file = directory.resolve("image");
        this.unfinished = directory.resolve("image.new");
    }

    public Image load() {
        try {
            return DurableFiles.exists(file) ? Image.decode(Files.readAllBytes(file), 0) : Image.EMPTY;
        } catch (IOException e) {
            throw new BackendException("cannot read " + file, e);
        }
    }

    public void store(Image state) {
        try {
            DurableFiles.DISK.force(Files.write(unfinished, state.encode()));
            DurableFiles.DISK.rename(unfinished, file);
            DurableFiles.DISK.forceDirectory(directory);
        } catch (IOException e) {
            throw new BackendException("cannot write " + file, e);
        }
    }

    @Override
    public D openDatabase() {
        return opener.apply(this);
    }

    @Override
    public List<ClusterMember> readMembers() {
        return load().applied().members();
    }

    @Override
    protected LogPosition checkDatabase() {
        return load().position();
    }

    @Override
    protected void deleteLeftovers(boolean isIntact) throws IOException {
        Files.deleteIfExists(unfinished);
    }
}
