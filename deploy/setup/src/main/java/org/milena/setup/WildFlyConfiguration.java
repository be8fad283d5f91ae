package org.milena.setup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.w3c.dom.ls.DOMImplementationLS;
import org.w3c.dom.ls.LSSerializer;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Edits WildFly's {@code standalone.xml}: the HTTP listener becomes an HTTPS listener, and the JVM trusts the cluster's CA. */
final class WildFlyConfiguration {

    static final String KEYSTORE = "milena-keystore.jks";
    static final String TRUSTSTORE = "milena-truststore.jks";
    private static final String NAME = "milena";
    private static final String TRUST_PROPERTY = "javax.net.ssl.trustStore";
    private static final String INDENT = "    ";

    private final Path file;
    private final ServerEnvironment environment;
    private final Document document;

    WildFlyConfiguration(Path file, ServerEnvironment environment) {
        this.file = file;
        this.environment = environment;
        this.document = parse(file);
    }

    static Document parse(Path file) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            return parser.parse(new ByteArrayInputStream(InputFiles.bytes(file)));
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new SetupException(file + " is not valid XML: " + e.getMessage());
        }
    }

    /** Returns the HTTPS port. */
    int useHttpsOnly() {
        Element listener = find("https-listener", "ssl-context", NAME).orElseGet(this::convertHttpListener);
        Stream.concat(all("http-listener"), all("ajp-listener")).filter(each -> !each.getAttribute("enabled").equals("false"))
                .forEach(each -> requireLoopback(each.getAttribute("socket-binding")));
        all("socket-binding").filter(each -> each.hasAttribute("http")).forEach(management -> requireLoopback(management.getAttribute("http")));
        Element binding = require("socket-binding", "name", listener.getAttribute("socket-binding"));
        String offset = binding.getAttribute("fixed-port").equals("true") ? "" : ((Element) binding.getParentNode()).getAttribute("port-offset");
        return number(binding.getAttribute("port")) + (offset.isEmpty() ? 0 : number(offset));
    }

    /** The listener keeps its name, to which the remoting subsystem refers, and the operator's attributes. */
    private Element convertHttpListener() {
        if (find("https-listener", "socket-binding", "https").isPresent()) {
            throw new SetupException(file + " already has an https-listener. Remove it, or see " + SecureSetup.MANUAL_STEPS + ".");
        }
        Element http = require("http-listener", "socket-binding", "http");
        Element https = (Element) document.renameNode(http, http.getNamespaceURI(), "https-listener");
        https.removeAttribute("redirect-socket");
        https.setAttribute("socket-binding", "https");
        https.setAttribute("ssl-context", NAME);
        // With HTTP/2, the listener's read timeout of 90 s also ends a request that waits for its response, such as a SQL query.
        https.setAttribute("enable-http2", "false");
        if (find("socket-binding", "name", "https").isEmpty()) {
            Element next = require("socket-binding", "name", "http");
            insertBefore(next, create(next, "socket-binding", "name", "https", "port", "${jboss.https.port:8443}"));
        }
        if (find("server-ssl-context", "name", NAME).isEmpty()) {
            addSslContext();
        }
        return https;
    }

    private void addSslContext() {
        Element tls = child(all("subsystem").filter(each -> each.getNamespaceURI().startsWith("urn:wildfly:elytron:")).findFirst()
                .orElseThrow(() -> new SetupException(file + " lacks the elytron subsystem, which HTTPS needs.")), "tls");
        Element store = append(child(tls, "key-stores"), "key-store", "name", NAME);
        append(store, "credential-reference", "clear-text", ServerIdentity.STORE_PASSWORD);
        append(store, "implementation", "type", "JKS");
        append(store, "file", "path", KEYSTORE, "relative-to", "jboss.server.config.dir", "required", "true");
        Element manager = append(child(tls, "key-managers"), "key-manager", "name", NAME, "key-store", NAME);
        append(manager, "credential-reference", "clear-text", ServerIdentity.STORE_PASSWORD);
        // Elytron offers TLS 1.3 only if its cipher suites are named.
        append(child(tls, "server-ssl-contexts"), "server-ssl-context", "name", NAME, "key-manager", NAME, "protocols", "TLSv1.3 TLSv1.2",
                "cipher-suite-names", "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256",
                "cipher-suite-filter", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,"
                        + "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");
    }

    private void requireLoopback(String socketBinding) {
        String network = require("socket-binding", "name", socketBinding).getAttribute("interface");
        boolean loopback = !network.equals("public") && find("interface", "name", network).stream().flatMap(each -> within(each, "inet-address"))
                .anyMatch(address -> Host.parse(environment.resolve(address.getAttribute("value"))).isLoopback());
        if (!loopback) {
            throw new SetupException("The socket binding " + socketBinding + " in " + file + " would stay open without TLS. Remove its listener, "
                    + "or bind it to a loopback interface.");
        }
    }

    /** Returns false if the operator has given the JVM another truststore, which then stays in use. */
    boolean useTruststore() {
        String location = "${jboss.server.config.dir}/" + TRUSTSTORE;
        Optional<Element> current = find("property", "name", TRUST_PROPERTY);
        if (current.isPresent() || environment.systemProperty(TRUST_PROPERTY).isPresent()) {
            return current.filter(property -> property.getAttribute("value").equals(location)).isPresent();
        }
        Element properties = all("system-properties").findFirst().orElseGet(() -> {
            Element next = all("*").filter(each -> each.getParentNode() == document.getDocumentElement() && !each.getTagName().equals("extensions"))
                    .findFirst().orElseThrow();
            return insertBefore(next, create(next, "system-properties"));
        });
        append(properties, "property", "name", TRUST_PROPERTY, "value", location);
        return true;
    }

    void requireNoProperty(String key) {
        if (find("property", "name", key).isPresent()) {
            throw new SetupException("The property " + key + " in " + file + " would override the secure configuration. "
                    + "Move it to milena.properties.");
        }
    }

    String content() {
        LSSerializer serializer = ((DOMImplementationLS) document.getImplementation()).createLSSerializer();
        serializer.getDomConfig().setParameter("xml-declaration", false);
        return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\n" + serializer.writeToString(document) + "\n";
    }

    private int number(String attribute) {
        try {
            return Integer.parseInt(environment.resolve(attribute));
        } catch (NumberFormatException e) {
            throw new SetupException("The HTTPS port is unknown, because " + attribute + " in " + file + " does not resolve to a number.");
        }
    }

    private Stream<Element> all(String tag) {
        return within(document.getDocumentElement(), tag);
    }

    static Stream<Element> within(Element parent, String tag) {
        NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj(index -> (Element) nodes.item(index));
    }

    private Optional<Element> find(String tag, String attribute, String value) {
        return all(tag).filter(each -> each.getAttribute(attribute).equals(value)).findFirst();
    }

    private Element require(String tag, String attribute, String value) {
        return find(tag, attribute, value).orElseThrow(() -> new SetupException(file + " has no " + tag + " with " + attribute + "=\"" + value
                + "\". Restore it, or see " + SecureSetup.MANUAL_STEPS + "."));
    }

    private Element child(Element parent, String tag) {
        return within(parent, tag).findFirst().orElseGet(() -> append(parent, tag));
    }

    /** @param attributes names and values in turn */
    private Element create(Element namespaceOf, String tag, String... attributes) {
        Element element = document.createElementNS(namespaceOf.getNamespaceURI(), tag);
        for (int i = 0; i < attributes.length; i += 2) {
            element.setAttribute(attributes[i], attributes[i + 1]);
        }
        return element;
    }

    private Element append(Element parent, String tag, String... attributes) {
        Element element = create(parent, tag, attributes);
        parent.appendChild(document.createTextNode((parent.hasChildNodes() ? "" : lineStart(parent)) + INDENT));
        parent.appendChild(element);
        parent.appendChild(document.createTextNode(lineStart(parent)));
        return element;
    }

    private Element insertBefore(Element next, Element element) {
        next.getParentNode().insertBefore(element, next);
        next.getParentNode().insertBefore(document.createTextNode(lineStart(next)), next);
        return element;
    }

    private static String lineStart(Element element) {
        return element.getParentNode() instanceof Element parent ? lineStart(parent) + INDENT : "\n";
    }
}
