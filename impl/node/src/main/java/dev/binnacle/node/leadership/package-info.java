/** Elects the first leader early, and transfers leadership. */
@NullMarked
package dev.binnacle.node.leadership;

import org.jspecify.annotations.NullMarked;
