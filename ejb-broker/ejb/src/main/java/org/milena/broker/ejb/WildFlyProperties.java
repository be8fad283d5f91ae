package org.milena.broker.ejb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.config.BrokerKeys;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** The system properties that WildFly sets from its {@code standalone.xml}, for a tool that must see the server's configs without the server. */
final class WildFlyProperties {

    private WildFlyProperties() {
    }

    /**
     * Returns those with a literal value; none if the file does not exist.
     *
     * @param isGiven whether the tool has a value of its own for a name
     * @throws ConfigException if the file cannot be read, or a broker config is an expression and the tool has no value for it
     */
    static Map<String, String> read(Path file, Predicate<String> isGiven) {
        Map<String, String> properties = new LinkedHashMap<>();
        if (!Files.exists(file)) {
            return properties;
        }
        NodeList elements = elements(file);
        for (int i = 0; i < elements.getLength(); i++) {
            Element property = (Element) elements.item(i);
            if (!property.getParentNode().getNodeName().equals("system-properties")) {
                continue;
            }
            String name = property.getAttribute("name");
            String value = property.getAttribute("value");
            if (!value.contains("${") && !value.contains("$$")) {
                properties.put(name, value);
            } else if (BrokerKeys.KEYS.contains(Settings.withoutPrefix(name)) && !isGiven.test(name)) {
                throw new ConfigException(file + " sets " + name + " to an expression, which only WildFly can resolve. Give this command its value "
                        + "in the environment variable " + name.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT));
            }
        }
        return properties;
    }

    private static NodeList elements(Path file) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler()); // The default one also prints the error.
            return parser.parse(file.toFile()).getElementsByTagName("property");
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new ConfigException(file + " may have configs as system properties, and cannot be read: " + e.getMessage());
        }
    }
}
