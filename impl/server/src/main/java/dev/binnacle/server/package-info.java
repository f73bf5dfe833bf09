/** The process of a member: its command, threads and sockets. */
@NullMarked
package dev.binnacle.server;

import org.jspecify.annotations.NullMarked;
