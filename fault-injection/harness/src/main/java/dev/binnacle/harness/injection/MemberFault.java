package dev.binnacle.harness.injection;

import dev.binnacle.harness.cluster.Cluster;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies the same procedure to each of the selected members. */
public final class MemberFault<C extends Cluster> implements InjectableFault<C> {
    /** Changes one member. */
    public interface MemberAction<C> {
        void apply(C cluster, String member) throws IOException;
    }

    /** Checks one member. */
    public interface MemberCheck<C> {
        Verification verify(C cluster, String member) throws IOException;
    }

    /** How to inject a fault into a member and to heal it, and how to verify both. */
    public record FaultProcedure<C>(
            MemberAction<C> inject, MemberCheck<C> verifyInjected, MemberAction<C> heal, MemberCheck<C> verifyHealed) {}

    private final String name;
    private final Set<Capability> requiredCapabilities;
    private final TargetSelector target;
    private final FaultProcedure<C> procedure;
    private final boolean isSimultaneous;
    private @Nullable MemberCheck<C> effect;
    private List<String> affected = List.of();

    private MemberFault(
            String name,
            Set<Capability> requiredCapabilities,
            TargetSelector target,
            FaultProcedure<C> procedure,
            boolean isSimultaneous) {
        this.name = name;
        this.requiredCapabilities = requiredCapabilities;
        this.target = target;
        this.procedure = procedure;
        this.isSimultaneous = isSimultaneous;
    }

    /** Injects the fault into one member after the other. */
    public MemberFault(
            String name, Set<Capability> requiredCapabilities, TargetSelector target, FaultProcedure<C> procedure) {
        this(name, requiredCapabilities, target, procedure, false);
    }

    /**
     * For faults that end the members' processes. All processes are stopped with one command first. Otherwise the last
     * one would continue for a moment without the others, and could sync data or send responses that it could not if
     * all ended at the same time.
     */
    public static <C extends Cluster> MemberFault<C> simultaneous(
            String name, Set<Capability> requiredCapabilities, TargetSelector target, FaultProcedure<C> procedure) {
        return new MemberFault<>(name, requiredCapabilities, target, procedure, true);
    }

    /** Adds the check that the active fault has met a member, and returns this fault. */
    public MemberFault<C> withEffect(MemberCheck<C> check) {
        effect = check;
        return this;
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
    public List<String> inject(FaultContext<C> context) throws IOException {
        C cluster = context.cluster();
        List<String> remaining = new ArrayList<>(target.select(context));
        remaining.removeIf(member -> !cluster.isRunning(member)); // stopped by an earlier fault
        if (remaining.isEmpty()) {
            throw new IOException("the target is not running");
        }
        List<String> affectedMembers = new ArrayList<>();
        try {
            if (isSimultaneous) {
                cluster.stopAtOnce(remaining);
            }
            while (!remaining.isEmpty()) {
                procedure.inject().apply(cluster, remaining.get(0));
                affectedMembers.add(remaining.remove(0));
            }
        } catch (IOException e) {
            for (String member : affectedMembers) {
                procedure.heal().apply(cluster, member);
            }
            if (isSimultaneous) {
                cluster.continueAtOnce(remaining);
            }
            throw e;
        }
        affected = affectedMembers;
        return affectedMembers;
    }

    @Override
    public Verification verifyInjected(FaultContext<C> context) throws IOException {
        return verify(context, procedure.verifyInjected());
    }

    @Override
    public Optional<Verification> verifyEffect(FaultContext<C> context) throws IOException {
        MemberCheck<C> check = effect;
        return check == null ? Optional.empty() : Optional.of(verify(context, check));
    }

    @Override
    public void heal(FaultContext<C> context) throws IOException {
        for (String member : affected) {
            if (context.cluster().members().contains(member)) {
                procedure.heal().apply(context.cluster(), member);
            }
        }
    }

    @Override
    public Verification verifyHealed(FaultContext<C> context) throws IOException {
        return verify(context, procedure.verifyHealed());
    }

    private Verification verify(FaultContext<C> context, MemberCheck<C> check) throws IOException {
        boolean isVerified = true;
        List<String> evidence = new ArrayList<>();
        for (String member : affected) {
            if (context.cluster().members().contains(member)) {
                Verification verification = check.verify(context.cluster(), member);
                isVerified &= verification.isVerified();
                evidence.add(member + ": " + verification.evidence());
            }
        }
        return new Verification(isVerified, String.join("; ", evidence));
    }
}
