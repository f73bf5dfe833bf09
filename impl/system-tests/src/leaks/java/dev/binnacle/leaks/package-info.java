/** Fails the tests of a module that leaks Netty's buffers. */
@NullMarked
package dev.binnacle.leaks;

import org.jspecify.annotations.NullMarked;
