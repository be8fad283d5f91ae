package org.milena.setup;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the Kafka listeners of {@code milena.properties} into SASL_SSL. They keep their ports, and their names unless the name is the protocol. */
final class Listeners {

    private static final String SECURE = "SASL_SSL";
    private static final String PROTOCOL_MAP = "listener.security.protocol.map";
    private static final Set<String> PLAINTEXT = Set.of("PLAINTEXT", "SASL_PLAINTEXT");
    private static final Pattern ENDPOINT = Pattern.compile("([\\w.-]+)://(.*):([1-9]\\d{0,4})");

    /** Where a listener is bound or advertised. */
    record Endpoint(Host host, int port) {

        @Override
        public String toString() {
            return host.withPort(port);
        }
    }

    private final BrokerProperties properties;
    private final Map<String, Endpoint> bound;
    private final Map<String, Endpoint> advertised;
    private final Map<String, String> protocols = new LinkedHashMap<>();
    /** The listeners that use SASL_SSL afterwards. The options and the client configs apply to the first. */
    private final List<String> secured;

    /** @param again whether the installation was secured before; a loopback listener that was added since is then left alone */
    Listeners(BrokerProperties properties, boolean again) {
        this.properties = properties;
        properties.setIfAbsent("listeners", "PLAINTEXT://:9092");
        bound = endpoints("listeners");
        advertised = endpoints("advertised.listeners");
        for (String entry : properties.list(PROTOCOL_MAP)) {
            String[] parts = entry.toUpperCase(Locale.ROOT).split("\\s*:\\s*");
            if (parts.length != 2) {
                throw new SetupException(PROTOCOL_MAP + " contains '" + entry + "', which is not NAME:PROTOCOL.");
            }
            protocols.put(parts[0], parts[1]);
        }
        secured = bound.keySet().stream().filter(name -> properties.list("controller.listener.names").stream().noneMatch(name::equalsIgnoreCase))
                .filter(name -> protocol(name).equals(SECURE) || !protocol(name).equals("SSL") && !(again && bound.get(name).host().isLoopback()))
                .toList();
        if (secured.isEmpty() || bound.keySet().stream().map(this::newName).distinct().count() < bound.size()) {
            throw new SetupException("The listeners " + bound.keySet() + " cannot be converted to SASL_SSL. Set listeners in milena.properties to "
                    + "one SASL_SSL listener, or give each a name of its own.");
        }
    }

    private Map<String, Endpoint> endpoints(String key) {
        Map<String, Endpoint> endpoints = new LinkedHashMap<>();
        for (String entry : properties.list(key)) {
            Matcher parts = ENDPOINT.matcher(entry);
            if (!parts.matches() || endpoints.put(parts.group(1).toUpperCase(Locale.ROOT), new Endpoint(
                    parts.group(2).isEmpty() ? Host.ALL_INTERFACES : Host.parse(parts.group(2)), Integer.parseInt(parts.group(3)))) != null) {
                throw new SetupException(key + " contains '" + entry + "', which is not NAME://host:port with a unique name and a fixed port.");
            }
        }
        return endpoints;
    }

    private String protocol(String name) {
        return protocols.getOrDefault(name, name);
    }

    private String newName(String name) {
        return secured.contains(name) && PLAINTEXT.contains(name) ? SECURE : name;
    }

    Endpoint bindAddress() {
        return bound.get(secured.get(0));
    }

    Endpoint bootstrap() {
        return advertised.getOrDefault(secured.get(0), bindAddress());
    }

    /** The hosts that the certificate must name. */
    List<Host> advertisedHosts() {
        return secured.stream().filter(advertised::containsKey).map(name -> advertised.get(name).host()).toList();
    }

    /** @param port null to keep the bound and the advertised port */
    void secure(Host host, Host bind, Integer port) {
        if (advertised.isEmpty()) {
            advertised.putAll(bound);
        }
        advertised.put(secured.get(0), new Endpoint(host, port == null ? bootstrap().port() : port));
        advertised.replaceAll((name, endpoint) -> endpoint.host().isAllInterfaces() ? new Endpoint(host, endpoint.port()) : endpoint);
        bound.put(secured.get(0), new Endpoint(bind, port == null ? bindAddress().port() : port));
        properties.set("listeners", format(bound));
        properties.set("advertised.listeners", format(advertised));
        secured.stream().filter(name -> !newName(name).equals(name)).forEach(this::renameReferences);
        properties.get("security.inter.broker.protocol").filter(value -> PLAINTEXT.contains(value.toUpperCase(Locale.ROOT)))
                .ifPresent(value -> properties.set("security.inter.broker.protocol", SECURE));
        if (!protocols.isEmpty() || secured.stream().anyMatch(name -> !newName(name).equals(SECURE))) {
            secured.forEach(name -> protocols.put(newName(name), SECURE));
            properties.set(PROTOCOL_MAP, protocols.entrySet().stream().map(each -> each.getKey() + ":" + each.getValue())
                    .collect(Collectors.joining(",")));
        }
    }

    private void renameReferences(String name) {
        List<String> overrides = properties.keys("listener\\.name\\." + name.toLowerCase(Locale.ROOT) + "\\..*");
        if (!overrides.isEmpty()) {
            throw new SetupException("The listener " + name + " becomes SASL_SSL. Rename " + overrides + " to listener.name.sasl_ssl.* first.");
        }
        for (String key : List.of("inter.broker.listener.name", "milena.connect.listener", "milena.sql.listener")) {
            properties.get(key).filter(name::equalsIgnoreCase).ifPresent(value -> properties.set(key, SECURE));
        }
    }

    private String format(Map<String, Endpoint> endpoints) {
        return endpoints.entrySet().stream().map(each -> newName(each.getKey()) + "://" + each.getValue()).collect(Collectors.joining(","));
    }

    /** PLAIN is preferred, because SCRAM with a configured password costs a client 210,000 iterations for each connection. */
    String passwordMechanism() {
        String override = "listener.name." + newName(secured.get(0)).toLowerCase(Locale.ROOT) + ".sasl.enabled.mechanisms";
        String key = properties.get(override).isPresent() ? override : "sasl.enabled.mechanisms";
        List<String> enabled = properties.list(key);
        return Stream.of("PLAIN", "SCRAM-SHA-512", "SCRAM-SHA-256").filter(each -> enabled.isEmpty() || enabled.contains(each)).findFirst()
                .orElseThrow(() -> new SetupException(key + " has no mechanism with which admin can log in. Add SCRAM-SHA-512."));
    }
}
