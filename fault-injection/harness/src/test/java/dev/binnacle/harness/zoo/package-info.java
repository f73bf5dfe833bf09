/**
 * A zoo of systems that judges the harness. {@code Server} and {@code Client} are one small replicated set, a {@code
 * Case} gives them traits, and a {@code Trial} tests them as a user would. To add a defect or a fault, add a constant
 * to {@code Defect} and a row to {@code Scenario}.
 */
@NullMarked
package dev.binnacle.harness.zoo;

import org.jspecify.annotations.NullMarked;
