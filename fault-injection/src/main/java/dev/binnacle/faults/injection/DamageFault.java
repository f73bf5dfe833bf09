package dev.binnacle.faults.injection;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.TargetSelector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Kills members and damages their files. Healing only starts them again: the rest is up to them. */
final class DamageFault implements InjectableFault<CampaignCluster> {
    /** One of the methods of {@link FileDamage}. */
    interface Damage {
        String applyTo(FileDamage files) throws IOException;
    }

    private final String name;
    private final Damage damage;
    private final TargetSelector target;
    private final List<String> descriptions = new ArrayList<>();
    private List<String> affected = List.of();

    DamageFault(String name, Damage damage, TargetSelector target) {
        this.name = name;
        this.damage = damage;
        this.target = target;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Set<Capability> requiredCapabilities() {
        return EnumSet.of(Capability.FILES, Capability.PROCESSES);
    }

    @Override
    public List<String> inject(FaultContext<CampaignCluster> context) throws IOException {
        CampaignCluster cluster = context.cluster();
        List<String> running = new ArrayList<>(target.select(context));
        running.removeIf(member -> !cluster.isRunning(member));
        if (running.isEmpty()) {
            throw new IOException("the target is not running");
        }
        affected = running;
        try {
            for (String member : running) {
                cluster.kill(member);
                FileDamage files = new FileDamage(cluster.volume(member).dataDirectory(), context.random());
                descriptions.add(member + ": " + damage.applyTo(files));
            }
        } catch (IOException e) {
            heal(context);
            throw e;
        }
        return running;
    }

    @Override
    public Verification verifyInjected(FaultContext<CampaignCluster> context) {
        return Verification.verified(String.join("; ", descriptions));
    }

    /**
     * Some operators keep the flags of a member's first start for ever, and others update them. A member that is told
     * to join an existing cluster ends if it reaches nobody, so it keeps its flags while others are down.
     */
    @Override
    public void heal(FaultContext<CampaignCluster> context) throws IOException {
        CampaignCluster cluster = context.cluster();
        boolean areOthersUp =
                cluster.members().stream().allMatch(each -> affected.contains(each) || cluster.isRunning(each));
        boolean keepsFlags = context.random().nextBoolean() || !areOthersUp;
        for (String member : affected) {
            if (cluster.members().contains(member)) {
                cluster.restart(member, keepsFlags);
            }
        }
    }

    @Override
    public Verification verifyHealed(FaultContext<CampaignCluster> context) {
        return Verification.verified("started on the damaged data dir");
    }
}
