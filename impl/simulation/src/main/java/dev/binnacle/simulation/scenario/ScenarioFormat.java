package dev.binnacle.simulation.scenario;

import dev.binnacle.raft.RaftConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The text format of scenarios. The first line names the format. Then come one line each for {@code run}, {@code
 * members}, {@code network} and {@code disk}, and one line for each action ({@link ScenarioAction}). A physical run has
 * the line {@code physical} in place of these three, and an aged cluster also has the line {@code age}. Empty lines and
 * lines that start with {@code #} are ignored.
 */
public final class ScenarioFormat {
    /** With this line, a run passes although it has left some actions out. It does not change the run. */
    public static final String MAY_SKIP = "may-skip";

    private static final String FIRST_LINE = "binnacle-scenario 1";

    private ScenarioFormat() {}

    public static String format(SimulationScenario scenario) {
        SimulationConfig config = scenario.config();
        StringBuilder text = new StringBuilder(FIRST_LINE).append('\n');
        text.append("run seed=").append(scenario.seed());
        text.append(" faults-ms=").append(scenario.faultsMs());
        text.append(" ending=").append(ScenarioFields.wordOf(scenario.ending()));
        text.append(" varied-flags=").append(yesOrNo(config.variesFlags()));
        text.append(config.hasTinySizes() ? " tiny-sizes=yes" : "");
        if (config.isPhysical()) {
            text.append("\nphysical voters=")
                    .append(config.members().voterCount())
                    .append('\n');
        } else {
            appendSettings(text, config);
        }
        if (!config.age().isNew()) {
            text.append("age index=").append(config.age().index());
            text.append(" term=").append(config.age().term());
            text.append(" revision=").append(config.age().revision()).append('\n');
        }
        scenario.actions().forEach(action -> text.append(action.line()).append('\n'));
        return text.toString();
    }

    private static void appendSettings(StringBuilder text, SimulationConfig config) {
        SimulationConfig.MemberSettings members = config.members();
        SimulationConfig.NetworkSettings network = config.network();
        SimulationConfig.DiskSettings disk = config.disk();
        text.append("\nmembers voters=").append(members.voterCount());
        text.append(" heartbeat-ticks=").append(members.timing().heartbeatTicks());
        text.append(" election-ticks=").append(members.timing().electionTicks());
        text.append(" spread-ticks=").append(members.timing().electionSpreadTicks());
        text.append(" append-bytes=").append(members.limits().appendSizeBytesMax());
        text.append(" inflight=").append(members.limits().inflightCountMax());
        text.append(" inflight-bytes=").append(members.limits().inflightSizeBytesMax());
        text.append(" chunk-bytes=").append(members.limits().snapshotChunkSizeBytesMax());
        text.append(" uncommitted-bytes=").append(members.limits().unappliedSizeBytesMax());
        text.append(" log-bytes=").append(members.limits().logSizeBytesMax());
        text.append(" pre-vote=").append(yesOrNo(members.usesPreVote()));
        text.append(" check-quorum=").append(yesOrNo(members.usesCheckQuorum()));
        text.append("\nnetwork loss=").append(network.loss());
        text.append(" doubling=").append(network.doubling());
        text.append(" slowness=").append(network.slowness());
        text.append(" delay-ms=").append(network.delayMsMax());
        text.append(" ordered=").append(yesOrNo(network.isOrdered()));
        text.append("\ndisk latency-ms=").append(disk.latencyMsMax());
        text.append(" stall=").append(disk.stall());
        text.append(" request-failure=").append(disk.requestFailure()).append('\n');
    }

    private static String yesOrNo(boolean flag) {
        return flag ? "yes" : "no";
    }

    /** @throws IllegalArgumentException if the text is not a valid scenario, with the line number and the reason */
    public static SimulationScenario parse(String text) {
        List<String> lines = text.lines().toList();
        if (lines.isEmpty() || !lines.get(0).trim().equals(FIRST_LINE)) {
            throw new IllegalArgumentException("a scenario must start with the line: " + FIRST_LINE);
        }
        Map<String, Map<String, String>> sections = new HashMap<>();
        List<ScenarioAction> actions = new ArrayList<>();
        for (int i = 1; i < lines.size(); i++) {
            String line = lines.get(i).trim();
            try {
                if (line.startsWith("at ")) {
                    actions.add(ScenarioAction.parse(line));
                } else if (!line.isEmpty() && !line.startsWith("#") && !line.equals(MAY_SKIP)) {
                    String[] words = line.split(" ", 2);
                    if (sections.put(words[0], ScenarioFields.parse(words.length == 2 ? words[1] : "")) != null) {
                        throw new IllegalArgumentException("this is the second line '" + words[0] + " ...'");
                    }
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        return scenario(sections, actions);
    }

    private static SimulationScenario scenario(
            Map<String, Map<String, String>> sections, List<ScenarioAction> actions) {
        Map<String, String> run = section(sections, "run");
        boolean variesFlags = run.containsKey("varied-flags") && ScenarioFields.yesOrNo(run, "varied-flags");
        SimulationConfig config = sections.containsKey("physical")
                ? physical(section(sections, "physical"), variesFlags)
                : new SimulationConfig(
                        members(section(sections, "members")),
                        network(section(sections, "network")),
                        disk(section(sections, "disk")),
                        variesFlags);
        config = sections.containsKey("age") ? config.with(age(section(sections, "age"))) : config;
        if (run.containsKey("tiny-sizes") && ScenarioFields.yesOrNo(run, "tiny-sizes")) {
            config = config.withTinySizes();
        }
        long seed = number(run, "seed");
        RunEnding ending = run.containsKey("ending")
                ? RunEnding.of(ScenarioFields.required(run, "ending"))
                : RunEnding.ofSeed(seed);
        SimulationScenario scenario =
                new SimulationScenario(seed, config, ScenarioFields.integer(run, "faults-ms"), actions, ending);
        ScenarioFields.requireEmpty(run);
        if (!sections.isEmpty()) {
            throw new IllegalArgumentException(
                    "unknown line " + sections.keySet().iterator().next());
        }
        return scenario;
    }

    private static Map<String, String> section(Map<String, Map<String, String>> sections, String name) {
        return Optional.ofNullable(sections.remove(name))
                .orElseThrow(() -> new IllegalArgumentException("the line '" + name + " ...' is missing"));
    }

    private static SimulationConfig physical(Map<String, String> fields, boolean variesFlags) {
        SimulationConfig config = SimulationConfig.physical(ScenarioFields.integer(fields, "voters"), variesFlags);
        ScenarioFields.requireEmpty(fields);
        return config;
    }

    private static ClusterAge age(Map<String, String> fields) {
        var age = new ClusterAge(number(fields, "index"), number(fields, "term"), number(fields, "revision"));
        ScenarioFields.requireEmpty(fields);
        return age;
    }

    private static long number(Map<String, String> fields, String name) {
        return ScenarioFields.number(name, ScenarioFields.required(fields, name));
    }

    private static SimulationConfig.MemberSettings members(Map<String, String> fields) {
        int voters = ScenarioFields.integer(fields, "voters");
        var timing = new RaftConfig.Timing(
                ScenarioFields.integer(fields, "heartbeat-ticks"),
                ScenarioFields.integer(fields, "election-ticks"),
                ScenarioFields.integer(fields, "spread-ticks"));
        var limits = new RaftConfig.Limits(
                ScenarioFields.integer(fields, "append-bytes"),
                ScenarioFields.integer(fields, "inflight"),
                bytesOrUnlimited(fields, "inflight-bytes"),
                ScenarioFields.integer(fields, "chunk-bytes"),
                ScenarioFields.integer(fields, "uncommitted-bytes"),
                bytesOrUnlimited(fields, "log-bytes"));
        var members = new SimulationConfig.MemberSettings(
                voters,
                timing,
                limits,
                ScenarioFields.yesOrNo(fields, "pre-vote"),
                ScenarioFields.yesOrNo(fields, "check-quorum"));
        ScenarioFields.requireEmpty(fields);
        return members;
    }

    /** For settings that scenarios may leave out. */
    private static long bytesOrUnlimited(Map<String, String> fields, String name) {
        return fields.containsKey(name) ? number(fields, name) : SwarmSampler.UNLIMITED_BYTES;
    }

    private static SimulationConfig.NetworkSettings network(Map<String, String> fields) {
        var network = new SimulationConfig.NetworkSettings(
                ScenarioFields.decimal(fields, "loss"),
                ScenarioFields.decimal(fields, "doubling"),
                ScenarioFields.decimal(fields, "slowness"),
                ScenarioFields.integer(fields, "delay-ms"),
                ScenarioFields.yesOrNo(fields, "ordered"));
        ScenarioFields.requireEmpty(fields);
        return network;
    }

    private static SimulationConfig.DiskSettings disk(Map<String, String> fields) {
        var disk = new SimulationConfig.DiskSettings(
                ScenarioFields.integer(fields, "latency-ms"),
                ScenarioFields.decimal(fields, "stall"),
                fields.containsKey("request-failure") ? ScenarioFields.decimal(fields, "request-failure") : 0);
        ScenarioFields.requireEmpty(fields);
        return disk;
    }
}
