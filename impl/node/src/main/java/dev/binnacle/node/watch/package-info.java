/** The watch streams of clients. */
@NullMarked
package dev.binnacle.node.watch;

import org.jspecify.annotations.NullMarked;
