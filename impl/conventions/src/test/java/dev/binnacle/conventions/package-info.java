/** The rules that read only the text of sources and pages. */
@NullMarked
package dev.binnacle.conventions;

import org.jspecify.annotations.NullMarked;
