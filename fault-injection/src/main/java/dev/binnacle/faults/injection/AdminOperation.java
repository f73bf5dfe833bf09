package dev.binnacle.faults.injection;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An administrative operation. It is complete when it returns and needs no healing. */
final class AdminOperation implements InjectableFault<CampaignCluster> {
    /** Executes the operation and returns the affected members and the evidence. */
    interface AdminAction {
        CompletedAction execute(FaultContext<CampaignCluster> context) throws IOException;
    }

    /** @param failedRequests see {@link InjectableFault#failedRequests}; null if no request had to succeed */
    record CompletedAction(
            List<String> members, String evidence, @Nullable List<String> failedRequests) {
        CompletedAction(List<String> members, String evidence) {
            this(members, evidence, null);
        }
    }

    private final String name;
    private final AdminAction action;
    private final Set<Capability> requiredCapabilities;
    private CompletedAction completed = new CompletedAction(List.of(), "");

    AdminOperation(String name, AdminAction action) {
        this(name, Set.of(Capability.ADMIN), action);
    }

    AdminOperation(String name, Set<Capability> requiredCapabilities, AdminAction action) {
        this.requiredCapabilities = requiredCapabilities;
        this.name = name;
        this.action = action;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Set<Capability> requiredCapabilities() {
        return requiredCapabilities;
    }

    @Override
    public List<String> inject(FaultContext<CampaignCluster> context) throws IOException {
        completed = action.execute(context);
        return completed.members();
    }

    @Override
    public Verification verifyInjected(FaultContext<CampaignCluster> context) {
        return Verification.verified(completed.evidence());
    }

    @Override
    public void heal(FaultContext<CampaignCluster> context) {}

    @Override
    public Verification verifyHealed(FaultContext<CampaignCluster> context) {
        return Verification.verified("needs no healing");
    }

    @Override
    public List<String> failedRequests() {
        return Objects.requireNonNullElse(completed.failedRequests(), List.of());
    }

    @Override
    public boolean hasRequiredRequests() {
        return completed.failedRequests() != null;
    }
}
