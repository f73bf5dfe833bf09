package dev.binnacle.backend;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

/** Sees with the JDK's flight recorder what Java code syncs. Without a power loss, a missing sync has no other sign. */
public final class ForcedFiles {
    /** Code that writes files. */
    public interface Action {
        void run() throws Exception;
    }

    private ForcedFiles() {}

    /** The files and directories that were forced, by the names that they had at that time. */
    public static List<Path> during(Action action) throws Exception {
        Path events = Files.createTempFile("forced", ".jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
            recording.start();
            action.run();
            recording.stop();
            recording.dump(events);
            return RecordingFile.readAllEvents(events).stream()
                    .map(event -> Path.of(event.getString("path")))
                    .toList();
        } finally {
            Files.delete(events);
        }
    }
}
