/** Formulas about integers, and the questions that a solver gets about them, as SMT-LIB. */
@NullMarked
package dev.binnacle.spec.smt;

import org.jspecify.annotations.NullMarked;
