/** Tests of the figures in Markdown pages. */
@NullMarked
package dev.binnacle.reports.figure;

import org.jspecify.annotations.NullMarked;
