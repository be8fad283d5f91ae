package org.milena.broker.network;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;

/** A keytab and a well-formed GSSAPI token for it, made without a KDC. The token is refused when its ticket is decrypted. */
final class KerberosSamples {

    static final String PRINCIPAL = "kafka/localhost@MILENA.TEST";

    private static final int AES_256 = 18;

    private KerberosSamples() {
    }

    /** In MIT's format 0x502, with one key. */
    static byte[] keytab() {
        ByteBuffer entry = ByteBuffer.allocate(200).putShort((short) 2);
        for (String part : List.of("MILENA.TEST", "kafka", "localhost")) {
            entry.putShort((short) part.length()).put(part.getBytes(US_ASCII));
        }
        entry.putInt(1).putInt(0).put((byte) 1).putShort((short) AES_256).putShort((short) 32).put(new byte[32]).flip();
        return ByteBuffer.allocate(6 + entry.remaining()).putShort((short) 0x502).putInt(entry.remaining()).put(entry).array();
    }

    /** An AP-REQ (RFC 4120, section 5.5.1) in the framing of RFC 4121. */
    static byte[] initialToken() {
        byte[] encrypted = fields(number(AES_256), number(1), der(0x04, new byte[64]));
        byte[] service = fields(number(1), der(0x30, text("kafka"), text("localhost")));
        byte[] ticket = der(0x61, fields(number(5), text("MILENA.TEST"), service, encrypted));
        byte[] request = der(0x6e, fields(number(5), number(14), der(0x03, new byte[5]), ticket, encrypted));
        return der(0x60, HexFormat.of().parseHex("06092a864886f712010202" + "0100"), request);
    }

    /** A sequence whose members have the context tags 0, 1 and so on. */
    private static byte[] fields(byte[]... values) {
        byte[][] tagged = new byte[values.length][];
        for (int i = 0; i < values.length; i++) {
            tagged[i] = der(0xa0 + i, values[i]);
        }
        return der(0x30, tagged);
    }

    private static byte[] number(int value) {
        return der(0x02, new byte[] {(byte) value});
    }

    private static byte[] text(String value) {
        return der(0x1b, value.getBytes(US_ASCII));
    }

    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        List.of(parts).forEach(content::writeBytes);
        int length = content.size();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        out.writeBytes(length < 128 ? new byte[] {(byte) length} : length < 256 ? new byte[] {(byte) 0x81, (byte) length}
                : new byte[] {(byte) 0x82, (byte) (length >> 8), (byte) length});
        out.writeBytes(content.toByteArray());
        return out.toByteArray();
    }
}
