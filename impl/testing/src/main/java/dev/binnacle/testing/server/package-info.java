/** Internal: runs one member in this JVM, in a process or in a container. */
@NullMarked
package dev.binnacle.testing.server;

import org.jspecify.annotations.NullMarked;
