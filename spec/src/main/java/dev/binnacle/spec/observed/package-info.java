/** What can be seen of any Raft from outside: the steps of its members, and the properties that they must keep. */
@NullMarked
package dev.binnacle.spec.observed;

import org.jspecify.annotations.NullMarked;
