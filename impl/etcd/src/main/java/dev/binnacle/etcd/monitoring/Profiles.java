package dev.binnacle.etcd.monitoring;

import dev.binnacle.etcd.http.HttpRequest;
import dev.binnacle.etcd.http.HttpResponse;
import dev.binnacle.etcd.monitoring.PprofWriter.Frame;
import dev.binnacle.etcd.monitoring.PprofWriter.Sample;
import dev.binnacle.etcd.monitoring.PprofWriter.ValueType;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Profiles of the Java process below {@code /debug/pprof/}, in the format of {@code go tool pprof}, or as text with
 * {@code debug=1}.
 */
final class Profiles {
    private static final ValueType COUNT = new ValueType("samples", "count");
    private static final long SAMPLE_NS = 10_000_000;
    private static final int SECONDS_MAX = 300;
    private static final Pattern HISTOGRAM_LINE = Pattern.compile("\\s*\\d+:\\s+(\\d+)\\s+(\\d+)\\s+(\\S+).*");

    /** What there is, with a description for the index. */
    static final Map<String, String> NAMES = new TreeMap<>(Map.of(
            "allocs", "Allocations during a number of seconds (default 5).",
            "block", "Waits of threads during a number of seconds (default 5).",
            "cmdline", "The flags of this member, without secrets.",
            "goroutine", "The stacks of all threads.",
            "heap", "Objects and bytes in memory by class. With gc=1, garbage is removed first.",
            "mutex", "Waits for locks during a number of seconds (default 5).",
            "profile", "CPU profile of a number of seconds (default 30).",
            "trace", "Recording of the Java flight recorder of a number of seconds (default 1)."));

    private Profiles() {}

    /** Takes as long as the request wants to record. */
    static HttpResponse create(String name, HttpRequest request) throws IOException, InterruptedException {
        return switch (name) {
            case "profile" ->
                recorded("jdk.ExecutionSample", new ValueType("cpu", "nanoseconds"), seconds(request, 30));
            case "allocs" ->
                recorded("jdk.ObjectAllocationSample", new ValueType("alloc_space", "bytes"), seconds(request, 5));
            case "block" -> recorded("jdk.ThreadPark", new ValueType("delay", "nanoseconds"), seconds(request, 5));
            case "mutex" ->
                recorded("jdk.JavaMonitorEnter", new ValueType("delay", "nanoseconds"), seconds(request, 5));
            case "trace" -> binary(FlightRecorder.trace(seconds(request, 1)), "trace.jfr");
            case "goroutine" -> isText(request) ? HttpResponse.text(200, threadDump()) : threads();
            case "heap" -> heap(request);
            default -> HttpResponse.text(404, "Unknown profile\n");
        };
    }

    private static boolean isText(HttpRequest request) {
        return request.parameters("debug").stream().anyMatch(level -> !level.equals("0"));
    }

    private static Duration seconds(HttpRequest request, int initial) {
        return request.parameters("seconds").stream()
                .filter(text -> text.matches("[0-9]{1,9}"))
                .map(text -> Duration.ofSeconds(Math.min(SECONDS_MAX, Integer.parseInt(text))))
                .findFirst()
                .orElse(Duration.ofSeconds(initial));
    }

    private static HttpResponse binary(byte[] bytes, String fileName) {
        return HttpResponse.of(200, "application/octet-stream", bytes)
                .with("content-disposition", "attachment; filename=\"" + fileName + "\"");
    }

    private static HttpResponse recorded(String event, ValueType type, Duration duration)
            throws IOException, InterruptedException {
        List<Sample> samples = FlightRecorder.samples(event, duration, recorded -> switch (type.name()) {
            case "cpu" -> SAMPLE_NS;
            case "alloc_space" -> recorded.getLong("weight");
            default -> recorded.getDuration().toNanos();
        });
        return binary(PprofWriter.write(List.of(COUNT, type), samples, duration.toNanos()), "profile");
    }

    private static HttpResponse threads() {
        List<Sample> samples = new ArrayList<>();
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            List<Frame> frames = new ArrayList<>(Arrays.stream(stack)
                    .map(call -> new Frame(
                            call.getClassName() + "." + call.getMethodName(),
                            String.valueOf(call.getFileName()),
                            Math.max(0, call.getLineNumber())))
                    .toList());
            frames.add(new Frame("thread " + thread.getName(), "", 0));
            samples.add(new Sample(frames, List.of(1L)));
        });
        return binary(PprofWriter.write(List.of(new ValueType("goroutine", "count")), samples, 0), "goroutine");
    }

    private static String threadDump() {
        StringBuilder dump = new StringBuilder();
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            dump.append('"')
                    .append(thread.getName())
                    .append("\" ")
                    .append(thread.getState())
                    .append('\n');
            for (StackTraceElement call : stack) {
                dump.append("    at ").append(call).append('\n');
            }
            dump.append('\n');
        });
        return dump.toString();
    }

    private static HttpResponse heap(HttpRequest request) throws IOException {
        boolean collects = request.parameters("gc").stream().anyMatch(value -> !value.equals("0"));
        String histogram = classHistogram(collects);
        if (isText(request)) {
            return HttpResponse.text(200, histogram);
        }
        List<Sample> samples = new ArrayList<>();
        for (String line : histogram.split("\n", -1)) {
            Matcher cells = HISTOGRAM_LINE.matcher(line);
            if (cells.matches()) {
                samples.add(new Sample(
                        List.of(new Frame(cells.group(3), "", 0)),
                        List.of(Long.parseLong(cells.group(1)), Long.parseLong(cells.group(2)))));
            }
        }
        List<ValueType> types = List.of(new ValueType("inuse_objects", "count"), new ValueType("inuse_space", "bytes"));
        return binary(PprofWriter.write(types, samples, 0), "heap");
    }

    private static String classHistogram(boolean collectsGarbage) throws IOException {
        String[] options = collectsGarbage ? new String[0] : new String[] {"-all"};
        try {
            return String.valueOf(ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            new Object[] {options},
                            new String[] {String[].class.getName()}));
        } catch (JMException e) {
            throw new IOException("this Java has no class histogram: " + e.getMessage(), e);
        }
    }
}
