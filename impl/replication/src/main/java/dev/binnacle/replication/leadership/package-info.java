/** Elects the first leader early, and transfers leadership. */
@NullMarked
package dev.binnacle.replication.leadership;

import org.jspecify.annotations.NullMarked;
