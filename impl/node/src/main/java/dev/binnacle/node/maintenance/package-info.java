/** The status, hash, copy and defragmentation of the database. */
@NullMarked
package dev.binnacle.node.maintenance;

import org.jspecify.annotations.NullMarked;
