/** Rules for all modules: layers, determinism, sizes and conventions. */
@NullMarked
package dev.binnacle.system.architecture;

import org.jspecify.annotations.NullMarked;
