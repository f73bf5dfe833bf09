package dev.binnacle.checker.dispatch;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Expectation;
import dev.binnacle.checker.cycles.ConsistencyModel;
import dev.binnacle.checker.model.CasRegister;
import dev.binnacle.checker.model.MultiRegister;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.model.Values;
import dev.binnacle.checker.signature.Misfit;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/** Which options apply to which model. An option that would be ignored is an error. */
public final class OptionRules {
    private OptionRules() {}

    /** With a specification as an object, the options may only repeat what it says. */
    public static void requireFit(Specification<?> specification, Expectation expected) {
        if (expected.model().isEmpty() && expected.initial() == Nil.NIL) {
            return;
        }
        boolean isRegister = specification instanceof CasRegister
                && List.of("register", "cas-register").contains(expected.model());
        if (!expected.model().isEmpty() && !expected.model().equals(specification.name()) && !isRegister) {
            throw new IllegalArgumentException("the options name the model " + expected.model()
                    + ", but the specification is " + specification.name() + "; leave out one of them");
        }
        Object initial =
                specification instanceof MultiRegister registers ? registers.initialValue() : specification.initial();
        if (expected.initial() != Nil.NIL
                && !Values.canonical(expected.initial()).equals(Values.canonical(initial))) {
            throw new IllegalArgumentException("the initial value " + expected.initial()
                    + " cannot apply: the specification " + specification.name() + " has its own initial state");
        }
    }

    public static void requireLinearizability(String model, Expectation expected) {
        if (isSequential(expected)) {
            throw new IllegalArgumentException(
                    "sequential consistency is for the models register, cas-register, multi-register and list-append,"
                            + " and for models of your own, through the command or Checker.report; here the model "
                            + model + " is checked for linearizability");
        }
        if (!expected.consistency().isEmpty()
                && ConsistencyModel.named(expected.consistency()) != ConsistencyModel.STRICT_SERIALIZABLE) {
            throw new IllegalArgumentException("the consistency model " + ConsistencyModel.named(expected.consistency())
                    + " is for transactions of the built-in models list-append and multi-register,"
                    + " selected by name; the model "
                    + model + " is checked for linearizability");
        }
    }

    static void requireFitForEtcd(Expectation expected) {
        requireLinearizability("etcd", expected);
        if (!expected.model().isEmpty() && !expected.model().equals("etcd")) {
            throw new IllegalArgumentException(
                    "the model " + expected.model() + " cannot apply to requests of etcd; leave it out");
        }
        if (expected.initial() != Nil.NIL) {
            throw new IllegalArgumentException(
                    "the model etcd starts with an empty store, or with the state in the header of the"
                            + " file; leave out the initial value");
        }
    }

    /**
     * A read of nil says that nobody has written the register. Jepsen's tests also record it for a register that is
     * checked with an initial value, so there it stands for that value, unless a write had returned before its call.
     */
    public static History operationsFor(History history, Specification<?> specification, CheckOptions options) {
        if (!(specification instanceof CasRegister register)
                || register.initial() == Nil.NIL
                || !history.source().repeatsArguments()
                || options.expectation().countsReadsOfNil()
                || !options.expectation().consistency().isEmpty()) {
            return history;
        }
        Set<Object> written = new HashSet<>();
        IntStream.Builder reads = IntStream.builder();
        for (int position = 0; position < history.eventCount(); position++) {
            int event = history.event(position);
            Shape shape = history.shape(History.operationOf(event));
            boolean isReadOfNil = shape.function().equals("read") && shape.result() == Nil.NIL;
            if (shape.outcome() == Outcome.OK && History.isReturn(event) && shape.argument() != Nil.NIL) {
                written.add(shape.key());
            } else if (shape.outcome() == Outcome.OK
                    && !History.isReturn(event)
                    && isReadOfNil
                    && !written.contains(shape.key())) {
                reads.add(History.operationOf(event));
            }
        }
        int[] unwritten = reads.build().toArray();
        return history.replace(
                unwritten,
                IntStream.of(unwritten)
                        .mapToObj(read ->
                                new Shape("read", history.shape(read).key(), Nil.NIL, register.initial(), Outcome.OK))
                        .toArray(Shape[]::new));
    }

    /** Refuses a history that records only the order of each session. */
    public static void requireRealTime(History history, String guarantee) {
        if (!history.source().hasRealTime()) {
            throw new IllegalArgumentException(guarantee + " depends on real time, which the format "
                    + history.source().format() + " does not record; name a consistency model such as"
                    + " strong-session-serializable");
        }
    }

    static boolean isCausal(Expectation expected) {
        return List.of("causal", "causal-consistency")
                .contains(expected.consistency().strip().toLowerCase(Locale.ROOT));
    }

    static boolean isSequential(Expectation expected) {
        return expected.consistency().strip().equalsIgnoreCase("sequential");
    }

    /** Refuses a history in which a client has two calls open, because that client has no order of its own. */
    static void requireSessions(History history, String guarantee) {
        int operation = history.firstCallOfBusyClient();
        if (operation >= 0) {
            throw new IllegalArgumentException(new Misfit(
                            operation,
                            false,
                            history.clientName(operation)
                                    + " calls while its last call is open, but " + guarantee
                                    + " depends on the order of each client;"
                                    + " give concurrent calls different clients")
                    .describe(history));
        }
    }
}
