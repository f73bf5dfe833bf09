package dev.binnacle.checker.explain;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.parallel.ParallelCheck;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The operation to blame: all others have an order once it is left out or, for a conditional write, once its condition
 * is ignored. Every such operation is in the core, because the core is a violation by itself. The failing operation
 * comes first; if it is not to blame, a write that was lost, for example, is found among the others.
 *
 * @param operation its id, -1 if no single operation is to blame
 * @param isCondition whether only its condition is wrong: others observed its effect
 */
record Blame(int operation, boolean isCondition) {
    private static final int CANDIDATES_MAX = 12;
    /** The limit of operations checked, so that the result does not depend on the speed of the machine. */
    private static final long WORK_MAX = 8_000_000;

    private static final long STEPS_MIN = 1_000_000;
    private static final int STEPS_PER_OPERATION = 20;

    static <S> Blame find(PartHistory<S> part, Window<S> core, int failing) {
        List<Integer> candidates = new ArrayList<>(List.of(part.id(failing)));
        List<Operation> operations = core.operations();
        for (int index = operations.size() - 1; index >= 0 && candidates.size() < CANDIDATES_MAX; index--) {
            if (operations.get(index).id() != part.id(failing)) {
                candidates.add(operations.get(index).id());
            }
        }
        long workLeft = WORK_MAX;
        for (int candidate : candidates) {
            Verdict without = workLeft > 0
                    ? verdict(select(part, candidate), part.specification(), part.time())
                    : Verdict.UNDECIDED;
            if (without != Verdict.VIOLATION) {
                return new Blame(without == Verdict.LINEARIZABLE ? candidate : -1, false);
            }
            workLeft -= part.size();
            Optional<Unconditional<S>> changed = Unconditional.of(part, candidate);
            if (workLeft > 0 && changed.isPresent()) {
                History all =
                        part.history().replace(candidate, changed.get().shape).select(ids(part, -1));
                if (verdict(all, changed.get(), part.time()) == Verdict.LINEARIZABLE) {
                    return new Blame(candidate, true);
                }
                workLeft -= part.size();
            }
        }
        return new Blame(-1, false);
    }

    private static <S> Verdict verdict(History history, Specification<S> specification, Budget time) {
        return ParallelCheck.verdict(
                history, specification, STEPS_MIN + (long) STEPS_PER_OPERATION * history.size(), time);
    }

    private static History select(PartHistory<?> part, int without) {
        return part.history().select(ids(part, without));
    }

    private static int[] ids(PartHistory<?> part, int without) {
        int[] ids = new int[part.size() - (without < 0 ? 0 : 1)];
        int count = 0;
        for (int index = 0; index < part.size(); index++) {
            if (part.id(index) != without) {
                ids[count++] = part.id(index);
            }
        }
        return ids;
    }

    /** The specification, but one operation has its effect in every state. */
    private record Unconditional<S>(Specification<S> specification, Shape shape, S next) implements Specification<S> {
        /** Empty if the operation is not a conditional write. */
        static <S> Optional<Unconditional<S>> of(PartHistory<S> part, int operation) {
            Shape known = part.history().shape(operation);
            Action<S> action = part.specification().action(known).orElse(null);
            if (!(action instanceof Guarded<S> rule) || rule.when() == Guarded.When.ALWAYS || rule.next() == null) {
                return Optional.empty();
            }
            Shape own = new Shape(known.function(), known.key(), known.argument(), known.result(), known.outcome());
            return Optional.of(new Unconditional<>(part.specification(), own, rule.next()));
        }

        @Override
        public String name() {
            return specification.name();
        }

        @Override
        public S initial() {
            return specification.initial();
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // equal operations keep their condition
        public Optional<Action<S>> action(Shape each) {
            return each == shape ? Optional.of(Guarded.set(next)) : specification.action(each);
        }

        @Override
        public Object part(Shape each) {
            return specification.part(each);
        }
    }
}
