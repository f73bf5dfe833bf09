package dev.binnacle.harness;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies of the files that faults have damaged, one for each node. A node may rightly refuse to run on such a file. If
 * it has not changed the file, it gets the intact one: to the node, the damage then was an error of reading.
 */
final class IntactFiles {
    private record Offer(Path damaged, Path intact, long sizeBytes, FileTime changed) {
        boolean isUntouched() throws IOException {
            return Files.exists(damaged)
                    && Files.size(damaged) == sizeBytes
                    && Files.getLastModifiedTime(damaged).equals(changed);
        }
    }

    private final NodeCluster cluster;
    private final Map<Node, Offer> offers = new HashMap<>();
    private final List<String> notes = new ArrayList<>();

    IntactFiles(NodeCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the copy. */
    Path copy(Node node, Path file) throws IOException {
        offers.remove(node);
        return Files.copy(file, cluster.directory().resolve(node + ".intact"), StandardCopyOption.REPLACE_EXISTING);
    }

    void offer(Node node, Path damaged, Path intact) throws IOException {
        offers.put(node, new Offer(damaged, intact, Files.size(damaged), Files.getLastModifiedTime(damaged)));
    }

    /** The nodes have come to terms with their files. */
    void withdrawOffers() {
        offers.clear();
    }

    /** For a node that has ended by itself. Returns whether it has been started again with the intact file. */
    boolean restore(Node node) {
        Offer offer = offers.remove(node);
        try {
            if (offer == null || !offer.isUntouched()) {
                return false;
            }
            cluster.kill(node.name());
            try (OutputStream inPlace = Files.newOutputStream(offer.damaged())) { // it keeps its owner
                Files.copy(offer.intact(), inPlace);
            }
            cluster.restart(node.name());
            notes.add(node + " has ended on its damaged file "
                    + node.directory().relativize(offer.damaged()) + ", and was started with the intact one.");
            return true;
        } catch (IOException e) {
            notes.add(node + " could not be started with its intact file: " + e);
            return false;
        }
    }

    /** A sentence for each time that a node has refused its file. */
    List<String> notes() {
        return List.copyOf(notes);
    }
}
