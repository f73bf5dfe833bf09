@NullMarked
package dev.binnacle.spec.refinement;

import org.jspecify.annotations.NullMarked;
