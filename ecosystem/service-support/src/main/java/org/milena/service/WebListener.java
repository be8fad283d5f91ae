package org.milena.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.w3c.dom.Element;

/**
 * The listener on which this application server serves applications: one for HTTP if it has any, and otherwise one for HTTPS.
 *
 * @param host the address that it is bound to, which may be empty or a wildcard
 */
record WebListener(String scheme, String host, int port) {

    private static final String HTTP = "http";
    private static final String HTTPS = "https";
    private static final Pattern CONFIG_OPTION = Pattern.compile(" (?:-c|--server-config|--read-only-server-config)[= ](\\S+)");
    private static final System.Logger LOG = System.getLogger(WebListener.class.getName());

    /** @throws IOException with the cause, if there is none */
    static WebListener ofThisServer() throws IOException {
        String domain = System.getProperty("com.sun.aas.instanceRoot");
        if (domain != null) {
            return ofPayara(Path.of(domain, "config", "domain.xml"), System.getProperty("com.sun.aas.instanceName", "server"));
        }
        return boundByWildFly(HTTP, HTTP).or(() -> ofWildFly(wildFlyConfiguration())).or(() -> boundByWildFly(HTTPS, HTTPS))
                .orElseGet(() -> new WebListener(HTTP, wildFlyAddress(),
                        Integer.getInteger("jboss.http.port", 8080) + Integer.getInteger("jboss.socket.binding.port-offset", 0)));
    }

    /** Payara Server and Payara Micro give their listeners different names. */
    static WebListener ofPayara(Path domainXml, String instance) throws IOException {
        ServerXml xml = new ServerXml(domainXml);
        String config = "//config[@name=//server[@name=$name]/@config-ref]";
        List<String> secure = xml.elements(config + "//protocol[@security-enabled='true']", instance).stream()
                .map(protocol -> protocol.getAttribute("name")).toList();
        Predicate<Element> isSecure = each -> secure.contains(each.getAttribute("protocol"));
        Element listener = xml.elements(config + "//network-listener[@name!='admin-listener' and not(@jk-enabled='true')]", instance).stream()
                .filter(ServerXml::isEnabled).min(Comparator.comparing(isSecure::test))
                .orElseThrow(() -> new IOException(domainXml + " has no enabled network listener for the instance " + instance));
        String port = ServerXml.value(listener, "port", "");
        try {
            return new WebListener(isSecure.test(listener) ? HTTPS : HTTP, ServerXml.value(listener, "address", ""), Integer.parseInt(port));
        } catch (NumberFormatException e) {
            throw new IOException("the port " + port + " in " + domainXml + " cannot be resolved", e);
        }
    }

    /** Also works while the server boots, when JMX does not show the listeners yet. */
    static Optional<WebListener> ofWildFly(Path standaloneXml) {
        try {
            ServerXml xml = new ServerXml(standaloneXml);
            return Stream.of(HTTP, HTTPS).flatMap(scheme -> xml.elements("//server/*[name()=$name]", scheme + "-listener").stream()
                    .filter(ServerXml::isEnabled).map(listener -> listener.getAttribute("socket-binding"))
                    .flatMap(binding -> boundByWildFly(scheme, binding).or(() -> ofSocketBinding(xml, scheme, binding)).stream())).findFirst();
        } catch (IOException | NumberFormatException e) {
            LOG.log(Level.DEBUG, "The listeners cannot be read from " + standaloneXml, e);
            return Optional.empty();
        }
    }

    private static Optional<WebListener> ofSocketBinding(ServerXml xml, String scheme, String name) {
        return xml.elements("//socket-binding-group/socket-binding[@name=$name]", name).stream().findFirst().map(binding -> {
            Element group = (Element) binding.getParentNode();
            String network = ServerXml.value(binding, "interface", group.getAttribute("default-interface"));
            String host = xml.elements("//interface[@name=$name]/inet-address", network).stream()
                    .map(address -> ServerXml.value(address, "value", "")).findFirst().orElseGet(WebListener::wildFlyAddress);
            String offset = Boolean.parseBoolean(binding.getAttribute("fixed-port")) ? "0" : ServerXml.value(group, "port-offset", "0");
            return new WebListener(scheme, host, Integer.parseInt(ServerXml.value(binding, "port", "")) + Integer.parseInt(offset));
        });
    }

    /** Needs WildFly's JMX subsystem. */
    private static Optional<WebListener> boundByWildFly(String scheme, String socketBinding) {
        try {
            MBeanServer server = ManagementFactory.getPlatformMBeanServer();
            ObjectName binding = new ObjectName("jboss.as:socket-binding-group=standard-sockets,socket-binding=" + socketBinding);
            return server.getAttribute(binding, "boundAddress") instanceof String host
                    && server.getAttribute(binding, "boundPort") instanceof Integer port
                    ? Optional.of(new WebListener(scheme, host, port)) : Optional.empty();
        } catch (JMException | JMRuntimeException | IllegalStateException e) {
            return Optional.empty();
        }
    }

    private static Path wildFlyConfiguration() {
        Matcher option = CONFIG_OPTION.matcher(System.getProperty("sun.java.command", ""));
        return Path.of(System.getProperty("jboss.server.config.dir", ""))
                .resolve(option.find() ? option.group(1) : System.getProperty("jboss.server.default.config", "standalone.xml"));
    }

    private static String wildFlyAddress() {
        return System.getProperty("jboss.bind.address", "127.0.0.1");
    }
}
