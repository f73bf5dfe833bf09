package dev.binnacle.replication.consensus;

import dev.binnacle.statemachine.request.RequestFailure;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** A proposal that two threads end at the same time is completed exactly once. */
@JCStressTest
@Outcome(
        id = {"true, false", "false, true"},
        expect = Expect.ACCEPTABLE,
        desc = "completed once")
@Outcome(expect = Expect.FORBIDDEN, desc = "completed twice, or never")
@State
public class PendingProposalsStress {
    /** Shared by all runs, because a table has 65,536 slots. */
    private static final PendingProposals<?> PENDING_PROPOSALS = new PendingProposals<>(1, 0, 1 << 16);

    private final long sequence = PENDING_PROPOSALS.register((response, failure) -> {}, 0);

    @Actor
    public void stopped(ZZ_Result result) {
        result.r1 = PENDING_PROPOSALS.fail(sequence, RequestFailure.STOPPED);
    }

    @Actor
    public void expired(ZZ_Result result) {
        result.r2 = PENDING_PROPOSALS.fail(sequence, RequestFailure.TIMEOUT);
    }
}
