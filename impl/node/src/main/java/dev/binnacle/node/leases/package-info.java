/** Renews leases and lets them expire. */
@NullMarked
package dev.binnacle.node.leases;

import org.jspecify.annotations.NullMarked;
