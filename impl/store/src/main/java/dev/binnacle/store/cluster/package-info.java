/** The replicated state of the cluster itself: its members, its version and its alarms. */
@NullMarked
package dev.binnacle.store.cluster;

import org.jspecify.annotations.NullMarked;
