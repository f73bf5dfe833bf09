package dev.binnacle.checker.reference;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.workload.Workload;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Histories of every workload get the verdict of the reference, in every format. */
class WorkloadProperties {
    @Property(tries = 1)
    void small_histories_agree_with_the_reference(@ForAll Random random) {
        for (String workload : Workload.names()) {
            Agreement agreement = new Agreement(workload);
            while (agreement.isOpen()) {

                Object total = workload.equals("bank") && random.nextBoolean() ? (Object) 10L : null;
                CheckOptions options = CheckOptions.defaults().withModel(workload);
                List<Call> calls = RandomWorkloads.generate(random, workload);
                agreement.expect(
                        WorkloadReference.isValid(workload, total, calls),
                        calls,
                        FileFormat.random(random),
                        total == null ? options : options.withInitial(total));
            }
            agreement.requireBothVerdicts();
        }
    }
}
