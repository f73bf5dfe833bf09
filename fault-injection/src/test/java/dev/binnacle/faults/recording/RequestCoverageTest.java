package dev.binnacle.faults.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.faults.checks.RunChecks;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestCoverageTest {
    private static final EtcdRequest.Step PUT = new EtcdRequest.Put("k", "v", 0);
    private static final EtcdRequest DELETE = EtcdRequest.single(new EtcdRequest.Delete("k", ""));
    private static final EtcdRequest READ = new EtcdRequest.Range("k", "", 0, 0, false);

    private final RequestCoverage coverage = new RequestCoverage(List.of("register"));

    private void answer(EtcdRequest request, boolean hasSucceeded) {
        coverage.add(
                "register",
                request,
                new CallResult(CallResult.OutcomeKind.OK, new EtcdResponse(2, hasSucceeded, List.of(), ""), 1, ""));
    }

    private void refuse(EtcdRequest request, String error, int count) {
        for (int i = 0; i < count; i++) {
            coverage.add("register", request, new CallResult(CallResult.OutcomeKind.FAIL, null, 0, error));
        }
    }

    @Test
    void refused_writes_are_named_with_their_most_frequent_error() {
        answer(READ, true);
        answer(DELETE, true);
        refuse(EtcdRequest.single(PUT), "UNAVAILABLE", 2);
        refuse(EtcdRequest.single(PUT), "no space", 3);

        ValidatorResult load = RunChecks.unlessGaps(RunChecks.load(100, 1, 10, 0), coverage.gaps());

        assertThat(load.verdict()).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(load.summary())
                .startsWith("No write of the workload register succeeded in 5 attempts.")
                .endsWith("was: no space");
    }

    @Test
    void a_transaction_whose_condition_fails_is_no_write() {
        answer(new EtcdRequest.Txn(List.of(), List.of(PUT), List.of()), false);

        assertThat(coverage.gaps()).singleElement().asString().startsWith("No workload wrote a value");
    }

    @Test
    void one_kind_of_request_that_is_always_refused_is_a_gap() {
        answer(EtcdRequest.single(PUT), true);
        refuse(DELETE, "UNIMPLEMENTED", 1);

        assertThat(coverage.gaps()).singleElement().asString().startsWith("No deletion of a key succeeded");
    }

    @Test
    void an_outage_excuses_only_a_few_failures() {
        answer(EtcdRequest.single(PUT), true);
        refuse(DELETE, "DEADLINE_EXCEEDED", 4);
        assertThat(coverage.gaps()).isEmpty();

        refuse(DELETE, "DEADLINE_EXCEEDED", 1);
        assertThat(coverage.gaps()).hasSize(1);
    }

    @Test
    void a_workload_without_requests_is_a_gap() {
        assertThat(coverage.gaps()).containsExactly("No request of the workload register succeeded in 0 attempts.");
    }

    @Test
    void reads_of_an_empty_store_pass_no_check_of_consistency() {
        answer(READ, true);

        for (String check : List.of("linearizability", "watch", "replica-agreement")) {
            ValidatorResult passed = ValidatorResult.of(check, RunVerdict.VALID, "", 1);
            assertThat(RunChecks.requireEvidence(passed, coverage).verdict()).isEqualTo(RunVerdict.UNKNOWN);
        }
    }
}
