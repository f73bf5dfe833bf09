package dev.binnacle.backend;

import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Copies a database directory around file operations. Each copy is the state that a crash at that moment leaves. */
final class CrashImages extends DurableFiles {
    private final Path source;
    private final Path target;
    private final List<Path> images = new ArrayList<>();

    CrashImages(Path source, Path target) {
        this.source = source;
        this.target = target;
    }

    List<Path> images() {
        return images;
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        super.rename(from, to);
        copy();
    }

    @Override
    public void forceDirectory(Path forced) throws IOException {
        super.forceDirectory(forced);
        copy();
    }

    private void copy() throws IOException {
        images.add(BackendFixtures.copyTree(source, target.resolve("image-" + images.size())));
    }
}
