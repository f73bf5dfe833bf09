/** How the members of a new cluster find each other without {@code --initial-cluster}. */
@NullMarked
package dev.binnacle.server.discovery;

import org.jspecify.annotations.NullMarked;
