package dev.binnacle.mutation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.mutation.worker.CheckOutcome;
import dev.binnacle.mutation.worker.MutantWorker;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/** A {@link MutantWorker}, which starts when it is first needed, and again after a mutant has made it useless. */
public final class WorkerProcess implements CheckExecutor, AutoCloseable {
    static final String ENDED = "ends the JVM";

    private final ProcessBuilder builder;
    private final Path log;
    private @Nullable Process process;
    private Map<String, byte[]> defined = Map.of();

    /**
     * @param folder for its log and temporary files
     * @param options of the JVM, with the class path
     * @param arguments of {@link MutantWorker#main}
     */
    public WorkerProcess(Path folder, Path workingDirectory, List<String> options, List<String> arguments)
            throws IOException {
        Path temporary = Files.createDirectories(folder.resolve("tmp"));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-javaagent:" + writeAgent(folder.resolve("agent.jar")),
                "-Djava.io.tmpdir=" + temporary,
                "-XX:+UseSerialGC",
                "-XX:MarkSweepDeadRatio=0", // some tests measure the heap after a collection
                "-XX:+ExitOnOutOfMemoryError"));
        command.addAll(options);
        command.add(MutantWorker.class.getName());
        command.addAll(arguments);
        this.log = folder.resolve("worker.log");
        this.builder =
                new ProcessBuilder(command).directory(workingDirectory.toFile()).redirectError(log.toFile());
    }

    /** The jar has only a manifest; the class is on the class path. */
    private static Path writeAgent(Path file) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", MutantWorker.class.getName());
        manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
        try (OutputStream out = Files.newOutputStream(file)) {
            new JarOutputStream(out, manifest).finish();
        }
        return file;
    }

    @Override
    public List<String> checkNames() throws IOException {
        return Arrays.stream(require("list").split("\t", -1))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    @Override
    public CheckOutcome run(String check, Map<String, byte[]> replaced, long cpuMsMax, long idleMsMax)
            throws IOException {
        try {
            define(replaced);
        } catch (IOException e) {
            reset(); // HotSpot can crash when it replaces a class with nested classes for the second time
            define(replaced);
        }
        Optional<String[]> answer =
                ask("run\t" + check + "\t" + cpuMsMax + "\t" + idleMsMax).map(line -> line.split("\t", 2));
        if (answer.isEmpty() || !Boolean.parseBoolean(answer.get()[0])) {
            reset();
        }
        return answer.map(fields -> CheckOutcome.parse(fields[1])).orElse(new CheckOutcome(ENDED, 0, 0, Map.of()));
    }

    private void define(Map<String, byte[]> replaced) throws IOException {
        for (String className : defined.keySet()) {
            if (!replaced.containsKey(className)) {
                define(className, new byte[0]);
            }
        }
        for (Map.Entry<String, byte[]> entry : replaced.entrySet()) {
            if (!Arrays.equals(entry.getValue(), defined.get(entry.getKey()))) {
                define(entry.getKey(), entry.getValue());
            }
        }
        defined = replaced;
    }

    private void define(String className, byte[] code) throws IOException {
        require("define\t" + className + "\t" + Base64.getEncoder().encodeToString(code));
    }

    private String require(String request) throws IOException {
        return ask(request).orElseThrow(() -> new IOException("the worker has ended; see " + log));
    }

    /** Empty if the worker ends without an answer. */
    private Optional<String> ask(String request) throws IOException {
        Process worker = process == null ? builder.start() : process;
        process = worker;
        worker.getOutputStream().write((request + "\n").getBytes(UTF_8));
        worker.getOutputStream().flush();
        String line;
        do {
            line = worker.inputReader(UTF_8).readLine();
        } while (line != null && !line.startsWith(MutantWorker.ANSWER));
        return Optional.ofNullable(line).map(answer -> answer.substring(MutantWorker.ANSWER.length()));
    }

    @Override
    public void reset() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
        process = null;
        defined = Map.of();
    }

    @Override
    public void close() {
        reset();
    }
}
