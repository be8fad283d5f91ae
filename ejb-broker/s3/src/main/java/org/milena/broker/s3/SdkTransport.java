package org.milena.broker.s3;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.milena.broker.objects.StoreCall;
import org.milena.common.http.BinaryResponse;
import org.milena.common.http.HttpLimits;
import org.milena.common.http.HttpRequest;
import org.milena.common.http.StreamingSender;
import org.milena.common.http.Transfer;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Sends the SDK's requests through Milena's HTTP client, on the calling thread. Unlike the JDK's client, it lets another thread end a blocked write,
 * and it leaves no connection or thread in the JVM after it is closed.
 */
final class SdkTransport implements SdkHttpClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /** The watchdog of the {@link StoreCall} limits the time, by progress. */
    private static final Duration READ_TIMEOUT = Duration.ofDays(1);
    private static final Set<String> HEADERS_OF_THE_SENDER = Set.of("host", "connection", "content-length", "expect");
    private static final int COPY_BYTES = 128 << 10;

    private final StreamingSender sender = new StreamingSender();
    private final ThreadLocal<Caller> callers = new ThreadLocal<>();
    private final SSLContext tls;

    /** @param tls null for the JVM's truststore */
    SdkTransport(SSLContext tls) {
        this.tls = tls;
    }

    /** The requests of this thread belong to this call, until {@link #leave}. */
    void enter(StoreCall call, int maxResponseBytes) {
        callers.set(new Caller(call, new HttpLimits(CONNECT_TIMEOUT, READ_TIMEOUT, maxResponseBytes)));
    }

    void leave() {
        callers.remove();
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new Exchange(request, callers.get());
    }

    @Override
    public String clientName() {
        return "Milena";
    }

    @Override
    public void close() {
        sender.close();
    }

    /** The call on whose behalf a thread uses the SDK. */
    private record Caller(StoreCall call, HttpLimits limits) {
    }

    /** One attempt of a request. */
    private final class Exchange implements ExecutableHttpRequest, Transfer {

        private final HttpExecuteRequest request;
        private final Caller caller;
        private volatile Runnable closer;

        Exchange(HttpExecuteRequest request, Caller caller) {
            this.request = request;
            this.caller = caller;
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            if (caller.call.isAborted()) {
                throw AbortedException.create("The call was aborted"); // which the SDK does not retry
            }
            SdkHttpRequest signed = request.httpRequest();
            HttpRequest outgoing = new HttpRequest(signed.method().name(), signed.getUri().toString()).tls(tls).header("Accept", "*/*");
            for (Map.Entry<String, List<String>> header : signed.headers().entrySet()) {
                if (!HEADERS_OF_THE_SENDER.contains(header.getKey().toLowerCase(Locale.ROOT))) {
                    outgoing.header(header.getKey(), String.join(",", header.getValue()));
                }
            }
            BinaryResponse response = sender.send(outgoing, this, caller.limits);
            SdkHttpResponse.Builder head = SdkHttpResponse.builder().statusCode(response.status());
            response.headers().forEach(head::putHeader);
            return HttpExecuteResponse.builder().response(head.build())
                    .responseBody(AbortableInputStream.create(new ByteArrayInputStream(response.body()))).build();
        }

        @Override
        public long bodyLength() {
            return request.httpRequest().firstMatchingHeader("Content-Length").map(Long::parseLong).orElse(0L);
        }

        @Override
        public void writeBody(OutputStream out) throws IOException {
            long remaining = bodyLength();
            byte[] buffer = new byte[(int) Math.min(COPY_BYTES, remaining)];
            try (InputStream body = request.contentStreamProvider().orElseThrow().newStream()) {
                while (remaining > 0) {
                    int count = body.readNBytes(buffer, 0, (int) Math.min(buffer.length, remaining));
                    if (count == 0) {
                        throw new EOFException("the request's body is shorter than its declared length");
                    }
                    out.write(buffer, 0, count);
                    remaining -= count;
                }
            }
        }

        @Override
        public void received(int bytes) throws IOException {
            caller.call.transferred(bytes);
        }

        @Override
        public void cancelBy(Runnable action) {
            closer = action;
            caller.call.onAbort(action);
        }

        @Override
        public void abort() {
            Runnable action = closer;
            if (action != null) {
                action.run();
            }
        }
    }
}
