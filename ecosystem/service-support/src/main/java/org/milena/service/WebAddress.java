package org.milena.service;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.apache.kafka.common.config.ConfigException;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;

/** Finds the HTTP address of this application server, for which Jakarta EE has no API. */
public final class WebAddress {

    private static final String ADVERTISED_URL = "advertised.url";
    private static final int DEFAULT_PORT = 8080;
    private static final Set<String> WILDCARDS = Set.of("", "0.0.0.0", "::", "[::]", "0:0:0:0:0:0:0:0");
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]+)}");

    private WebAddress() {
    }

    /**
     * The URL at which other servers and the console reach the service, without a trailing slash: the setting {@code advertised.url}, or else
     * the server's HTTP listener, with the host's address if it listens on all interfaces.
     *
     * @param contextPath such as {@code /milena-connect}
     */
    public static URI advertised(ServiceSettings settings, String contextPath) {
        return Urls.setting(settings, ADVERTISED_URL).orElseGet(() -> {
            Listener listener = listener();
            return url(WILDCARDS.contains(listener.host()) ? hostAddress(settings) : listener.host(), listener.port(), contextPath);
        });
    }

    /** The URL of a path on this server, for a client on the same machine. */
    public static URI local(String path) {
        Listener listener = listener();
        return url(WILDCARDS.contains(listener.host()) ? InetAddress.getLoopbackAddress().getHostAddress() : listener.host(), listener.port(), path);
    }

    private static String hostAddress(ServiceSettings settings) {
        try {
            return InetAddress.getLocalHost().getHostAddress();
        } catch (UnknownHostException e) {
            throw new ConfigException("The name of this host cannot be resolved (" + e.getMessage() + "). Set " + settings.fullKey(ADVERTISED_URL));
        }
    }

    private static URI url(String host, int port, String path) {
        try {
            return new URI("http", null, host, port, path, null, null);
        } catch (URISyntaxException e) {
            throw new ConfigException("The application server's address is not valid in a URL: " + e.getMessage());
        }
    }

    private static Listener listener() {
        String domain = System.getProperty("com.sun.aas.instanceRoot");
        return domain != null ? ofPayara(Path.of(domain, "config", "domain.xml"), System.getProperty("com.sun.aas.instanceName", "server"))
                : boundByWildFly().orElseGet(WebAddress::ofWildFlyProperties);
    }

    /** Needs WildFly's JMX subsystem. */
    private static Optional<Listener> boundByWildFly() {
        try {
            MBeanServer server = ManagementFactory.getPlatformMBeanServer();
            ObjectName binding = new ObjectName("jboss.as:socket-binding-group=standard-sockets,socket-binding=http");
            return server.getAttribute(binding, "boundAddress") instanceof String host
                    && server.getAttribute(binding, "boundPort") instanceof Integer port
                    ? Optional.of(new Listener(host, port)) : Optional.empty();
        } catch (JMException | JMRuntimeException | IllegalStateException e) {
            return Optional.empty();
        }
    }

    private static Listener ofWildFlyProperties() {
        return new Listener(System.getProperty("jboss.bind.address", "127.0.0.1"),
                Integer.getInteger("jboss.http.port", DEFAULT_PORT) + Integer.getInteger("jboss.socket.binding.port-offset", 0));
    }

    static Listener ofPayara(Path domainXml, String instance) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            Document domain = factory.newDocumentBuilder().parse(domainXml.toFile());
            XPath xpath = XPathFactory.newDefaultInstance().newXPath();
            xpath.setXPathVariableResolver(name -> instance);
            String listener = "//config[@name=//server[@name=$instance]/@config-ref]//network-listener[@name='http-listener-1']";
            return new Listener(resolve(xpath.evaluate(listener + "/@address", domain)),
                    Integer.parseInt(resolve(xpath.evaluate(listener + "/@port", domain))));
        } catch (IOException | SAXException | ParserConfigurationException | XPathExpressionException | NumberFormatException e) {
            throw new ConfigException("The port of http-listener-1 cannot be read from " + domainXml + ": " + e.getMessage());
        }
    }

    /** Payara turns the properties of a domain into system properties. */
    private static String resolve(String value) {
        return PROPERTY.matcher(value).replaceAll(match -> Matcher.quoteReplacement(System.getProperty(match.group(1), match.group())));
    }

    /** The address that the server's HTTP listener is bound to. */
    record Listener(String host, int port) {
    }
}
