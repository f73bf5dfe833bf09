package dev.binnacle.harness.zoo;

import dev.binnacle.harness.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.ImageFromDockerfile;

/** The container of a node. Its image is empty and it mounts this machine's Java, so it needs no registry. */
final class Enclosure {
    static final int PEER_PORT = 7_001;
    static final Path DATA = Path.of("/data");

    private static final ImageFromDockerfile IMAGE = new ImageFromDockerfile("binnacle-zoo", false)
            .withFileFromString("Dockerfile", "FROM scratch\nCOPY Dockerfile /\n");

    private Enclosure() {}

    @SuppressWarnings("deprecation") // the engine is local, and faults must reach the directory
    static GenericContainer<?> of(Node node, Path classes, List<String> command) {
        GenericContainer<?> container = new GenericContainer<>(IMAGE);
        Stream.of("/usr", "/lib", "/lib64", System.getProperty("java.home"), classes.toString())
                .filter(path -> Files.exists(Path.of(path)))
                .forEach(path -> container.addFileSystemBind(path, path, BindMode.READ_ONLY));
        container.addFileSystemBind(node.directory().toString(), DATA.toString(), BindMode.READ_WRITE);
        return container
                .withCommand(command.toArray(String[]::new))
                .withExposedPorts(Case.Place.CLIENT_PORT_OF_A_CONTAINER)
                // The question for the name of a dead node does not leave the container.
                .withCreateContainerCmdModifier(
                        create -> Objects.requireNonNull(create.getHostConfig()).withDns("127.0.0.1"))
                .waitingFor(Wait.forLogMessage(".*listening.*", 1));
    }
}
