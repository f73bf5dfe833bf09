/** Maps records to JSON and back, with Jackson. The reader is strict, and names the line of an error. */
@NullMarked
package dev.binnacle.reports.json;

import org.jspecify.annotations.NullMarked;
