/**
 * Brute force for every model, workload and consistency model, written from the definitions, and properties that
 * compare the checker with it. The references use no class of the checker.
 */
package dev.binnacle.checker.reference;
