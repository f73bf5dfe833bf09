package dev.binnacle.mutation.planted;

import java.util.List;

/**
 * An entry of the catalogue.
 *
 * @param file the name of the file that has the entry
 * @param checks each of them must find the bug
 */
record PlantedBug(String file, String name, List<SourceEdit> edits, List<BugCheck> checks) {
    List<SourceEdit> setup() {
        return edits.stream().filter(SourceEdit::isSetup).toList();
    }
}
