package dev.binnacle.harness.zoo;

import dev.binnacle.harness.Fault;
import dev.binnacle.harness.Node;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.host.HostCapabilities;
import dev.binnacle.harness.network.ClientFilters;
import dev.binnacle.harness.network.SharedLoopback;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A system of the zoo and its test: one value of each trait, and the seed of the run. */
record Case(List<Enum<?>> traits, long seed) {
    enum Health {
        CORRECT,
        DEFECTIVE
    }

    /** Where the nodes call each other, and which address they give to clients. */
    enum Addresses {
        GIVEN_PORTS,
        /** They know only the ports on which they listen, and make a new connection for each replication. */
        OWN_PORTS,
        /** They replicate through the address for clients, and only the heartbeats have a port of their own. */
        SECOND_PORT
    }

    enum Pace {
        QUICK,
        SLOW_START,
        SLOW_FAILOVER
    }

    enum Place {
        JVM,
        COMMANDS,
        /** Like {@link #COMMANDS} on a machine that allows no network namespaces. */
        COMMANDS_AS_ROOT,
        CONTAINERS;

        static final int CLIENT_PORT_OF_A_CONTAINER = 7_000;

        int clientPortOf(Node node) {
            return this == CONTAINERS ? node.port(CLIENT_PORT_OF_A_CONTAINER) : node.port("client");
        }
    }

    /** Whether the test says which node leads. */
    enum Leader {
        KNOWN_LEADER,
        UNKNOWN_LEADER
    }

    /** A harmless fault beside that of the scenario. */
    enum SecondFault {
        ALONE(Scenario.Hits.NOTHING),
        DELAYED_CLIENTS(Scenario.Hits.CLIENTS),
        DELAYED_PEERS(Scenario.Hits.LINKS);

        final Scenario.Hits hits;

        SecondFault(Scenario.Hits hits) {
            this.hits = hits;
        }

        Fault[] faults() {
            return switch (this) {
                case ALONE -> new Fault[0];
                case DELAYED_CLIENTS -> new Fault[] {Fault.delayClients("all", Duration.ofMillis(1))};
                case DELAYED_PEERS -> new Fault[] {Fault.delay("n2", Duration.ofMillis(1))};
            };
        }
    }

    enum Verdict {
        PASS,
        VIOLATION,
        UNDECIDED
    }

    static final List<Class<? extends Enum<?>>> TRAITS = List.of(
            Scenario.class,
            Health.class,
            Client.Routing.class,
            Addresses.class,
            Pace.class,
            Place.class,
            Leader.class,
            SecondFault.class);

    private static final class Machine {
        static final Set<Capability> LACKS =
                HostCapabilities.missingCapabilities().keySet();
        static final boolean FILTERS_PACKETS =
                SharedLoopback.unavailableReason().isEmpty()
                        && !LACKS.contains(Capability.DELAYS)
                        && ClientFilters.unavailableReason().isEmpty();
    }

    /** Each trait that is not named has its first value. */
    static Case of(long seed, Enum<?>... named) {
        List<Enum<?>> traits = new ArrayList<>();
        TRAITS.forEach(trait -> traits.add(trait.getEnumConstants()[0]));
        for (Enum<?> value : named) {
            traits.set(TRAITS.indexOf(value.getDeclaringClass()), value);
        }
        return new Case(List.copyOf(traits), seed);
    }

    <T extends Enum<T>> T get(Class<T> trait) {
        return trait.cast(traits.get(TRAITS.indexOf(trait)));
    }

    boolean has(Enum<?> value) {
        return traits.contains(value);
    }

    Defect defect() {
        return has(Health.DEFECTIVE) ? get(Scenario.class).defect : Defect.NONE;
    }

    boolean hits(Scenario.Hits what) {
        return get(Scenario.class).hits == what || get(SecondFault.class).hits == what;
    }

    /** Whether packet filters, and not relays, impair the links. */
    boolean filtersLinks() {
        return has(Place.CONTAINERS) || (has(Place.COMMANDS_AS_ROOT) && Machine.FILTERS_PACKETS);
    }

    /**
     * A restart can surely beat only a slow failover. In the JVM, a write that hangs would hold up the virtual threads
     * of other cases.
     */
    boolean isPossible() {
        boolean needsLeader = has(Scenario.LASTING_SPLIT) || has(Scenario.QUICK_RESTART);
        boolean needsProcesses = hits(Scenario.Hits.COMMANDS) || has(Scenario.FROZEN_DISK) || has(Scenario.SLOW_DISK);
        return !(has(Place.JVM) && needsProcesses)
                && !((has(Place.JVM) || has(Place.CONTAINERS)) && hits(Scenario.Hits.CLOCKS))
                && !(needsLeader && has(Leader.UNKNOWN_LEADER))
                && !(has(Scenario.QUICK_RESTART) && !has(Pace.SLOW_FAILOVER));
    }

    /** A correct system gets the time that its failover needs. A defective one shows what happens without that. */
    boolean waitsForFailover() {
        return !has(Pace.SLOW_FAILOVER) || has(Health.CORRECT);
    }

    /** Whether the test does what the manual asks for such nodes in this place. */
    boolean followsTheManual() {
        boolean learnsOwnPorts = has(Addresses.OWN_PORTS)
                && ((hits(Scenario.Hits.LINKS) && !has(Place.CONTAINERS))
                        || (hits(Scenario.Hits.CLIENTS) && has(Client.Routing.ASKS_FOR_ADDRESSES)));
        boolean looksLikeAClient = has(Addresses.SECOND_PORT) && hits(Scenario.Hits.LINKS) && has(Place.JVM);
        boolean isRefused = (hits(Scenario.Hits.DISKS) && Machine.LACKS.contains(Capability.DISKS))
                || (hits(Scenario.Hits.CLOCKS) && Machine.LACKS.contains(Capability.CLOCKS));
        return waitsForFailover()
                && !isRefused
                && !looksLikeAClient
                && (!learnsOwnPorts || (has(Place.COMMANDS_AS_ROOT) && Machine.FILTERS_PACKETS));
    }

    Set<Verdict> rightVerdicts() {
        if (has(Health.CORRECT)) {
            return followsTheManual() ? Set.of(Verdict.PASS) : Set.of(Verdict.PASS, Verdict.UNDECIDED);
        } else if (!defect().showsInAHistory()) {
            return Set.of(Verdict.UNDECIDED);
        }
        return followsTheManual() ? Set.of(Verdict.VIOLATION) : Set.of(Verdict.VIOLATION, Verdict.UNDECIDED);
    }

    @Override
    public String toString() {
        return traits.stream().map(Enum::name).collect(Collectors.joining(" ", "", " seed " + seed));
    }
}
