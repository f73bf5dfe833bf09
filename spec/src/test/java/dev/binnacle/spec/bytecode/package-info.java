@NullMarked
package dev.binnacle.spec.bytecode;

import org.jspecify.annotations.NullMarked;
