package org.milena.setup;

import java.net.IDN;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.bouncycastle.util.IPAddress;

/** A host name in lower-case ASCII, or an IP address in canonical form. Names are never resolved, since DNS may differ where the clients run. */
record Host(String name) {

    static final Host ALL_INTERFACES = new Host("0.0.0.0");
    private static final int SAN_DNS = 2;
    private static final int SAN_IP = 7;

    static Host parse(String text) {
        String name = text.strip().replaceFirst("^\\[(.*)]$", "$1");
        try {
            if (IPAddress.isValid(name)) {
                return new Host(InetAddress.getByName(name).getHostAddress());
            }
            name = IDN.toASCII(name.replaceFirst("\\.$", ""), IDN.USE_STD3_ASCII_RULES).toLowerCase(Locale.ROOT);
            return new Host(new URI("https", name, null, null).getHost());
        } catch (IllegalArgumentException | UnknownHostException | URISyntaxException e) {
            throw new SetupException("'" + text + "' is not a host name or an IP address. Give it without a scheme, port, wildcard or underscore.");
        }
    }

    /** The subject alternative names. Unlike other hosts, they may begin with a wildcard. */
    static List<Host> namedBy(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names == null ? List.of() : names.stream().filter(each -> each.get(0).equals(SAN_DNS) && !IPAddress.isValid(each.get(1).toString())
                || each.get(0).equals(SAN_IP)).map(each -> new Host(each.get(1).toString().toLowerCase(Locale.ROOT))).toList();
    }

    boolean isAmong(List<Host> certified) {
        return certified.contains(this) || !isAddress() && certified.contains(new Host(name.replaceFirst("^[^.]+\\.", "*.")));
    }

    boolean isAddress() {
        return IPAddress.isValid(name);
    }

    boolean isIpv6() {
        return name.contains(":");
    }

    boolean isLoopback() {
        return name.equals("localhost") || isAddress() && (name.startsWith("127.") || name.equals("0:0:0:0:0:0:0:1"));
    }

    boolean isAllInterfaces() {
        return name.matches("[0.:]+");
    }

    /** The address to listen on, in place of this one, so that clients reach the given hosts. */
    Host reaching(List<Host> hosts) {
        if (!isLoopback()) {
            return this;
        }
        if (!hosts.stream().allMatch(Host::isLoopback)) {
            return ALL_INTERFACES;
        }
        return hosts.get(0).isAddress() ? hosts.get(0) : this;
    }

    String withPort(int port) {
        return (isIpv6() ? "[" + name + "]" : name) + ":" + port;
    }

    @Override
    public String toString() {
        return name;
    }
}
