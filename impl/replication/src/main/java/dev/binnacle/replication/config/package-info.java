/** The settings and limits of replication, and the release of this process. */
@NullMarked
package dev.binnacle.replication.config;

import org.jspecify.annotations.NullMarked;
