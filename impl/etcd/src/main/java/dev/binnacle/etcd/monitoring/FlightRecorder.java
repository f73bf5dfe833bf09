package dev.binnacle.etcd.monitoring;

import dev.binnacle.etcd.monitoring.PprofWriter.Frame;
import dev.binnacle.etcd.monitoring.PprofWriter.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordingFile;

/** Records events of the Java process with its flight recorder. */
final class FlightRecorder {
    private static final Duration SAMPLE_PERIOD = Duration.ofMillis(10);

    /**
     * The beginnings of the names of events that describe only code and its costs. Other events have the environment,
     * system properties, command lines or the messages of exceptions, and a trace needs no login.
     */
    private static final Pattern TRACED_EVENTS =
            Pattern.compile("jdk\\.(ExecutionSample|NativeMethodSample|ObjectAllocation"
                    + "|Thread(Start|End|Sleep|Park|CPULoad|Allocation|ContextSwitch)|JavaMonitor|JavaThread|CPULoad|GC|G1|Metaspace"
                    + "|(Young|Old|ParallelOld)?GarbageCollection|Safepoint|ExecuteVMOperation|Compil|CodeCache|Deoptimization"
                    + "|File(Read|Write|Force))");

    private FlightRecorder() {}

    /**
     * Records one type of event.
     *
     * @param value of an event in the profile
     * @return one sample per event that has a stack, with the values 1 and {@code value}
     */
    static List<Sample> samples(String eventName, Duration duration, ToLongFunction<RecordedEvent> value)
            throws IOException, InterruptedException {
        try (Recording recording = new Recording()) {
            recording
                    .enable(eventName)
                    .withPeriod(SAMPLE_PERIOD)
                    .withThreshold(Duration.ofMillis(1))
                    .withStackTrace();
            List<Sample> samples = new ArrayList<>();
            Path file = run(recording, duration);
            try {
                for (RecordedEvent event : RecordingFile.readAllEvents(file)) {
                    RecordedStackTrace stack = event.getStackTrace();
                    if (stack != null) {
                        samples.add(new Sample(frames(stack), List.of(1L, value.applyAsLong(event))));
                    }
                }
            } finally {
                Files.delete(file);
            }
            return samples;
        }
    }

    /** Records threads, memory, collections and compilations, as a file of the flight recorder. */
    static byte[] trace(Duration duration) throws IOException, InterruptedException {
        try (Recording recording = new Recording(traceSettings())) {
            Path file = run(recording, duration);
            try {
                if (jdk.jfr.FlightRecorder.getFlightRecorder().getRecordings().size() > 1) {
                    // All recordings of a process write to the same files.
                    throw new IOException(
                            "another recording of the flight recorder exists, whose events may have secrets");
                }
                return Files.readAllBytes(file);
            } finally {
                Files.delete(file);
            }
        } catch (ParseException e) {
            throw new IOException("the configuration of the flight recorder is damaged", e);
        }
    }

    private static Map<String, String> traceSettings() throws IOException, ParseException {
        Map<String, String> settings =
                new HashMap<>(Configuration.getConfiguration("profile").getSettings());
        settings.keySet().removeIf(setting -> !TRACED_EVENTS.matcher(setting).lookingAt());
        return settings;
    }

    private static Path run(Recording recording, Duration duration) throws IOException, InterruptedException {
        recording.start();
        Thread.sleep(duration.toMillis());
        recording.stop();
        Path file = Files.createTempFile("profile", ".jfr");
        recording.dump(file);
        return file;
    }

    private static List<Frame> frames(RecordedStackTrace stack) {
        return stack.getFrames().stream().map(FlightRecorder::frame).toList();
    }

    private static Frame frame(RecordedFrame frame) {
        RecordedMethod method = frame.getMethod();
        String type = method.getType().getName();
        return new Frame(type + "." + method.getName(), type.replace('.', '/') + ".java", frame.getLineNumber());
    }
}
