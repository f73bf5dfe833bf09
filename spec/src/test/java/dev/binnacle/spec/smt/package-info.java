@NullMarked
package dev.binnacle.spec.smt;

import org.jspecify.annotations.NullMarked;
