/**
 * Reports: an HTML page, JSON, JUnit XML and GitHub annotations.
 *
 * <p>Internal: {@code DurationFormat} and {@code SearchReport}. The other public types are promised.
 */
@NullMarked
package dev.binnacle.checker.report;

import org.jspecify.annotations.NullMarked;
