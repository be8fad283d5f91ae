package org.milena.broker.access;

import static org.milena.broker.access.SaslText.require;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.milena.broker.access.SaslText.MalformedException;

/** Parses the two messages of a SCRAM client (RFC 5802, section 7). Kafka's parser would reject non-ASCII user names. */
final class ScramMessages {

    /**
     * The client-first-message.
     *
     * @param header the GS2 header, with its last comma
     * @param bare   everything after the header
     */
    record First(String header, String bare, String name, String nonce) {
    }

    /** The client-final-message. */
    record Final(String withoutProof, byte[] proof) {
    }

    private ScramMessages() {
    }

    static First first(byte[] token) throws MalformedException {
        String message = SaslText.decode(token);
        List<String> fields = List.of(message.split(",", -1));
        require(fields.size() >= 4, "the first SCRAM message is incomplete");
        require(fields.get(0).equals("n") || fields.get(0).equals("y"), "SCRAM channel binding is not supported");
        String name = unescape(value(fields.get(2), "n"));
        SaslText.checkNames(name, fields.get(1).isEmpty() ? "" : unescape(value(fields.get(1), "a")));
        String nonce = value(fields.get(3), "r");
        require(!nonce.isEmpty() && nonce.chars().allMatch(each -> each > ' ' && each <= '~'), "the SCRAM nonce is not printable ASCII");
        require(fields.stream().noneMatch("tokenauth=true"::equalsIgnoreCase), "delegation tokens are not supported");
        String header = fields.get(0) + "," + fields.get(1) + ",";
        return new First(header, message.substring(header.length()), name, nonce);
    }

    /** @param nonce the combined nonce that the server has sent */
    static Final last(byte[] token, First first, String nonce) throws MalformedException {
        String message = SaslText.decode(token);
        String[] fields = message.split(",", -1);
        require(fields.length >= 3, "the final SCRAM message is incomplete");
        require(Arrays.equals(base64(value(fields[0], "c")), first.header().getBytes(StandardCharsets.UTF_8)),
                "the final SCRAM message does not repeat the header of the first");
        // librdkafka before 2.6.1 sends its own nonce again before the combined one. No other form may pass (CVE-2024-56128).
        String sent = value(fields[1], "r");
        require(sent.equals(nonce) || sent.equals(first.nonce() + nonce), "the final SCRAM message has another nonce");
        return new Final(message.substring(0, message.lastIndexOf(',')), base64(value(fields[fields.length - 1], "p")));
    }

    private static String value(String field, String attribute) throws MalformedException {
        require(field.startsWith(attribute + "="), "the SCRAM message lacks the attribute " + attribute + " where it belongs");
        return field.substring(attribute.length() + 1);
    }

    private static String unescape(String saslName) throws MalformedException {
        require(saslName.replace("=2C", ",").replace("=3D", ",").indexOf('=') < 0, "a SCRAM user name must have = written as =3D");
        return saslName.replace("=2C", ",").replace("=3D", "=");
    }

    private static byte[] base64(String text) throws MalformedException {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("the final SCRAM message is not valid Base64");
        }
    }
}
