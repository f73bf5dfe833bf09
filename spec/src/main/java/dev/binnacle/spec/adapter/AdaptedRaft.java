package dev.binnacle.spec.adapter;

import dev.binnacle.spec.observed.Deed;
import dev.binnacle.spec.page.RunRecorder;
import dev.binnacle.spec.script.AdapterException;
import dev.binnacle.spec.script.ClusterSettings;
import dev.binnacle.spec.script.DrivenCluster;
import dev.binnacle.spec.script.DrivenRaft;
import dev.binnacle.spec.script.Step.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A Raft behind an adapter. One process holds all members of one cluster at a time. */
public final class AdaptedRaft implements DrivenRaft, AutoCloseable {
    static final List<String> DECLARATIONS =
            List.of("read", "compact", "crash", "no-repeats", "ordered", "odd-voters", "no-disk");

    private static final Set<Verb> REQUIRED = EnumSet.of(
            Verb.TIMEOUT, Verb.DELIVER, Verb.DROP, Verb.SETTLE, Verb.CLEAR, Verb.PROPOSE, Verb.RECOVER, Verb.EXPECT);

    /** The command may have to compile the adapter first. */
    private static final Duration START_MAX = Duration.ofSeconds(60);

    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);
    private static final int LINE_COUNT_MAX = 10_000;
    private static final int QUOTE_LENGTH_MAX = 200;

    private final Supplier<AdapterLines> launcher;
    private final AcceptedRules accepted;
    private final Set<String> declared = new HashSet<>();
    private final List<String> requests = new ArrayList<>();
    private AdapterLines lines;
    private @Nullable AdapterException breakdown;
    private boolean hasDied;
    private boolean showsMachines;
    private boolean showsVotes;

    /** Starts the shell command. */
    public AdaptedRaft(String command) {
        this(() -> new AdapterProcess(command), AcceptedRules.NONE);
    }

    /** @param launcher is called again after a process has died */
    AdaptedRaft(Supplier<AdapterLines> launcher, AcceptedRules accepted) {
        this.launcher = launcher;
        this.accepted = accepted;
        this.lines = launcher.get();
    }

    @Override
    public DrivenCluster start(ClusterSettings settings, RunRecorder recorder) {
        requireWorking();
        try {
            return startCluster(settings, recorder);
        } catch (AdapterException e) {
            breakdown = e;
            throw e;
        }
    }

    /** @throws AdapterException if the adapter has failed earlier. It then gets no further request. */
    void requireWorking() {
        if (breakdown != null) {
            throw breakdown;
        }
    }

    private DrivenCluster startCluster(ClusterSettings settings, RunRecorder recorder) {
        Duration waitMax = requests.isEmpty() || hasDied ? START_MAX : ANSWER_MAX;
        if (hasDied) {
            lines.close();
            lines = launcher.get();
            hasDied = false;
        }
        requests.clear();
        ask(
                "cluster voters=" + settings.voterCount() + " pre-vote=" + (settings.usesPreVote() ? "yes" : "no")
                        + " batches=" + (settings.hasBatches() ? "yes" : "no"),
                waitMax,
                this::readReady);
        return new AdaptedCluster(this, settings, recorder);
    }

    private boolean readReady(List<String> words) {
        List<String> rest = words.subList(1, words.size());
        if (!words.get(0).equals("ready") || !DECLARATIONS.containsAll(rest)) {
            throw new IllegalArgumentException("The answer must be 'ready', followed by any of "
                    + String.join(", ", DECLARATIONS) + ". Logs belong on standard error");
        }
        if (rest.contains("no-disk") && rest.contains("crash")) {
            throw new IllegalArgumentException("No member crashes with 'no-disk', so leave out the word 'crash'");
        }
        declared.clear();
        declared.addAll(rest);
        return true;
    }

    @Override
    public boolean offers(Verb verb) {
        return switch (verb) {
            case READ -> declared.contains("read");
            case COMPACT -> declared.contains("compact");
            case CRASH -> !declared.contains("no-disk");
            case INTERRUPT -> declared.contains("crash");
            case REPEAT -> !declared.contains("no-repeats") && !needsOrder();
            default -> REQUIRED.contains(verb);
        };
    }

    @Override
    public boolean isDeterministic() {
        return false;
    }

    @Override
    public boolean needsOrder() {
        return declared.contains("ordered");
    }

    @Override
    public boolean allows(int voterCount) {
        return voterCount % 2 == 1 || !declared.contains("odd-voters");
    }

    /** What the adapter got for the newest cluster. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    void ask(String request, Answer answer) {
        try {
            ask(request, ANSWER_MAX, answer::read);
        } catch (AdapterException e) {
            // Its output may end within a line, so even an invalid one can be the sign of its death.
            Optional<String> death = lines.death();
            breakdown = death.isEmpty() ? e : null;
            answer.failure = death.orElseThrow(() -> e);
            hasDied = true;
        }
        showsMachines |= answer.deeds.stream().anyMatch(Deed.Hold.class::isInstance);
        showsVotes |= answer.hasVote();
    }

    @Override
    public boolean accepts(String rule) {
        return accepted.accepts(rule);
    }

    /** What the runs so far could not judge, because the adapter leaves out something that is optional. */
    List<String> blindSpots() {
        List<String> spots = new ArrayList<>();
        if (!showsMachines) {
            spots.add("what snapshots and restarts leave in a state machine (no line 'machine')");
        }
        if (!showsVotes) {
            spots.add("the stored vote (it is always 0)");
        }
        if (!offers(Verb.CRASH)) {
            spots.add("crashes and restarts, and so whether terms, votes and entries are stored (the word 'no-disk')");
        } else if (!offers(Verb.INTERRUPT)) {
            spots.add("crashes within a step (no word 'crash')");
        }
        if (!offers(Verb.COMPACT)) {
            spots.add("compactions on request (no word 'compact')");
        }
        if (!offers(Verb.READ)) {
            spots.add("reads (no word 'read')");
        }
        return spots;
    }

    /** @param reader gets the words of each line, and returns whether it was the last */
    private void ask(String request, Duration waitMax, Predicate<List<String>> reader) {
        requests.add(request);
        lines.write(request);
        String line = "";
        try {
            for (int count = 0; count < LINE_COUNT_MAX; count++) {
                line = lines.read(waitMax)
                        .replace('\uFEFF', ' ')
                        .replace('\t', ' ')
                        .strip();
                List<String> words = new ArrayList<>(Arrays.asList(line.split(" ", -1)));
                words.removeIf(String::isEmpty);
                if (!words.isEmpty() && reader.test(words)) {
                    return;
                }
            }
        } catch (AdapterException e) {
            throw failure(String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw failure("prints " + quoted(line) + ". " + e.getMessage());
        }
        throw failure("prints " + LINE_COUNT_MAX + " lines without ending its answer");
    }

    static String quoted(String text) {
        String start = text.length() > QUOTE_LENGTH_MAX ? text.substring(0, QUOTE_LENGTH_MAX) + "..." : text;
        return "'" + start.replaceAll("\\p{Cntrl}", "?") + "'";
    }

    AdapterException failure(String deed) {
        String remarks = lines.remarks();
        return new AdapterException("after '" + requests.getLast() + "', the adapter " + deed + "."
                + (remarks.isBlank()
                        ? ""
                        : " Its standard error ends with:\n" + remarks.indent(2).stripTrailing()));
    }

    @Override
    public void close() {
        lines.close();
    }
}
