/** What steers the garbage collector of a member's process. */
@NullMarked
package dev.binnacle.node.jvm;

import org.jspecify.annotations.NullMarked;
