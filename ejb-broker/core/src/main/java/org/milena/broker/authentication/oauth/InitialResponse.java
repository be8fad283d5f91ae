package org.milena.broker.authentication.oauth;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client's first message (RFC 7628, section 3.1). Extensions are ignored.
 *
 * @param authorizationId empty if the client names none
 */
record InitialResponse(String authorizationId, String token) {

    static final int MAX_BYTES = 64 * 1024;

    private static final Pattern MESSAGE = Pattern.compile("[ny],(?:a=([^,\\x01]*+))?,\\x01(.*)\\x01\\x01", Pattern.DOTALL);
    private static final Pattern AUTH = Pattern.compile("auth=(?i:Bearer) ++([\\w.~+/-]++=*+)");

    /** Empty if the message is malformed or too long. */
    static Optional<InitialResponse> parse(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            return Optional.empty();
        }
        Matcher message = MESSAGE.matcher(new String(bytes, StandardCharsets.UTF_8));
        if (!message.matches()) {
            return Optional.empty();
        }
        String authorizationId = message.group(1) == null ? "" : message.group(1).replace("=2C", ",").replace("=3D", "=");
        List<String> values = Arrays.stream(message.group(2).split("\1")).filter(pair -> pair.startsWith("auth=")).toList();
        Matcher auth = AUTH.matcher(values.size() == 1 ? values.get(0) : "");
        return auth.matches() ? Optional.of(new InitialResponse(authorizationId, auth.group(1))) : Optional.empty();
    }

    @Override
    public String toString() {
        return "InitialResponse[hidden]";
    }
}
