/** Tables and pictures in Markdown pages, computed from run directories. */
@NullMarked
package dev.binnacle.reports.figure;

import org.jspecify.annotations.NullMarked;
