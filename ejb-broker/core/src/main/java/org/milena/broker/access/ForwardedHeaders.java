package org.milena.broker.access;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects that an application server may have taken a request's peer address from a forwarding header, which any client can write. Addresses are
 * compared after parsing, and host names are never resolved.
 */
final class ForwardedHeaders {

    private static final List<String> ADDRESS_LISTS = List.of("X-Forwarded-For", "Proxy-ip");
    private static final Pattern SEPARATORS = Pattern.compile("[,;\\s\"]+");
    private static final Pattern FOR_PARAMETER = Pattern.compile("(?i)for\\s*=\\s*(?:\"([^\"]*)|([^,;\\s]*))");
    /** The node identifiers of RFC 7239 that are not addresses. */
    private static final Pattern HIDDEN_NODE = Pattern.compile("(?i)(unknown|_[\\w.-]+)(:[\\w.-]+)?");

    private ForwardedHeaders() {
    }

    /** @param peer the address that the application server reports for the request */
    static boolean mayHaveSet(Function<String, List<String>> headers, String peer) {
        byte[] address = AddressRange.parseAddress(peer);
        return ADDRESS_LISTS.stream().flatMap(name -> headers.apply(name).stream()).flatMap(SEPARATORS::splitAsStream)
                .anyMatch(entry -> Arrays.equals(AddressRange.parseHost(entry), address))
                || headers.apply("Forwarded").stream().flatMap(ForwardedHeaders::nodes).anyMatch(node -> mayBe(node, address));
    }

    private static Stream<String> nodes(String forwarded) {
        return FOR_PARAMETER.matcher(forwarded).results().map(found -> found.group(1) == null ? found.group(2) : found.group(1));
    }

    /** RFC 7239 allows no host names, but a server may resolve one, so a malformed node can stand for any address. */
    private static boolean mayBe(String node, byte[] address) {
        byte[] host = AddressRange.parseHost(node);
        return host == null ? !node.isEmpty() && !HIDDEN_NODE.matcher(node).matches() : Arrays.equals(host, address);
    }
}
