package org.milena.broker.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Checks that {@code mvn install} installs only the artifacts that applications and servers need. An internal module that was installed would
 * become a public API, because applications could build against it.
 */
class InstallTest {

    private static final String BOM = "milena-bom";

    private final List<String> modules = new ArrayList<>();
    private final Map<String, Element> installed = new TreeMap<>();

    @BeforeEach
    void readModules() throws Exception {
        visit(SourceTree.root(), false);
        assertThat(modules).as("modules under " + SourceTree.root()).contains("milena-broker-core", "milena-server-tests");
    }

    private void visit(Path module, boolean skippedByParent) throws Exception {
        Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(module.resolve("pom.xml").toFile());
        Element project = pom.getDocumentElement();
        String name = text(project, "artifactId");
        List<String> skipProperty = texts(project, "properties", "maven.install.skip");
        boolean skipped = skipProperty.isEmpty() ? skippedByParent : Boolean.parseBoolean(skipProperty.get(0));
        modules.add(name);
        if (!skipped) {
            installed.put(name, project);
        }
        for (String child : texts(project, "modules", "module")) {
            visit(module.resolve(child), skipped);
        }
    }

    @Test
    void onlyWhatApplicationsAndServersNeedIsInstalled() {
        assertThat(installed.keySet()).containsExactlyInAnyOrder(BOM, "milena-connector-api", "milena-connector", "milena-ear",
                "milena-cdi", "milena-connector-spi", "milena-test", "milena-jms", "milena-jms-connector", "milena-jdbc", "milena-broker-api");
    }

    /** Otherwise an application's build would look for parent POMs and internal modules, which are not installed. */
    @Test
    void installedModulesHaveFlattenedPoms() {
        installed.forEach((name, project) -> assertThat(texts(project, "build", "plugins", "plugin", "artifactId")).as(name)
            .contains("flatten-maven-plugin"));
    }

    @Test
    void theBomListsAllInstalledModules() {
        List<String> listed = new ArrayList<>(texts(installed.get(BOM), "dependencyManagement", "dependencies", "dependency", "artifactId"));
        listed.add(BOM);
        assertThat(listed).containsExactlyInAnyOrderElementsOf(installed.keySet());
    }

    private static String text(Element element, String... path) {
        return texts(element, path).get(0);
    }

    /** Returns the text of every element reached by following {@code path}, a sequence of child element names. */
    private static List<String> texts(Element element, String... path) {
        List<Element> found = List.of(element);
        for (String name : path) {
            found = found.stream().flatMap(parent -> children(parent, name).stream()).toList();
        }
        return found.stream().map(each -> each.getTextContent().trim()).toList();
    }

    private static List<Element> children(Element parent, String name) {
        List<Element> result = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element element && element.getTagName().equals(name)) {
                result.add(element);
            }
        }
        return result;
    }
}
