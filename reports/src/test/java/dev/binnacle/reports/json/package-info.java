/** Tests of the JSON that runs and pages contain. */
@NullMarked
package dev.binnacle.reports.json;

import org.jspecify.annotations.NullMarked;
