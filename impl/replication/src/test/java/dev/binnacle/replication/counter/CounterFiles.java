package dev.binnacle.replication.counter;

import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.disk.DatabaseNames;
import dev.binnacle.replication.disk.DiskFiles;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A data dir whose database is the one file of a counter. */
final class CounterFiles extends DiskFiles<CounterDatabase> {
    private final Path directory;
    private final Path file;
    private final Path unfinished;

    CounterFiles(MemberPaths paths) {
        super(paths, new DatabaseNames(Pattern.compile("counter"), Pattern.compile("counter\\.new")));
        this.directory = paths.database();
        this.file = directory.resolve("counter");
        this.unfinished = directory.resolve("counter.new");
    }

    CounterState load() {
        try {
            return DurableFiles.exists(file) ? CounterState.decode(Files.readAllBytes(file)) : CounterState.EMPTY;
        } catch (IOException e) {
            throw new BackendException("cannot read " + file, e);
        }
    }

    void store(CounterState state) {
        try {
            DurableFiles.DISK.force(Files.write(unfinished, state.encode()));
            DurableFiles.DISK.rename(unfinished, file);
            DurableFiles.DISK.forceDirectory(directory);
        } catch (IOException e) {
            throw new BackendException("cannot write " + file, e);
        }
    }

    @Override
    public CounterDatabase openDatabase() {
        return new CounterDatabase(this);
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
