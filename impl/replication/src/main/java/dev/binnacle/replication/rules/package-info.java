/** Which data counts. Each rule is a pure function, and tests compare its table in the manual with it. */
@NullMarked
package dev.binnacle.replication.rules;

import org.jspecify.annotations.NullMarked;
