/** The list of all ways in which a member refuses, ends or cancels something. */
@NullMarked
package dev.binnacle.etcd.refusal;

import org.jspecify.annotations.NullMarked;
