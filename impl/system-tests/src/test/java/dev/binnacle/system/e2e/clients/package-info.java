/** The suite {@code clients}: real clients face each refusal of real members. Begin with {@code Cases}. */
@NullMarked
package dev.binnacle.system.e2e.clients;

import org.jspecify.annotations.NullMarked;
