package dev.binnacle.checker.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.report.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * A correct collection has some elements at the end of a run, and loses some of them. The final read is written in each
 * way that tests have, in the notation of {@link JepsenRuns}.
 */
class LostElementsProperties {
    private static final List<String> QUEUES = List.of("queue", "unordered-queue", "total-queue", "broker-queue");

    private static final List<String> EMPTY_ANSWERS = List.of(
            "ok", "fail", "fail exhausted", "fail empty", "fail nil empty", "fail nil exhausted", "fail nil nothing");

    private static final List<String> FAILURES =
            List.of("info", "fail nil timeout", "fail nil [closed \"n1\"]", "fail");

    /** @param succeeds whether the run passes if nothing is lost */
    private record Ending(String calls, boolean succeeds) {}

    @Property(tries = 4)
    void no_run_passes_that_has_lost_confirmed_elements_and_has_tried_a_final_read(@ForAll Random random)
            throws IOException {
        for (String model : Stream.concat(QUEUES.stream(), Stream.of("stack", "set", "set-full", "counter"))
                .toList()) {
            List<Long> content = new ArrayList<>();
            String run = generate(model, random, content);
            List<Long> rest = new ArrayList<>(content);
            for (int lost = 1 + random.nextInt(content.size() - 1); lost > 0; lost--) {
                rest.remove(1 + random.nextInt(rest.size() - 1));
            }
            List<Ending> whole = endings(model, content);
            List<Ending> damaged = endings(model, rest);
            for (int index = 0; index < whole.size(); index++) {
                assertPasses(model, run + whole.get(index).calls, whole.get(index).succeeds, random);
                assertPasses(model, run + damaged.get(index).calls, false, random);
            }
        }
    }

    private static void assertPasses(String model, String run, boolean passes, Random random) throws IOException {
        List<FileFormat> formats =
                random.nextBoolean() || run.contains("final-") ? JepsenRuns.WITH_MARKS : JepsenRuns.WITHOUT_MARKS;
        FileFormat format = formats.get(random.nextInt(formats.size()));

        Report report = JepsenRuns.check(format, run, CheckOptions.defaults().withModel(model));

        assertThat(report.isValid())
                .as("%s: %s%n%s", format, run, report.text())
                .isEqualTo(passes);
    }

    /** Leaves at least three elements in the content that no read has shown. */
    private static String generate(String model, Random random, List<Long> content) {
        StringBuilder run = new StringBuilder();
        String insert = QUEUES.contains(model) ? "enqueue" : model.equals("stack") ? "push" : "add";
        int steps = 2 + random.nextInt(20);
        for (long step = 1; step <= steps + 3; step++) {
            if (step == 1 || step > steps || (step > 2 && (content.isEmpty() || random.nextBoolean()))) {
                run.append("[" + random.nextInt(3) + " " + insert + " " + step + " ok]");
                content.add(step);
            } else if (insert.equals("add")) {
                run.append("[0 read nil ok " + result(model, content) + "]");
            } else {
                long taken = model.equals("stack") ? content.removeLast() : content.removeFirst();
                run.append("[0 " + removal(model) + " nil ok " + taken + "]");
            }
            if (step <= steps && random.nextInt(8) == 0) {
                run.append("[" + (100 + step) + " " + insert + " " + (1_000 + step) + " info]");
            }
        }
        return run.toString();
    }

    private static String removal(String model) {
        return model.equals("stack") ? "pop" : "dequeue";
    }

    private static Object result(String model, List<Long> content) {
        return model.equals("counter")
                ? content.stream().mapToLong(Long::longValue).sum()
                : content;
    }

    private static List<Ending> endings(String model, List<Long> found) {
        List<Ending> endings = new ArrayList<>();
        if (!QUEUES.contains(model) && !model.equals("stack")) {
            for (String read : List.of("read", "final-read")) {
                endings.add(new Ending("[5 " + read + " nil ok " + result(model, found) + "]", true));
                FAILURES.forEach(failure -> endings.add(new Ending("[5 " + read + " nil " + failure + "]", false)));
            }
            return endings;
        }
        String remove = removal(model);
        String steps = each(model.equals("stack") ? found.reversed() : found, "[5 " + remove + " nil ok *]");
        EMPTY_ANSWERS.forEach(empty -> endings.add(new Ending(steps + "[5 " + remove + " nil " + empty + "]", true)));
        for (String failure : FAILURES) {
            String failures = each(List.of(6L, 7L, 8L), "[* " + remove + " nil " + failure + "]");
            endings.add(new Ending(failures, false));
            endings.add(new Ending(steps + failures, true));
            endings.add(new Ending(steps + "[6 final-" + remove + " nil " + failure + "]", true));
        }
        if (QUEUES.contains(model)) {
            addDrains(found, steps, endings);
        }
        return endings;
    }

    private static void addDrains(List<Long> found, String steps, List<Ending> endings) {
        String drain = "[5 drain nil ok " + found + "]";
        String exhausted = "[5 drain nil only-ok exhausted]";
        endings.add(new Ending(drain, true));
        endings.add(new Ending("[5 drain nil invoke]" + steps + "[5 dequeue nil fail]" + exhausted, true));
        endings.add(new Ending("[5 drain nil invoke]" + steps + "[5 drain nil only-info timeout]", true));
        endings.add(new Ending(each(found, "[5 drain nil invoke][5 dequeue nil only-ok *]") + exhausted, true));
        for (String failure : FAILURES) {
            endings.add(new Ending("[6 drain nil " + failure + "]", false));
            endings.add(new Ending("[6 drain nil " + failure + "]" + drain, true));
        }
    }

    private static String each(List<Long> values, String call) {
        return values.stream().map(value -> call.replace("*", value.toString())).collect(Collectors.joining());
    }
}
