package dev.binnacle.notices;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * What the POM of a library in a local Maven repository says about its origin.
 *
 * @param coordinates group, artifact and version
 * @param licenses the name and the URL of each license; not empty
 */
record LibraryPom(String coordinates, List<String> licenses) {
    private static final int PARENT_COUNT_MAX = 20;

    LibraryPom {
        licenses = List.copyOf(licenses);
    }

    /**
     * Reads the POM beside a jar. As in Maven, a POM without licenses inherits those of its parent.
     *
     * @throws IOException if neither the POM nor one of its parents names a license
     */
    static LibraryPom of(Path jar) throws IOException {
        Path folder = jar.toAbsolutePath().resolve("..").normalize();
        String version = folder.getFileName().toString();
        String artifact = folder.getName(folder.getNameCount() - 2).toString();
        Element project = read(folder.resolve(artifact + "-" + version + ".pom"));
        String group = text(project, "groupId");
        if (group.isEmpty()) {
            group = text(project, "parent/groupId");
        }
        Path repository =
                folder.resolve("../".repeat(group.split("\\.", -1).length + 2)).normalize();
        for (int i = 0; i < PARENT_COUNT_MAX && inheritsLicenses(project); i++) {
            project = read(parentOf(project, repository));
        }
        List<String> licenses = elements(project, "licenses/license").stream()
                .map(license -> (text(license, "name") + " " + text(license, "url")).strip())
                .toList();
        if (licenses.isEmpty()) {
            throw new IOException("the POM of " + jar + " names no license, so the packages must not contain that jar");
        }
        return new LibraryPom(group + ":" + artifact + ":" + version, licenses);
    }

    private static boolean inheritsLicenses(Element project) {
        return elements(project, "licenses/license").isEmpty()
                && !elements(project, "parent").isEmpty();
    }

    private static Path parentOf(Element project, Path repository) {
        String artifact = text(project, "parent/artifactId");
        String version = text(project, "parent/version");
        return repository
                .resolve(text(project, "parent/groupId").replace('.', '/'))
                .resolve(artifact)
                .resolve(version)
                .resolve(artifact + "-" + version + ".pom");
    }

    private static Element read(Path pom) throws IOException {
        try (var content = Files.newInputStream(pom)) {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            return factory.newDocumentBuilder().parse(content).getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read " + pom + ": " + e.getMessage(), e);
        }
    }

    /** The text of the first element with this path, in one line; empty if there is none. */
    private static String text(Element root, String path) {
        List<Element> found = elements(root, path);
        return found.isEmpty() ? "" : found.get(0).getTextContent().strip().replaceAll("\\s+", " ");
    }

    private static List<Element> elements(Element root, String path) {
        List<Element> found = List.of(root);
        for (String name : path.split("/", -1)) {
            List<Element> children = new ArrayList<>();
            for (Element parent : found) {
                for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
                    if (node instanceof Element child && child.getTagName().equals(name)) {
                        children.add(child);
                    }
                }
            }
            found = children;
        }
        return found;
    }
}
