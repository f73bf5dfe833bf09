/** The members of a cluster: with which data they begin, and which changes are accepted. */
@NullMarked
package dev.binnacle.replication.membership;

import org.jspecify.annotations.NullMarked;
