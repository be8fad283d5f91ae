package org.milena.common.http;

import java.net.MalformedURLException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** A request for {@link HttpSender}. Error messages omit the URL and the values of headers, which may contain credentials. Not thread-safe. */
public final class HttpRequest {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9-]+");
    private static final Pattern VALUE = Pattern.compile("[\\t\\x20-\\x7e\\xa0-\\xff]*");

    private final String method;
    private final Target target;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private byte[] body = new byte[0];
    private SSLContext tls;
    private UnaryOperator<SSLParameters> tlsOptions = UnaryOperator.identity();

    /** The request accepts JSON, unless {@link #header} replaces {@code Accept}. A user and password in the URL are not sent. */
    public HttpRequest(String method, String url) throws MalformedURLException {
        if (!NAME.matcher(method).matches()) {
            throw new IllegalArgumentException(method + " is not an HTTP method");
        }
        this.method = method;
        target = Target.parse(url);
        headers.put("Accept", "application/json");
        headers.put("User-Agent", "Milena");
    }

    /** Sets a header, unless the value is null. The sender writes {@code Host}, {@code Connection} and {@code Content-Length} itself. */
    public HttpRequest header(String name, String value) throws ProtocolException {
        if (value != null) {
            if (!NAME.matcher(name).matches() || !VALUE.matcher(value).matches()) {
                throw new ProtocolException("the header " + name + " contains a line break or another character that HTTP does not allow");
            }
            headers.put(name, value);
        }
        return this;
    }

    /** Sets the body, which is sent as UTF-8, unless the text is null. */
    public HttpRequest body(String contentType, String text) throws ProtocolException {
        if (text != null) {
            header("Content-Type", contentType);
            body = text.getBytes(StandardCharsets.UTF_8);
        }
        return this;
    }

    /** @param context the trust and the client certificate for an https URL; null for the JVM's default */
    public HttpRequest tls(SSLContext context) {
        tls = context;
        return this;
    }

    /** Applies the operator's own choice of protocols, ciphers and host name verification, for a caller that has config keys for them. */
    public HttpRequest tlsOptions(UnaryOperator<SSLParameters> options) {
        tlsOptions = options;
        return this;
    }

    UnaryOperator<SSLParameters> tlsOptions() {
        return tlsOptions;
    }

    SSLContext tls() {
        return tls;
    }

    String method() {
        return method;
    }

    Target target() {
        return target;
    }

    /** @param toProxy whether an HTTP proxy reads the request, and so needs the whole URL */
    byte[] encode(boolean toProxy, boolean keepAlive) {
        byte[] head = encodeHead(toProxy, keepAlive, body.length);
        return ByteBuffer.allocate(head.length + body.length).put(head).put(body).array();
    }

    byte[] encodeHead(boolean toProxy, boolean keepAlive, long bodyLength) {
        StringBuilder head = new StringBuilder(method).append(' ').append(toProxy ? target.origin() : "").append(target.pathAndQuery())
                .append(" HTTP/1.1\r\nHost: ").append(target.origin().getRawAuthority()).append("\r\n");
        headers.forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        if (bodyLength > 0 || !method.equals("GET")) {
            head.append("Content-Length: ").append(bodyLength).append("\r\n");
        }
        return head.append(keepAlive ? "\r\n" : "Connection: close\r\n\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
