import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.tools.ant.BuildException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Determines a library's licences from its POM and licences.properties. An unknown licence or an unmet condition fails the build. */
final class Licences {

    /** The SPDX identifiers of the licences that all apply to a library, and its own legal files. The copyright and the source may be null. */
    record Terms(Library library, List<String> licences, String copyright, String source, Map<String, byte[]> files) {
    }

    private final Properties rules;
    private final Path repository;
    private final Map<String, String> identifiers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    Licences(Properties rules, Path repository) {
        this.rules = rules;
        this.repository = repository;
        for (String key : rules.stringPropertyNames()) {
            if (key.startsWith("accepted.")) {
                String identifier = key.substring("accepted.".length());
                for (String name : (identifier + "|" + rules.getProperty(key)).split("\\|")) {
                    identifiers.put(name.strip(), identifier);
                }
            }
        }
    }

    Terms of(Library library) throws IOException {
        if (!library.isThirdParty()) {
            return new Terms(library, List.of("Apache-2.0"), null, null, Map.of());
        }
        List<String> licences = new ArrayList<>(List.of(choose(library)));
        String contained = rule("contains", library);
        if (contained != null) {
            licences.addAll(List.of(contained.split(" +")));
        }
        Terms terms = new Terms(library, licences, rule("copyright", library), rule("source", library), library.legalFiles());
        boolean hasLicenceFile = terms.files().keySet().stream().anyMatch(name -> name.toLowerCase(Locale.ROOT).contains("licen"));
        if (terms.copyright() == null && !hasLicenceFile && licences.stream().anyMatch(id -> id.matches("MIT|BSD.*|Unicode.*"))) {
            throw refusal(library, "has no licence file, but " + licences + " requires its copyright notice", "copyright");
        }
        if (terms.source() == null && licences.stream().anyMatch(id -> id.matches("(LGPL|MPL|EPL).*"))) {
            throw refusal(library, "is under " + licences + ", which requires directions to its source code", "source");
        }
        return terms;
    }

    private String choose(Library library) throws IOException {
        List<String> declared = declaredIn(library.pom());
        List<String> accepted = declared.stream().filter(identifiers::containsKey).map(identifiers::get).toList();
        if (accepted.isEmpty()) {
            throw refusal(library, "has an unknown licence: its POM declares " + declared, "accepted");
        }
        String choice = declared.size() == 1 ? accepted.get(0) : rule("choice", library);
        if (choice == null || !accepted.contains(choice)) {
            throw refusal(library, "declares several licences: " + declared, "choice");
        }
        return choice;
    }

    private String rule(String kind, Library library) {
        return rules.getProperty(kind + "." + library.group() + "/" + library.artifact(), rules.getProperty(kind + "." + library.group()));
    }

    private static BuildException refusal(Library library, String problem, String kind) {
        return new BuildException(library.coordinates() + " " + problem + ". Remove the library, or read its terms and add them under '" + kind
                + "' in deploy/packaging/licences.properties.");
    }

    /** A POM without licences inherits those of its parent. */
    private List<String> declaredIn(Path pom) throws IOException {
        Element project;
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            project = factory.newDocumentBuilder().parse(pom.toFile()).getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("Cannot read the licences in " + pom + ": " + e.getMessage(), e);
        }
        List<String> names = children(project, "licenses").stream().flatMap(all -> children(all, "license").stream())
                .map(licence -> text(licence, "name")).toList();
        List<Node> parents = children(project, "parent");
        if (!names.isEmpty() || parents.isEmpty()) {
            return names;
        }
        Node parent = parents.get(0);
        return declaredIn(Library.in(repository, text(parent, "groupId") + ":" + text(parent, "artifactId") + ":" + text(parent, "version")).pom());
    }

    private static String text(Node parent, String name) {
        return children(parent, name).stream().map(child -> child.getTextContent().strip()).findFirst().orElse("");
    }

    private static List<Node> children(Node parent, String name) {
        List<Node> found = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child.getNodeName().equals(name)) {
                found.add(child);
            }
        }
        return found;
    }
}
