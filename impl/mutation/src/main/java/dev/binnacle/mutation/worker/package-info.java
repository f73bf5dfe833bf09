/** The JVM in which mutants run. It stays warm, because only the changed class is replaced. */
@NullMarked
package dev.binnacle.mutation.worker;

import org.jspecify.annotations.NullMarked;
