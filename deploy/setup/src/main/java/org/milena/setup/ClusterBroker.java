package org.milena.setup;

import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A broker as {@code --broker} names it. A Kafka port above the default shifts all its ports, so that one host can run several brokers. */
record ClusterBroker(int id, Host host, int port, String zone) {

    private static final int KAFKA_PORT = 9092;
    private static final int HTTPS_PORT = 8443;
    private static final int MANAGEMENT_PORT = 9990;
    private static final int MAX_PORT = KAFKA_PORT + 65_535 - MANAGEMENT_PORT;
    private static final Pattern ZONE = Pattern.compile("[\\w./-]+");

    /** @param text HOST=ZONE or HOST:PORT=ZONE */
    static ClusterBroker parse(int id, String text) {
        String[] parts = text.split("=", 2);
        if (parts.length != 2 || !ZONE.matcher(parts[1]).matches()) {
            throw new SetupException("The broker '" + text + "' is not HOST=ZONE or HOST:PORT=ZONE. A zone has letters, digits and . _ / -");
        }
        Listeners.Endpoint address = parseAddress(parts[0], KAFKA_PORT);
        if (address.port() < KAFKA_PORT || address.port() > MAX_PORT) {
            throw new SetupException("The port of the broker '" + text + "' must be between " + KAFKA_PORT + " and " + MAX_PORT
                    + ", because its distance from " + KAFKA_PORT + " is added to the server's other ports.");
        }
        return new ClusterBroker(id, address.host(), address.port(), parts[1]);
    }

    /** @param text a host with an optional port; an IPv6 address needs brackets only before a port */
    static Listeners.Endpoint parseAddress(String text, int defaultPort) {
        Matcher withPort = Pattern.compile("(\\[.*]|[^:]*):(\\d{1,9})").matcher(text.strip());
        Listeners.Endpoint address = withPort.matches() ? new Listeners.Endpoint(Host.parse(withPort.group(1)), Integer.parseInt(withPort.group(2)))
                : new Listeners.Endpoint(Host.parse(text), defaultPort);
        if (address.host().isAllInterfaces() || address.port() < 1 || address.port() > 65_535) {
            throw new SetupException("Nothing can connect to '" + text + "'. Give a machine's name or address, and a port up to 65535.");
        }
        return address;
    }

    String address() {
        return host.withPort(port);
    }

    int portOffset() {
        return port - KAFKA_PORT;
    }

    String console() {
        return "https://" + host.withPort(HTTPS_PORT + portOffset()) + "/milena";
    }

    /** The name has no colon, which scp would take for the end of a host name. No host name has an underscore. */
    String bundleName() {
        return (port == KAFKA_PORT ? host.name() : host.name() + ":" + port).replace(':', '_') + ".zip";
    }

    /** Refuses two brokers that could not run in one cluster. */
    void requireCompatible(ClusterBroker other) {
        if (host.isLoopback() != other.host.isLoopback()) {
            throw new SetupException("The brokers " + other.address() + " and " + address() + " cannot reach each other, because only one has a "
                    + "loopback address. Name each by an address that the other can connect to.");
        }
        if (address().equals(other.address())) {
            throw new SetupException(address() + " is already broker " + other.id + ", in zone " + other.zone + ". A broker cannot change its zone. "
                    + "A further broker on that machine needs another port, as in --broker " + host.withPort(port + 100) + "=" + zone + ".");
        }
        if (zone.equalsIgnoreCase(other.zone) && !zone.equals(other.zone)) {
            throw new SetupException("The zones " + other.zone + " and " + zone + " differ only in case, and would count as two. Spell them alike.");
        }
        boolean sameMachine = host.equals(other.host) || host.isLoopback();
        if (sameMachine && !Collections.disjoint(ports(), other.ports())) {
            throw new SetupException("The brokers " + other + " and " + this + " would use the same port of one machine. "
                    + "Give them ports that are 100 apart, as in --broker " + host.withPort(other.port + 100) + "=" + zone + ".");
        }
    }

    private List<Integer> ports() {
        return List.of(port, HTTPS_PORT + portOffset(), MANAGEMENT_PORT + portOffset());
    }

    /** The text that {@link #parse} reads. */
    @Override
    public String toString() {
        return address() + "=" + zone;
    }
}
