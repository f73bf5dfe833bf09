/**
 * The configurations of a search: the state of the object, and which operations are linearized at a position in the
 * history. {@link dev.binnacle.checker.configuration.ConfigurationEncoding} defines their representation.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.configuration;

import org.jspecify.annotations.NullMarked;
