/** What a feature of a member is given, so that it can register itself. */
@NullMarked
package dev.binnacle.node.feature;

import org.jspecify.annotations.NullMarked;
