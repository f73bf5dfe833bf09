package dev.binnacle.checker;

import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.search.PartVerdict;
import dev.binnacle.checker.search.SplitHistory;
import dev.binnacle.history.History;
import java.util.List;

/**
 * An earlier name, kept for programs that use it.
 *
 * @deprecated use {@link CheckResult}, which has no other implementation
 */
@Deprecated
public record Judgement<S>(
        History history,
        Specification<S> specification,
        SplitHistory<S> split,
        List<PartVerdict> parts,
        String cause,
        long checkNs)
        implements CheckResult<S> {}
