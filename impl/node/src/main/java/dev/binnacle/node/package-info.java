/** The life of a member, and how its parts are put together. */
@NullMarked
package dev.binnacle.node;

import org.jspecify.annotations.NullMarked;
