/** Drives a Raft in another process, through lines on its standard input and output. */
@NullMarked
package dev.binnacle.spec.adapter;

import org.jspecify.annotations.NullMarked;
