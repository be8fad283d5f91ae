package org.milena.broker.access;

import io.netty.util.NetUtil;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A CIDR range such as {@code 10.1.0.0/16}, or a single IP address.
 *
 * @param prefixLength the number of leading bits that an address must share with {@code address}
 */
record AddressRange(byte[] address, int prefixLength) {

    private static final int IPV6_BYTES = 16;
    /** An IPv4-mapped IPv6 address ({@code ::ffff:a.b.c.d}) has ten zero bytes, then 0xff at these indexes, then the IPv4 address. */
    private static final int[] MAPPED_MARKER_INDEXES = {10, 11};
    private static final int MAPPED_PREFIX_BITS = 96;
    private static final String LITERAL = "([0-9a-fA-F:.]+)(?:%[\\w.-]*)?";
    private static final Pattern ADDRESS = Pattern.compile(LITERAL + "|\\[" + LITERAL + "]");
    /** RFC 7239 allows an obfuscated port, which begins with an underscore. */
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[0-9.]+):[\\w.-]*");

    /** Returns empty if the text is neither an IP address literal nor a CIDR range. */
    static Optional<AddressRange> parse(String text) {
        String[] parts = text.trim().split("/", 2);
        byte[] address = parseAddress(parts[0]);
        if (address == null || parts.length == 2 && !parts[1].matches("\\d{1,3}")) {
            return Optional.empty();
        }
        int bits = parts.length == 2 ? Integer.parseInt(parts[1]) : address.length * 8;
        if (address.length < IPV6_BYTES && parts[0].contains(":") && bits >= MAPPED_PREFIX_BITS) {
            bits -= MAPPED_PREFIX_BITS; // the range was written in IPv4-mapped form, but its address has been converted to IPv4
        }
        return bits > address.length * 8 ? Optional.empty() : Optional.of(new AddressRange(address, bits));
    }

    /** Parses an IP address literal, or returns null if it is invalid. An IPv4-mapped IPv6 address is converted to its four IPv4 bytes. */
    static byte[] parseAddress(String address) {
        Matcher literal = ADDRESS.matcher(address);
        byte[] bytes = literal.matches() ? parseLiteral(literal.group(literal.group(1) == null ? 2 : 1)) : null;
        return bytes != null && isMapped(bytes) ? Arrays.copyOfRange(bytes, 12, IPV6_BYTES) : bytes;
    }

    /** Any IPv6 address may end in dotted IPv4 notation, but Netty accepts that only in IPv4-mapped ones, so this rewrites the ending in hex. */
    private static byte[] parseLiteral(String literal) {
        int tail = literal.lastIndexOf(':') + 1;
        if (tail == 0 || !NetUtil.isValidIpV4Address(literal.substring(tail))) {
            return NetUtil.createByteArrayFromIpAddressString(literal);
        }
        String hex = HexFormat.of().formatHex(NetUtil.createByteArrayFromIpAddressString(literal.substring(tail)));
        return NetUtil.createByteArrayFromIpAddressString(literal.substring(0, tail) + hex.substring(0, 4) + ":" + hex.substring(4));
    }

    /** Like {@link #parseAddress}, for an address that may be followed by a port, as in forwarding headers. */
    static byte[] parseHost(String endpoint) {
        Matcher withPort = WITH_PORT.matcher(endpoint);
        return parseAddress(withPort.matches() ? withPort.group(1) : endpoint);
    }

    private static boolean isMapped(byte[] bytes) {
        return bytes.length == IPV6_BYTES && Arrays.stream(MAPPED_MARKER_INDEXES).allMatch(i -> bytes[i] == (byte) 0xff)
                && Arrays.equals(bytes, 0, 10, new byte[10], 0, 10);
    }

    boolean contains(String other) {
        byte[] bytes = parseAddress(other);
        if (bytes == null || bytes.length != address.length) {
            return false;
        }
        for (int i = 0; i < prefixLength; i++) {
            if (((bytes[i / 8] ^ address[i / 8]) & 0x80 >> i % 8) != 0) {
                return false;
            }
        }
        return true;
    }
}
