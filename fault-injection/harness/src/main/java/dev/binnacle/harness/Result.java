package dev.binnacle.harness;

import java.nio.file.Path;

/**
 * A run that has passed.
 *
 * @param text the verdict, the numbers of calls and faults, and what was not judged
 * @param history the file of the history, which {@code binnacle check} reads
 * @param page the page that shows the operations and the faults
 */
public record Result(String text, long seed, Path history, Path page) {}
