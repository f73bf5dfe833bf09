package dev.binnacle.checker;

import dev.binnacle.checker.cycles.ConsistencyModel;
import dev.binnacle.checker.cycles.SerializabilityChecker;
import dev.binnacle.checker.etcd.EtcdKeySpace;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.HistoryFiles;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.model.Specifications;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.report.SearchReport;
import dev.binnacle.checker.revisions.EtcdReport;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.checker.workload.Workload;
import dev.binnacle.history.History;
import dev.binnacle.history.MalformedHistoryException;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Shape;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Decides whether a history is linearizable, or satisfies what {@link CheckOptions} name. The entry point for programs: {@code
 * Checker.report(Path.of("history.edn")).writePage(Path.of("page.html"))}.
 */
public final class Checker {
    private static final String ETCD = "etcd";

    private Checker() {}

    /**
     * Searches for an order of the operations that respects real time and that the specification allows. A lack of time or memory
     * throws nothing; it ends in {@link Verdict#UNDECIDED}.
     *
     * @throws IllegalArgumentException if the specification has no such operation; a violation that is found first is returned
     */
    public static <S> Judgement<S> check(History history, Specification<S> specification, CheckOptions options) {
        return new ParallelCheck<>(history, specification, options).run();
    }

    /** Like {@link #check}, with a limit of steps instead of time, so that the verdict is the same in every run. */
    public static <S> Verdict verdict(History history, Specification<S> specification, long stepsMax) {
        CheckOptions options = CheckOptions.defaults();
        Budget budget = Budget.ofSteps(stepsMax, options.frontierBytesMax());
        return new ParallelCheck<>(history, specification, options, budget)
                .run()
                .verdict();
    }

    /** Reads a file or directory of any supported format and checks it with the model that it implies. */
    public static Report report(Path file) throws IOException, MalformedHistoryException {
        return report(file, CheckOptions.defaults());
    }

    /**
     * Reads and checks a file or directory.
     *
     * @throws MalformedHistoryException if it has no history
     * @throws IllegalArgumentException like {@link #report(History, CheckOptions)}
     */
    public static Report report(Path file, CheckOptions options) throws IOException, MalformedHistoryException {
        return report(HistoryFiles.read(file), options);
    }

    /**
     * Checks a history with the method that suits it and explains the result. Histories of etcd are replayed in the order of their
     * revisions, transactions are checked for dependency cycles; all others, and those that these two methods leave undecided, are
     * searched.
     *
     * @throws IllegalArgumentException if the model cannot be inferred, does not exist, or has no such operation, or if no operation
     *     returned anything that could be wrong
     */
    public static Report report(History history, CheckOptions options) {
        return isEtcd(history)
                ? reportEtcd(history, options)
                : reportWithBuiltInModel(history.withLowerCaseFunctions(), options);
    }

    private static Report reportWithBuiltInModel(History history, CheckOptions options) {
        Expectation expected = options.expectation();
        String name = expected.model().isEmpty() ? Specifications.infer(history) : expected.model();
        Object initial = expected.initial() == Nil.NIL ? history.source().initial() : expected.initial();
        if (Workload.exists(name)) {
            return Workload.check(name, history, initial);
        }
        boolean isTransactional = name.equals("list-append") || name.equals("multi-register");
        ConsistencyModel consistency = ConsistencyModel.named(expected.consistency());
        if (!isTransactional && consistency != ConsistencyModel.STRICT_SERIALIZABLE) {
            throw new IllegalArgumentException("the consistency model " + consistency
                    + " is for transactions; the model " + name + " is checked for linearizability");
        }
        Specification<?> specification = Specifications.named(name, initial);
        if (isTransactional) {
            Optional<Report> report = SerializabilityChecker.check(history, specification, initial, consistency);
            if (report.isPresent()) {
                if (report.get().verdict() == Verdict.LINEARIZABLE) {
                    requireObservation(history, specification);
                }
                return report.get();
            }
        }
        return report(history, specification, options);
    }

    /** Like {@link #report(History, CheckOptions)}, with the model and the initial value as arguments. */
    public static Report report(History history, String model, Object initial, CheckOptions options) {
        return report(history, options.withModel(model).withInitial(initial));
    }

    /** Checks a history against a specification of one's own and explains the result. */
    public static <S> Report report(History history, Specification<S> specification, CheckOptions options) {
        Judgement<S> result = check(history, specification, options);
        if (result.verdict() == Verdict.LINEARIZABLE) {
            requireObservation(history, specification);
        }
        return SearchReport.of(result);
    }

    /** A history in which nothing can be wrong is not evidence, so it must not pass. */
    private static <S> void requireObservation(History history, Specification<S> specification) {
        int returned = 0;
        boolean[] isKnown = new boolean[history.shapes().size()];
        for (int operation = 0; operation < history.size(); operation++) {
            returned += history.returnNs(operation) == Operation.NEVER ? 0 : 1;
            int shape = history.shapeIndex(operation);
            if (!isKnown[shape] && specification.observes(history.shapes().get(shape))) {
                return;
            }
            isKnown[shape] = true;
        }
        throw nothingToJudge(history, returned);
    }

    private static IllegalArgumentException nothingToJudge(History history, int returned) {
        return new IllegalArgumentException("nothing can be judged: " + returned + " of " + history.size()
                + " operations returned, and none of them observed anything");
    }

    private static boolean isEtcd(History history) {
        if (!history.source().model().equals(ETCD)) {
            return false;
        }
        for (Shape shape : history.shapes()) {
            if (!(shape.argument() instanceof EtcdRequest) && !(shape.argument() instanceof Watch)) {
                return false;
            }
        }
        return true;
    }

    /** The search may decide what the revisions leave undecided. */
    private static Report reportEtcd(History history, CheckOptions options) {
        boolean hasResponse = false;
        for (Shape shape : history.shapes()) {
            hasResponse |=
                    shape.result() != Nil.NIL || (shape.argument() instanceof Watch watch && watch.lastRevision() > 0);
        }
        if (!hasResponse) {
            throw nothingToJudge(history, 0);
        }
        Report replayed = EtcdReport.of(history);
        if (replayed.header().verdict() != Verdict.UNDECIDED || !EtcdKeySpace.isExactFor(history)) {
            return replayed;
        }
        Report searched = SearchReport.of(check(history, new EtcdKeySpace(), options));
        return searched.header().verdict() == Verdict.UNDECIDED ? replayed : searched;
    }
}
