package dev.binnacle.faults.nemesis;

import dev.binnacle.faults.injection.FaultParser;
import dev.binnacle.faults.workload.Workloads;
import dev.binnacle.harness.injection.TargetSelector;
import dev.binnacle.harness.nemesis.ScheduledFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Parses scenarios. Each line contains one definition; comments start with {@code #}:
 *
 * <pre>
 * seed 7141
 * nodes 3
 * run 60s
 * rate 200                          # steps per second of all clients together
 * workloads register watch
 * flags --snapshot-count=50         # for every member
 * await-recovery                    # after each fault, the schedule stands still until the members serve
 * at 5s partition bridge for 8s     # a fault at a fixed time
 * at 9s pause leader for 2s..6s     # a random duration
 * every 3s..8s one of kill minority for 0s..3s | partition block-inbound one for 4s | transfer
 * disks-go-back all                 # to copies of different ages, after the load
 * restore majority                  # from a snapshot, after all other checks
 * </pre>
 *
 * Random values are drawn from the seed while parsing. The parsed scenario is therefore fixed, except for the targets.
 */
public final class ScenarioParser {
    private static final int FAULT_COUNT_MAX = 1_000_000;

    private final List<ScheduledFault> faults = new ArrayList<>();
    private final List<List<String>> repeatedLines = new ArrayList<>();
    private final List<String> memberFlags = new ArrayList<>();
    private long seed;
    private int memberCount;
    private long durationNs;
    private int stepsPerSecond;
    private List<String> workloads;
    private String restored = "";
    private String goneBack = "";
    private boolean awaitsRecovery;
    private Random random;

    private ScenarioParser(CampaignScenario defaults) {
        this.seed = defaults.seed();
        this.memberCount = defaults.memberCount();
        this.durationNs = defaults.durationNs();
        this.stepsPerSecond = defaults.stepsPerSecond();
        this.workloads = defaults.workloads();
        this.random = new Random(seed);
    }

    /**
     * @param defaults for lines that the text does not contain; its faults are ignored
     * @throws IllegalArgumentException with the malformed line and the reason
     */
    public static CampaignScenario parse(String text, CampaignScenario defaults) {
        ScenarioParser parser = parseLines(text, defaults);
        parser.repeatedLines.forEach(parser::drawRepeatedFaults);
        return parser.scenario();
    }

    /** Returns those faults of {@link #parse} that have a line {@code at} of their own. */
    public static List<ScheduledFault> fixedFaults(String text, CampaignScenario defaults) {
        return List.copyOf(parseLines(text, defaults).faults);
    }

    private static ScenarioParser parseLines(String text, CampaignScenario defaults) {
        if (text.replaceAll("#.*", "").isBlank()) {
            throw new IllegalArgumentException(
                    "the scenario is empty; add a line such as 'workloads register' or 'at 5s kill one for 2s'");
        }
        ScenarioParser parser = new ScenarioParser(defaults);
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            try {
                parser.parseLine(
                        line.replaceAll("#.*", "").replaceAll("\\h", " ").strip());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + number + ", '" + line.strip() + "': " + e.getMessage(), e);
            }
        }
        return parser;
    }

    private void parseLine(String line) {
        if (line.isEmpty()) {
            return;
        }
        List<String> words = List.of(line.split("\\s+", -1));
        List<String> arguments = words.subList(1, words.size());
        switch (words.get(0)) {
            case "seed" -> {
                seed = number(arguments);
                random = new Random(seed);
            }
            case "nodes" -> memberCount = integer(arguments);
            case "run" -> durationNs = FaultParser.parseDurationNs(singleWord(arguments));
            case "rate" -> stepsPerSecond = integer(arguments);
            case "workloads" -> {
                requireWords(arguments, "the names of workloads");
                arguments.forEach(Workloads::of);
                workloads = arguments;
            }
            case "flags" -> arguments.forEach(this::addFlag);
            case "await-recovery" -> {
                if (!arguments.isEmpty()) {
                    throw new IllegalArgumentException("expected nothing after 'await-recovery'");
                }
                awaitsRecovery = true;
            }
            case "at" -> {
                requireWords(arguments, "a time and a fault");
                faults.add(scheduledFault(
                        FaultParser.parseDurationNs(arguments.get(0)), arguments.subList(1, arguments.size())));
                return; // the check below would sort all faults again
            }
            case "every" -> addRepeatedLine(arguments);
            case "disks-go-back" -> goneBack = new TargetSelector(singleWord(arguments)).expression();
            case "restore" -> restored = new TargetSelector(singleWord(arguments)).expression();
            default ->
                throw new IllegalArgumentException("unknown keyword '" + words.get(0)
                        + "'; expected seed, nodes, run, rate, workloads, flags, await-recovery, at, every,"
                        + " disks-go-back or restore");
        }
        scenario(); // reports values out of range with their line
    }

    private static void requireWords(List<String> words, String expected) {
        if (words.isEmpty()) {
            throw new IllegalArgumentException("expected " + expected);
        }
    }

    private void addFlag(String flag) {
        if (!flag.startsWith("--")) {
            throw new IllegalArgumentException("'" + flag + "' is not a flag; expected --NAME or --NAME=VALUE");
        }
        memberFlags.add(flag);
    }

    private void addRepeatedLine(List<String> arguments) {
        if (arguments.size() < 4
                || !arguments.get(1).equals("one")
                || !arguments.get(2).equals("of")) {
            throw new IllegalArgumentException("expected 'every 3s..8s one of FAULT | FAULT'");
        }
        alternatives(arguments).forEach(faultWords -> scheduledFault(0, faultWords)); // reports malformed faults now
        repeatedLines.add(arguments);
    }

    private CampaignScenario scenario() {
        return new CampaignScenario(
                seed,
                memberCount,
                durationNs,
                stepsPerSecond,
                workloads,
                faults,
                restored,
                goneBack,
                memberFlags,
                awaitsRecovery);
    }

    /** Draws faults until the end of the run. */
    private void drawRepeatedFaults(List<String> line) {
        List<List<String>> alternatives = alternatives(line);
        for (long atNs = duration(line.get(0)); atNs < durationNs; atNs += Math.max(1, duration(line.get(0)))) {
            if (faults.size() >= FAULT_COUNT_MAX) {
                throw new IllegalArgumentException("'every " + line.get(0) + "' exceeds the limit of " + FAULT_COUNT_MAX
                        + " faults; choose a longer interval or a shorter run");
            }
            faults.add(scheduledFault(atNs, alternatives.get(random.nextInt(alternatives.size()))));
        }
    }

    private static List<List<String>> alternatives(List<String> line) {
        List<List<String>> alternatives = new ArrayList<>();
        List<String> words = new ArrayList<>();
        for (String word : line.subList(3, line.size())) {
            if (word.equals("|")) {
                alternatives.add(words);
                words = new ArrayList<>();
            } else {
                words.add(word);
            }
        }
        alternatives.add(words);
        return alternatives;
    }

    private ScheduledFault scheduledFault(long atNs, List<String> words) {
        int forIndex = words.lastIndexOf("for");
        List<String> fault = forIndex < 0 ? words : words.subList(0, forIndex);
        if (forIndex >= 0 && forIndex != words.size() - 2) {
            throw new IllegalArgumentException("expected one duration after 'for', such as 5s or 2s..6s");
        }
        FaultParser.parse(fault);
        return new ScheduledFault(atNs, fault, forIndex < 0 ? 0 : duration(words.get(forIndex + 1)));
    }

    /** Parses a duration, or draws one from a range. */
    private long duration(String text) {
        int separatorIndex = text.indexOf("..");
        if (separatorIndex < 0) {
            return FaultParser.parseDurationNs(text);
        }
        long minimum = FaultParser.parseDurationNs(text.substring(0, separatorIndex));
        long maximum = FaultParser.parseDurationNs(text.substring(separatorIndex + 2));
        if (maximum < minimum) {
            throw new IllegalArgumentException("'" + text + "' has a minimum above its maximum");
        }
        long ms = (maximum - minimum) / 1_000_000;
        return minimum + 1_000_000 * (long) (random.nextDouble() * (ms + 1));
    }

    private static String singleWord(List<String> words) {
        if (words.size() != 1) {
            throw new IllegalArgumentException("expected one word");
        }
        return words.get(0);
    }

    private static int integer(List<String> words) {
        return (int) Math.max(0, Math.min(Integer.MAX_VALUE, number(words)));
    }

    private static long number(List<String> words) {
        try {
            return Long.parseLong(singleWord(words));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + singleWord(words) + "' is not a number", e);
        }
    }
}
