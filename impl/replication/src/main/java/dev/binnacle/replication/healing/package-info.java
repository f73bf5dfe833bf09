/** How a member that has lost data is kept from taking part as its former self, and gets its data back. */
@NullMarked
package dev.binnacle.replication.healing;

import org.jspecify.annotations.NullMarked;
