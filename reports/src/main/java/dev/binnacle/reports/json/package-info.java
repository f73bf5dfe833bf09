/** Strict reading of JSON with line numbers, and writing. */
@NullMarked
package dev.binnacle.reports.json;

import org.jspecify.annotations.NullMarked;
