package dev.binnacle.spec.bytecode;

import org.objectweb.asm.Type;

/** A field of the objects of a class. */
public record Field(String owner, String name, Type type, boolean isFinal, boolean isNullable) {
    /** Arrays of bytes are payloads, whose content the executor neither reads nor writes. */
    public boolean isArray() {
        return type.getSort() == Type.ARRAY && type.getElementType().getSort() != Type.BYTE;
    }

    @Override
    public String toString() {
        return owner.substring(owner.lastIndexOf('/') + 1) + "." + name;
    }
}
