/**
 * Translates between etcd's messages and the checker's model, for campaigns, the simulation and the testing library.
 */
@NullMarked
package dev.binnacle.translation;

import org.jspecify.annotations.NullMarked;
