/**
 * Decides queues and stacks whose elements are unique, in O(n log n) and without a search. The conditions are those of
 * Lee and Mathur (arXiv 2410.04581) and of Abdulla et al. (arXiv 2509.17795). The monitors here also take calls without
 * a response, and return an order, which is replayed like that of a search. A few repeated values are matched first.
 *
 * <p>Internal: its types may change in any release.
 */
@NullMarked
package dev.binnacle.checker.monitor;

import org.jspecify.annotations.NullMarked;
