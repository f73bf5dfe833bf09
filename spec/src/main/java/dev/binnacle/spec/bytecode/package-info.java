/** Executes Java bytecode with symbolic values. It knows nothing about Raft. */
@NullMarked
package dev.binnacle.spec.bytecode;

import org.jspecify.annotations.NullMarked;
