/** The account of all memory that clients can make a member hold, and the rule for a client that does not read. */
@NullMarked
package dev.binnacle.etcd.memory;

import org.jspecify.annotations.NullMarked;
