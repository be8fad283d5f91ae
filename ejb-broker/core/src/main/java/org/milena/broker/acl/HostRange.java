package org.milena.broker.acl;

import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Optional;

/**
 * The addresses that the host of an ACL matches: a single one, or a CIDR range (KIP-1276). Addresses are compared by value, so {@code ::1} and
 * {@code 0:0:0:0:0:0:0:1} are the same host.
 *
 * @param network  the bits that all addresses of the range share
 * @param hostBits the number of remaining bits
 */
record HostRange(int addressBytes, BigInteger network, int hostBits) {

    /** Empty for anything else, such as a host name. No name server is queried. */
    static Optional<HostRange> parse(String host) {
        String[] parts = host.split("/", 2);
        boolean isRange = parts.length == 2;
        byte[] written = NetUtil.createByteArrayFromIpAddressString(parts[0]);
        if (written == null || isRange && !parts[1].matches("\\d{1,3}")) {
            return Optional.empty();
        }
        int hostBits = isRange ? written.length * Byte.SIZE - Integer.parseInt(parts[1]) : 0;
        byte[] address = NetUtil.createInetAddressFromIpAddressString(parts[0]).getAddress(); // IPv4-mapped addresses become IPv4
        return hostBits < 0 || hostBits > address.length * Byte.SIZE ? Optional.empty()
                : Optional.of(new HostRange(address.length, new BigInteger(1, address).shiftRight(hostBits), hostBits));
    }

    boolean contains(InetAddress host) {
        byte[] address = host.getAddress();
        return address.length == addressBytes && new BigInteger(1, address).shiftRight(hostBits).equals(network);
    }
}
