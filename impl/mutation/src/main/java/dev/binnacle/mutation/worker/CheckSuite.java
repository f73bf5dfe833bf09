package dev.binnacle.mutation.worker;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Checks that can run one by one: seeds of the simulation, or the test methods of a module. */
interface CheckSuite {
    /** No name contains a tab or a line break. */
    List<String> names();

    /** Runs the check, and returns why it has failed; empty if it has passed. */
    Optional<String> run(String name) throws IOException;
}
