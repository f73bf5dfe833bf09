package dev.binnacle.simulation.client;

import dev.binnacle.simulation.machine.Machine;
import java.util.List;

/** The voters of which the clients may expect something. A list is empty while they are no connected majority. */
public interface Majorities {
    /** Those without a fault. */
    List<Machine> healthy();

    /** Those without a fault other than a hanging disk. */
    List<Machine> running();
}
