package dev.binnacle.replication.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.runtime.Agent;
import dev.binnacle.replication.runtime.WakeupSignal;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AgentThreadTest {
    @Test
    void an_agent_that_repeats_its_failure_when_it_is_closed_is_reported_with_that_failure() {
        RuntimeException fullDisk = new IllegalStateException("No space left on device");
        CompletableFuture<Throwable> reported = new CompletableFuture<>();
        Agent agent = new Agent() {
            @Override
            public int doWork() {
                throw fullDisk;
            }

            @Override
            public long idleNs(long nowNs) {
                return 0;
            }

            @Override
            public void onClose() {
                throw fullDisk;
            }
        };

        new ThreadScheduler()
                .newRunner("wal", new WakeupSignal(), reported::complete, agent)
                .start();

        assertThat(reported.join()).isSameAs(fullDisk);
    }
}
