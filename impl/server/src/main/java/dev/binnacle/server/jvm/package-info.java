/** What steers the garbage collector of a member's process. */
@NullMarked
package dev.binnacle.server.jvm;

import org.jspecify.annotations.NullMarked;
