package org.milena.service;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The configuration file of an application server. Values are returned with their expressions resolved. Not thread-safe. */
final class ServerXml {

    /** The innermost <code>${name,other:default}</code>. */
    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{([^${}:]+)(?::([^${}]*))?}");
    private static final int MAX_NESTING = 4;

    private final Document document;

    ServerXml(Path file) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            document = factory.newDocumentBuilder().parse(file.toFile());
        } catch (SAXException | ParserConfigurationException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The elements that an XPath selects, in which {@code $name} stands for {@code name}. */
    List<Element> elements(String path, String name) {
        XPath xpath = XPathFactory.newDefaultInstance().newXPath();
        xpath.setXPathVariableResolver(variable -> name);
        try {
            NodeList found = (NodeList) xpath.evaluate(path, document, XPathConstants.NODESET);
            return IntStream.range(0, found.getLength()).mapToObj(i -> (Element) found.item(i)).toList();
        } catch (XPathExpressionException e) {
            throw new IllegalArgumentException(path, e);
        }
    }

    static boolean isEnabled(Element element) {
        return !"false".equalsIgnoreCase(value(element, "enabled", "true"));
    }

    static String value(Element element, String attribute, String defaultValue) {
        String value = element.hasAttribute(attribute) ? element.getAttribute(attribute) : defaultValue;
        for (int depth = 0; depth < MAX_NESTING; depth++) {
            value = EXPRESSION.matcher(value).replaceAll(match -> Matcher.quoteReplacement(Stream.of(match.group(1).split(","))
                    .map(ServerXml::lookUp).filter(Objects::nonNull).findFirst().orElse(match.group(match.group(2) == null ? 0 : 2))));
        }
        return value;
    }

    /** Both servers turn the properties of their configuration into system properties. */
    private static String lookUp(String name) {
        return name.startsWith("env.") || name.startsWith("ENV=") ? System.getenv(name.substring("env.".length()))
                : System.getProperty(name, System.getenv(name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_")));
    }
}
