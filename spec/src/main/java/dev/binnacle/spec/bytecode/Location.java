package dev.binnacle.spec.bytecode;

import org.objectweb.asm.Type;

/**
 * A part of the memory: a field of all objects, the elements of all arrays in a field, or a variable of the proof.
 *
 * @param type of the values
 */
public record Location(String name, Type type) {
    /** Whether it belongs to an array or iterator that one call has created. */
    boolean isLocal() {
        return name.contains("#");
    }
}
