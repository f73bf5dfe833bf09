package dev.binnacle.system.e2e;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import jdk.jfr.consumer.RecordedClass;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordingFile;

/** Finds in a flight recording where threads have waited for a monitor or a lock, however briefly. */
final class LockWaits {
    static final String MONITOR_EVENT = "jdk.JavaMonitorEnter";
    static final String PARK_EVENT = "jdk.ThreadPark";

    /** The JDK's containers and locks act for their caller. Its class loaders, files and TLS do not. */
    private static final Pattern ACTS_FOR_CALLER = Pattern.compile("java\\.util\\..*|jdk\\.internal\\.misc\\.Unsafe");

    /**
     * The JVM locks an {@code int[]} while it links or initializes a class. The top frame of a thread that waits for
     * that monitor is the method that uses the class.
     */
    private static final String MONITOR_OF_A_NEW_CLASS = int[].class.getName();

    private LockWaits() {}

    /** @param place the method that has asked for the lock */
    record LockWait(String thread, String place) {
        boolean isOurs() {
            return place.startsWith("dev.binnacle.");
        }
    }

    static List<LockWait> in(Path recording) throws IOException {
        return RecordingFile.readAllEvents(recording).stream()
                .filter(event -> isWaitForLock(event) && event.getThread() != null && event.getStackTrace() != null)
                .map(event -> new LockWait(event.getThread().getJavaName(), placeOf(event)))
                .toList();
    }

    /** A thread also parks when it has no work, but then not for a lock. */
    private static boolean isWaitForLock(RecordedEvent event) {
        String type = event.getEventType().getName();
        if (!type.equals(PARK_EVENT)) {
            return type.equals(MONITOR_EVENT);
        }
        RecordedClass blocker = event.getClass("parkedClass");
        return blocker != null && blocker.getName().startsWith("java.util.concurrent.");
    }

    private static String placeOf(RecordedEvent event) {
        RecordedClass monitor = event.hasField("monitorClass") ? event.getClass("monitorClass") : null;
        if (monitor != null && monitor.getName().equals(MONITOR_OF_A_NEW_CLASS)) {
            return "the JVM";
        }
        Optional<RecordedMethod> caller = event.getStackTrace().getFrames().stream()
                .map(RecordedFrame::getMethod)
                .filter(method ->
                        !ACTS_FOR_CALLER.matcher(method.getType().getName()).matches())
                .findFirst();
        return caller.map(method -> method.getType().getName() + "." + method.getName())
                .orElse("the JDK");
    }
}
