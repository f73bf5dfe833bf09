/** The life of a member, and the application that it runs. */
@NullMarked
package dev.binnacle.replication;

import org.jspecify.annotations.NullMarked;
