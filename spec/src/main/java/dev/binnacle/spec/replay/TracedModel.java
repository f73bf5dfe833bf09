package dev.binnacle.spec.replay;

import dev.binnacle.spec.logic.Action;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.Term.Variable;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The model of Raft in the state of a trace, with the variables of each server by their names. */
final class TracedModel {
    static final int NONE = -1;
    static final ProofModel RAFT = ProofModel.load("raft");

    /** Compiling the actions takes longer than playing a short run. */
    private static final ModelInterpreter COMPILED =
            new ModelInterpreter(RAFT, new Interpretation(RAFT.vocabulary()), ModelInterpreter.relationsOfGuards(RAFT));

    private final TraceWorld world;
    private final ModelInterpreter interpreter;
    private final Map<String, FactTable.Index> indexes = new HashMap<>();

    private Supplier<Optional<ModelInterpreter.Obstacle>> obstacle = Optional::empty;

    TracedModel(TraceWorld world) {
        this.world = world;
        this.interpreter = new ModelInterpreter(COMPILED, world.state());
    }

    TraceWorld world() {
        return world;
    }

    /** Takes a step with the given parameters: a name and a value in turn. */
    boolean take(String action, Object... parameters) {
        return takeWithLowest(action, null, parameters);
    }

    /** Takes an action of a read at the lowest index that the model allows, and returns that index or {@link #NONE}. */
    int takeAtLowestIndex(String action, int server, int read) {
        String index = indexParameterOf(action);
        if (!takeWithLowest(action, index, "s", server, "d", read)) {
            return NONE;
        }
        List<String> names =
                actionNamed(action).parameters().stream().map(Variable::name).toList();
        return interpreter.parametersOfLastStep().get(names.indexOf(index));
    }

    /** The parameter that an action makes the index of a read which it starts or completes. */
    static String indexParameterOf(String name) {
        Action action = actionNamed(name);
        return action.changedRelations().contains("completedRead")
                ? action.parameterFor("completedRead", 1)
                : action.parameterFor("reading", 2);
    }

    private static Action actionNamed(String name) {
        return Objects.requireNonNull(RAFT.actions().get(name), name);
    }

    private boolean takeWithLowest(String action, @Nullable String lowest, Object... parameters) {
        Map<String, Integer> values = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            values.put((String) parameters[i], (Integer) parameters[i + 1]);
        }
        boolean isTaken = interpreter.take(action, values, lowest);
        obstacle = isTaken ? Optional::empty : () -> interpreter.obstacleTo(action, values);
        return isTaken;
    }

    /** Why the newest step was not taken; empty if it was. */
    Optional<ModelInterpreter.Obstacle> obstacle() {
        return obstacle.get();
    }

    /** An earlier step was not taken, which matters only now. */
    void recallObstacle(Optional<ModelInterpreter.Obstacle> earlier) {
        obstacle = () -> earlier;
    }

    void forgetObstacle() {
        obstacle = Optional::empty;
    }

    boolean holds(String relation, int... columns) {
        return world.state().facts(relation).contains(columns);
    }

    /** The column after the given first columns of a fact, or {@link #NONE}. */
    private int valueOf(String relation, int... key) {
        Collection<FactTable.Fact> facts = indexes.computeIfAbsent(
                        relation, name -> world.state().facts(name).indexBy((1 << key.length) - 1))
                .find(key);
        return facts.isEmpty() ? NONE : facts.iterator().next().column(key.length);
    }

    int termOf(int server) {
        return valueOf("term", server);
    }

    int voteOf(int server) {
        return valueOf("vote", server);
    }

    int lastIndexOf(int server) {
        return valueOf("lastIndex", server);
    }

    int commitOf(int server) {
        return valueOf("commit", server);
    }

    int appliedIndexOf(int server) {
        return valueOf("applied", server);
    }

    int entryAt(int server, int index) {
        return valueOf("log", server, index);
    }

    /** The term in the trace of the entry at an index, or {@link #NONE}. */
    int logTermAt(int server, int index) {
        int entry = entryAt(server, index);
        return entry == NONE ? NONE : world.termOf(entry);
    }

    int diskTermOf(int server) {
        return valueOf("diskTerm", server);
    }

    int diskVoteOf(int server) {
        return valueOf("diskVote", server);
    }

    int diskLastIndexOf(int server) {
        return valueOf("diskLastIndex", server);
    }

    int diskCommitOf(int server) {
        return valueOf("diskCommit", server);
    }

    int diskLogTermAt(int server, int index) {
        int entry = valueOf("diskLog", server, index);
        return entry == NONE ? NONE : world.termOf(entry);
    }

    /** Whether the entry at this index is on disk as it is in memory. */
    boolean hasOnDisk(int server, int index) {
        int entry = entryAt(server, index);
        return entry != NONE && holds("diskLog", server, index, entry);
    }

    /** The entry that the leader of a term has sent for an index, or {@link #NONE}. */
    int sentEntryAt(int term, int index) {
        Collection<FactTable.Fact> requests = indexes.computeIfAbsent(
                        "appendRequest", name -> world.state().facts(name).indexBy(0b1001))
                .find(term, index);
        return requests.isEmpty() ? NONE : requests.iterator().next().column(4);
    }

    /** The step "state" ends with pairs of an index and the term written there. Returns a wrong index. */
    int firstWronglyWritten(TraceStep state) {
        for (int i = 5; i < state.arguments().length; i += 2) {
            if (state.argument(i) > 0
                    && logTermAt(state.server(), world.indexOf(state.argument(i))) != state.argument(i + 1)) {
                return state.argument(i);
            }
        }
        return NONE;
    }
}
