package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Deletes any number of files of a timeline, a page at a time. */
final class Deletion {
    private final TimelineFolder folder;
    private final List<String> page = new ArrayList<>();
    private long deletedCount;

    Deletion(TimelineFolder folder) {
        this.folder = folder;
    }

    void add(String name) throws IOException {
        page.add(name);
        if (page.size() == BackupTarget.PAGE_SIZE) {
            flush();
        }
    }

    /** When it returns, all files that were added are gone. */
    void flush() throws IOException {
        folder.delete(page);
        deletedCount += page.size();
        page.clear();
    }

    long deletedCount() {
        return deletedCount;
    }
}
