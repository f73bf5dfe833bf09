/**
 * One client that sends requests of every kind, one after the other, and compares each whole response with the one
 * that a model predicts. The model shares no code with the store.
 */
@NullMarked
package dev.binnacle.simulation.conformance;

import org.jspecify.annotations.NullMarked;
