package dev.binnacle.mutation;

import org.pitest.mutationtest.engine.MutationDetails;

/**
 * One change of one instruction.
 *
 * @param id the source file, the kind of change and the text of the line, so that it outlasts changes of other lines
 */
record GeneratedMutant(String id, MutationDetails details) {
    static final String BASE_PACKAGE = "dev.binnacle.";

    String className() {
        return details.getClassName().asJavaName();
    }

    /** The path of its source file below {@code dev/binnacle}, without the suffix. */
    String type() {
        return id.substring(0, id.indexOf(' '));
    }

    /** Without {@link #BASE_PACKAGE}. */
    String packageName() {
        return className().substring(BASE_PACKAGE.length(), className().lastIndexOf('.'));
    }

    /** Where it is and what it does, for people. */
    String description() {
        return details.getFilename() + ":" + details.getLineNumber() + " "
                + details.getDescription().replaceAll("(\\w+/)+", "");
    }
}
