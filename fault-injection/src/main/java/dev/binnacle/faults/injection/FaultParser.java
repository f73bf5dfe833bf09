package dev.binnacle.faults.injection;

import dev.binnacle.cli.GoDuration;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.cluster.MemberBuilds;
import dev.binnacle.faults.injection.FileDamage.FileKind;
import dev.binnacle.faults.injection.FileDamage.Part;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.ClockFault;
import dev.binnacle.harness.injection.DiskFaults;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.LinkFault;
import dev.binnacle.harness.injection.ProcessFaults;
import dev.binnacle.harness.injection.TargetSelector;
import dev.binnacle.harness.network.Link;
import dev.binnacle.harness.network.LinkImpairment;
import dev.binnacle.harness.network.Partitions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the faults of a scenario. */
public final class FaultParser {
    /** The faults for the help text. */
    public static final String HELP_TEXT = """
            kill TARGET                      pause TARGET                   starve TARGET          (CPU)
            partition isolate TARGET         partition block-inbound TARGET
            partition block-outbound TARGET  partition halves               partition bridge
            partition ring                   reset TARGET                   loss 30% TARGET
            delay 80ms+-60ms TARGET          bandwidth 20KB TARGET          duplicate 10% TARGET
            corrupt 5% TARGET                reorder 20% TARGET             disconnect TARGET
            drop-large 1000B TARGET          hang-connections TARGET
            clock +60s|-1h|x2 TARGET         fill-disk TARGET               freeze-disk TARGET
            slow-disk TARGET                 fail-disk TARGET               power-cut TARGET
            flip-bit [FILES] TARGET          truncate FILES TARGET          wipe data-dir|log|database TARGET
            unreadable FILES TARGET          limit-files TARGET             unmount data-dir|log|database TARGET
            transfer [TARGET]                defragment TARGET
            compact                          grow                           learner
            replace TARGET                   shrink TARGET                  shrink concurrently TARGET
            rolling-restart                  small-disk TARGET              small-heap TARGET
            suspend-clients TARGET           other-flags TARGET             kill-during-grants TARGET
            fail-backup                      (with it, the members write a continuous backup, which is checked)
            upgrade TARGET                   roll-back TARGET               transfer-to-other-build   (with --previous)
            TARGET is leader, follower, one, minority, majority, all, a name such as n2, or a list: leader,n3.
            FILES is log, database or metadata. Without it, flip-bit changes one of the newest records of the log.
            """;

    /** The fault that leaves leases behind, which must expire. */
    public static final String KILL_DURING_GRANTS = "kill-during-grants";

    private static final Map<String, FileKind> FILE_KINDS =
            Map.of("log", FileKind.LOG, "database", FileKind.DATABASE, "metadata", FileKind.METADATA);

    private static final Pattern DELAY = Pattern.compile("(\\d+)ms(?:\\+-(\\d+)ms)?");
    private static final Pattern BANDWIDTH = Pattern.compile("(\\d+)KB");
    private static final Pattern PACKET_SIZE = Pattern.compile("(\\d{1,9})B");
    private static final Pattern PERCENTAGE = Pattern.compile("(\\d{1,2}|100)%");
    private static final Pattern CLOCK = Pattern.compile("[+-]\\d+(ms|s|m|h)|x\\d+(\\.\\d+)?");

    private FaultParser() {}

    /**
     * Parses a fault.
     *
     * @throws IllegalArgumentException if the fault is malformed
     */
    public static InjectableFault<CampaignCluster> parse(List<String> words) {
        Deque<String> remaining = new ArrayDeque<>(words);
        InjectableFault<CampaignCluster> fault = parseKind(nextWord(remaining, "a fault"), remaining);
        if (!remaining.isEmpty()) {
            throw new IllegalArgumentException(
                    "'" + String.join(" ", remaining) + "' is unexpected in '" + String.join(" ", words) + "'");
        }
        return fault;
    }

    /**
     * Parses a duration of a scenario or an option.
     *
     * @throws IllegalArgumentException if it is malformed or negative
     */
    public static long parseDurationNs(String text) {
        return GoDuration.parseNs(text)
                .filter(ns -> ns >= 0)
                .orElseThrow(() ->
                        new IllegalArgumentException("'" + text + "' is not a duration such as 80ms, 5s, 2m or 1h"));
    }

    private static InjectableFault<CampaignCluster> parseKind(String kind, Deque<String> remaining) {
        return switch (kind) {
            case "kill" -> ProcessFaults.kill(parseTarget(remaining));
            case "pause" -> ProcessFaults.pause(parseTarget(remaining));
            case "starve" -> ProcessFaults.starve(parseTarget(remaining));
            case "partition" -> parsePartition(nextWord(remaining, "the kind of partition"), remaining);
            case "reset", "loss", "delay", "bandwidth", "duplicate", "corrupt", "reorder", "drop-large" ->
                parseLinkFault(kind, remaining);
            case "hang-connections" ->
                new LinkFault<>(
                        kind,
                        new LinkImpairment.HangConnections(),
                        linksAround(parseTarget(remaining), Partitions::outboundLinksOf));
            case "disconnect" -> NetworkDisconnectFault.of(parseTarget(remaining));
            case "clock" -> parseClock(remaining);
            case "fill-disk", "freeze-disk", "slow-disk", "fail-disk", "power-cut" ->
                diskFault(kind, parseTarget(remaining));
            case "flip-bit", "truncate" -> parseFileDamage(kind, remaining);
            case "wipe" -> {
                Part part = parsePart(kind, remaining);
                yield new DamageFault("wipe " + part, files -> files.wipe(part), parseTarget(remaining));
            }
            case "unmount" -> MishapFaults.unmount(parsePart(kind, remaining), parseTarget(remaining));
            case "unreadable" -> new UnreadableFileFault(parseFileKind(remaining), parseTarget(remaining));
            case "limit-files" -> MishapFaults.limitFiles(parseTarget(remaining));
            case "transfer" ->
                AdminOperations.transfer(remaining.isEmpty() ? new TargetSelector("follower") : parseTarget(remaining));
            case "defragment" -> AdminOperations.defragment(parseTarget(remaining));
            case BackupTargetFault.NAME -> new BackupTargetFault();
            case "compact" -> AdminOperations.compact();
            case "rolling-restart" -> AdminOperations.rollingRestart();
            case BuildChanges.UPGRADE -> BuildChanges.change(MemberBuilds.BuildAge.NEW, parseTarget(remaining));
            case BuildChanges.ROLL_BACK -> BuildChanges.change(MemberBuilds.BuildAge.PREVIOUS, parseTarget(remaining));
            case BuildChanges.TRANSFER -> BuildChanges.transferToOtherBuild();
            case "small-disk" -> PressureFaults.smallDisk(parseTarget(remaining));
            case "small-heap" -> PressureFaults.smallHeap(parseTarget(remaining));
            case "suspend-clients" -> new SuspendedClientsFault(parseTarget(remaining));
            case "other-flags" -> PressureFaults.otherFlags(parseTarget(remaining));
            case KILL_DURING_GRANTS -> PressureFaults.killDuringGrants(parseTarget(remaining));
            case "grow" -> new MembershipFault(MembershipFault.Change.GROW, new TargetSelector("one"));
            case "learner" -> new MembershipFault(MembershipFault.Change.LEARNER, new TargetSelector("one"));
            case "shrink" -> parseShrink(remaining);
            case "replace" -> new MembershipFault(MembershipFault.Change.REPLACE, parseTarget(remaining));
            default -> throw new IllegalArgumentException("unknown fault '" + kind + "'; known faults:\n" + HELP_TEXT);
        };
    }

    private static InjectableFault<CampaignCluster> parseShrink(Deque<String> remaining) {
        if ("concurrently".equals(remaining.peek())) {
            remaining.remove();
            return new ConcurrentRemovalFault(parseTarget(remaining));
        }
        return new MembershipFault(MembershipFault.Change.SHRINK, parseTarget(remaining));
    }

    private static InjectableFault<CampaignCluster> parsePartition(String kind, Deque<String> remaining) {
        return switch (kind) {
            case "halves" -> partitionFault(kind, context -> Partitions.halves(shuffled(context)));
            case "bridge" -> partitionFault(kind, context -> Partitions.bridge(shuffled(context)));
            case "ring" -> partitionFault(kind, context -> Partitions.ring(shuffled(context)));
            case "isolate" -> partitionFault(kind, linksAround(parseTarget(remaining), Partitions::allLinksBetween));
            case "block-inbound" ->
                partitionFault(kind, linksAround(parseTarget(remaining), Partitions::inboundLinksOf));
            case "block-outbound" ->
                partitionFault(kind, linksAround(parseTarget(remaining), Partitions::outboundLinksOf));
            default ->
                throw new IllegalArgumentException("unknown partition '" + kind
                        + "'; expected isolate, block-inbound, block-outbound," + " halves, bridge or ring");
        };
    }

    private static InjectableFault<CampaignCluster> partitionFault(
            String kind, Function<FaultContext<CampaignCluster>, List<Link>> linkSelector) {
        return new LinkFault<>("partition " + kind, new LinkImpairment.Cut(), linkSelector);
    }

    private static Function<FaultContext<CampaignCluster>, List<Link>> linksAround(
            TargetSelector target, BiFunction<List<String>, Collection<String>, List<Link>> linkSelector) {
        return context -> linkSelector.apply(context.cluster().members(), target.select(context));
    }

    private static List<String> shuffled(FaultContext<CampaignCluster> context) {
        List<String> members = new ArrayList<>(context.cluster().members());
        Collections.shuffle(members, context.random());
        return members;
    }

    private static InjectableFault<CampaignCluster> parseLinkFault(String kind, Deque<String> remaining) {
        LinkImpairment impairment = switch (kind) {
            case "reset" -> new LinkImpairment.Reset();
            case "loss" -> new LinkImpairment.Loss(parsePercentage(remaining));
            case "drop-large" -> parseDropLarge(nextWord(remaining, "a size such as 1000B"));
            case "delay" -> parseDelay(nextWord(remaining, "a delay such as 80ms+-60ms"));
            case "bandwidth" ->
                new LinkImpairment.Bandwidth(1_000
                        * Integer.parseInt(match(BANDWIDTH, nextWord(remaining, "a rate such as 20KB"))
                                .group(1)));
            case "duplicate" -> new LinkImpairment.PacketErrors(parsePercentage(remaining), 0, 0);
            case "corrupt" -> new LinkImpairment.PacketErrors(0, parsePercentage(remaining), 0);
            default -> new LinkImpairment.PacketErrors(0, 0, parsePercentage(remaining));
        };
        return new LinkFault<>(kind, impairment, linksAround(parseTarget(remaining), Partitions::allLinksOf));
    }

    private static InjectableFault<CampaignCluster> diskFault(String kind, TargetSelector target) {
        return switch (kind) {
            case "fill-disk" -> DiskFaults.fill(target);
            case "freeze-disk" -> DiskFaults.freeze(target);
            case "slow-disk" -> DiskFaults.slow(target);
            case "fail-disk" -> DiskFaults.fail(target);
            default -> DiskFaults.powerCut(target);
        };
    }

    private static InjectableFault<CampaignCluster> parseFileDamage(String kind, Deque<String> remaining) {
        boolean isFlip = kind.equals("flip-bit");
        if (isFlip && remaining.size() <= 1 && !FILE_KINDS.containsKey(String.valueOf(remaining.peek()))) {
            return new DamageFault(kind, FileDamage::flipRecentBitOfLog, parseTarget(remaining));
        }
        FileKind files = parseFileKind(remaining);
        return new DamageFault(
                kind + " " + files,
                damage -> isFlip ? damage.flipBit(files) : damage.truncate(files),
                parseTarget(remaining));
    }

    private static FileKind parseFileKind(Deque<String> remaining) {
        String word = nextWord(remaining, "the kind of files: log, database or metadata");
        FileKind files = FILE_KINDS.get(word);
        if (files == null) {
            throw new IllegalArgumentException(
                    "unknown kind of files '" + word + "'; expected log, database or metadata");
        }
        return files;
    }

    private static Part parsePart(String kind, Deque<String> remaining) {
        String word = nextWord(remaining, "what to " + kind + ": data-dir, log or database");
        return Stream.of(Part.values())
                .filter(part -> part.toString().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "cannot " + kind + " '" + word + "'; expected data-dir, log or database"));
    }

    private static LinkImpairment parseDelay(String text) {
        Matcher matcher = match(DELAY, text);
        String jitter = matcher.group(2);
        return new LinkImpairment.Delay(
                Integer.parseInt(matcher.group(1)), jitter == null ? 0 : Integer.parseInt(jitter));
    }

    private static LinkImpairment parseDropLarge(String text) {
        int sizeBytes = Integer.parseInt(match(PACKET_SIZE, text).group(1));
        if (sizeBytes < 100 || sizeBytes > 1_400) {
            throw new IllegalArgumentException("drop-large takes a size of packets from 100B to 1400B, not " + text);
        }
        return new LinkImpairment.DropLarge(sizeBytes);
    }

    private static double parsePercentage(Deque<String> remaining) {
        return Integer.parseInt(match(PERCENTAGE, nextWord(remaining, "a percentage such as 30%"))
                        .group(1))
                / 100.0;
    }

    private static InjectableFault<CampaignCluster> parseClock(Deque<String> remaining) {
        String word = match(CLOCK, nextWord(remaining, "a change such as +60s, -1h or x2"))
                .group();
        ClockFault.Change change = word.startsWith("x")
                ? new ClockFault.Change(0, Double.parseDouble(word.substring(1)))
                : new ClockFault.Change((word.startsWith("-") ? -1 : 1) * parseDurationNs(word.substring(1)), 1);
        return ClockFault.of("clock " + word, change, parseTarget(remaining), CampaignCluster::directory);
    }

    private static Matcher match(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("'" + text + "' is malformed; see the examples of --help");
        }
        return matcher;
    }

    private static TargetSelector parseTarget(Deque<String> remaining) {
        return new TargetSelector(nextWord(
                remaining, "a target: " + String.join(", ", TargetSelector.KEYWORDS) + ", or a name such as n1"));
    }

    private static String nextWord(Deque<String> remaining, String expected) {
        String word = remaining.poll();
        if (word == null) {
            throw new IllegalArgumentException("expected " + expected);
        }
        return word;
    }

    /** The capabilities that a fault requires. */
    public static Set<Capability> requiredCapabilities(List<String> words) {
        return parse(words).requiredCapabilities();
    }
}
