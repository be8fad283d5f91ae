package org.milena.common.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads one response of HTTP/1.0 or 1.1 (RFC 9112) with bounded memory. Its error messages never quote the response. */
final class ResponseReader {

    private static final int MAX_HEADER_BYTES = 256 << 10;
    private static final int MIB = 1 << 20;
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.([01]) +([1-9]\\d\\d)( .*)?", Pattern.DOTALL);
    private static final Pattern CHUNK_SIZE = Pattern.compile("0*(\\p{XDigit}{1,15})[ \\t]*(;.*)?");
    /** A repeated header must have the same value each time. */
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(\\d{1,18})(, ?\\1){0,9}");

    private final InputStream in;
    private final int maxBodyBytes;
    private byte[] body = new byte[0];
    private int bodyBytes;
    private int status;
    private Map<String, String> responseHeaders;
    private int headerBytes;
    private boolean persistent;

    ResponseReader(InputStream in, int maxBodyBytes) {
        this.in = in;
        this.maxBodyBytes = maxBodyBytes;
    }

    HttpResponse read(boolean withBody) throws IOException {
        BinaryResponse response = readBinary(withBody);
        return new HttpResponse(response.status(), response.headers().get("content-type"), new String(response.body(), StandardCharsets.UTF_8));
    }

    BinaryResponse readBinary(boolean withBody) throws IOException {
        while (status < 200) {
            readHead();
        }
        if (withBody && status != 204 && status != 304) {
            readBody(responseHeaders.get("transfer-encoding"), responseHeaders.get("content-length"));
        }
        return new BinaryResponse(status, responseHeaders, bodyBytes == body.length ? body : Arrays.copyOf(body, bodyBytes));
    }

    /** Reads the status and the headers of the next response, which may be an interim one, and returns the status. */
    int readHead() throws IOException {
        Matcher statusLine = match(STATUS_LINE, nextLine(), "the response is not HTTP");
        status = Integer.parseInt(statusLine.group(2));
        responseHeaders = readHeaders();
        persistent = statusLine.group(1).equals("1") && !responseHeaders.getOrDefault("connection", "").toLowerCase(Locale.ROOT).contains("close");
        return status;
    }

    boolean leavesConnectionUsable() throws IOException {
        return persistent && in.available() == 0;
    }

    private Map<String, String> readHeaders() throws IOException {
        Map<String, String> headers = new HashMap<>();
        String name = null;
        for (String line = nextLine(); !line.isEmpty(); line = nextLine()) {
            int colon = line.indexOf(':');
            if (name != null && Character.isWhitespace(line.charAt(0))) {
                headers.merge(name, line.strip(), (start, folded) -> (start + " " + folded).strip());
            } else if (colon > 0) {
                name = line.substring(0, colon).strip().toLowerCase(Locale.ROOT);
                boolean isList = !name.equals("content-type");
                headers.merge(name, line.substring(colon + 1).strip(), (first, second) -> isList ? first + "," + second : second);
            } else {
                throw new ProtocolException("the response has an invalid header");
            }
        }
        return headers;
    }

    private void readBody(String transferEncoding, String contentLength) throws IOException {
        if (transferEncoding != null) {
            if (!transferEncoding.equalsIgnoreCase("chunked")) {
                throw new ProtocolException("the response has an unsupported Transfer-Encoding");
            }
            readChunks();
        } else if (contentLength != null) {
            readExactly(Long.parseLong(match(CONTENT_LENGTH, contentLength, "the response has an invalid Content-Length").group(1)));
        } else {
            persistent = false;
            body = in.readNBytes(maxBodyBytes);
            bodyBytes = body.length;
            if (in.read() >= 0) {
                throw tooLarge();
            }
        }
    }

    private void readChunks() throws IOException {
        String problem = "the response has an invalid chunk";
        while (true) {
            headerBytes = 0;
            long size = Long.parseLong(match(CHUNK_SIZE, nextLine(), problem).group(1), 16);
            if (size == 0) {
                readHeaders(); // the trailer
                return;
            }
            readExactly(size);
            if (!nextLine().isEmpty()) {
                throw new ProtocolException(problem);
            }
        }
    }

    private void readExactly(long length) throws IOException {
        if (length > maxBodyBytes - bodyBytes) {
            throw tooLarge();
        }
        if (length > body.length - bodyBytes) {
            body = Arrays.copyOf(body, (int) Math.min(maxBodyBytes, Math.max(bodyBytes + length, 2L * body.length)));
        }
        if (in.readNBytes(body, bodyBytes, (int) length) < length) {
            throw incomplete();
        }
        bodyBytes += (int) length;
    }

    private String nextLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw incomplete();
            }
            if (++headerBytes > MAX_HEADER_BYTES) {
                throw new ProtocolException("the response's headers are larger than " + MAX_HEADER_BYTES + " bytes");
            }
            line.append((char) next);
        }
        return !line.isEmpty() && line.charAt(line.length() - 1) == '\r' ? line.substring(0, line.length() - 1) : line.toString();
    }

    private static Matcher match(Pattern pattern, String text, String problem) throws ProtocolException {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.matches()) {
            throw new ProtocolException(problem);
        }
        return matcher;
    }

    private ProtocolException tooLarge() {
        String limit = maxBodyBytes % MIB == 0 ? maxBodyBytes / MIB + " MiB" : maxBodyBytes + " bytes";
        return new ProtocolException("the response is larger than " + limit);
    }

    private static EOFException incomplete() {
        return new EOFException("the server closed the connection without a complete response");
    }
}
