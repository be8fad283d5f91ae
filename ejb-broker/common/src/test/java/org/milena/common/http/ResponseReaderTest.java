package org.milena.common.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The framing of responses, with a limit of 5 bytes. A bar stands for CRLF. */
class ResponseReaderTest {

    private static final String SIZED = "HTTP/1.1 200 OK|Content-Length: 5||hello";
    private static final String CHUNKED = "HTTP/1.1 200 |transfer-encoding: Chunked|Content-Length: 1||";
    private static final String CHUNKS = CHUNKED + "2;a=b|he|003|llo|0|Trailer: x||";

    @Test
    void readsEveryFraming() throws IOException {
        for (String response : List.of(SIZED, CHUNKS, "HTTP/1.0 200\n\nhello", "HTTP/1.1 103 Early Hints|Link: x||" + SIZED,
                "HTTP/1.1 200 OK|Content-Length:| 5|Content-Length: 5||hello, and more")) {
            assertThat(read(response)).as(response).isEqualTo(new HttpResponse(200, null, "hello"));
        }
        assertThat(read("HTTP/1.1 204 No Content|Content-Type: a/b|Content-Length: 3||")).isEqualTo(new HttpResponse(204, "a/b", ""));
    }

    @Test
    void aTruncatedResponseIsAnError() {
        for (String response : List.of(SIZED, CHUNKS)) {
            for (int length = 0; length < response.length(); length++) {
                String start = response.substring(0, length);
                assertThatIOException().as(start).isThrownBy(() -> read(start)).withMessageContaining("without a complete response");
            }
        }
    }

    @Test
    void namesWhatIsInvalidOrTooLarge() {
        Map.of("SSH-2.0|", "not HTTP",
                "HTTP/1.1 200 OK|text||", "invalid header",
                "HTTP/1.1 200 OK|Content-Length: 1|Content-Length: 2||ab", "invalid Content-Length",
                "HTTP/1.1 200 OK|Transfer-Encoding: gzip||", "unsupported Transfer-Encoding",
                CHUNKED + "-1|", "invalid chunk",
                CHUNKED + "1|ab|0||", "invalid chunk",
                CHUNKED + "3|abc|3|def|0||", "larger than 5 bytes",
                "HTTP/1.1 200 OK|Content-Length: 99999999999||", "larger than 5 bytes",
                "HTTP/1.1 200 OK||abcdef", "larger than 5 bytes",
                "HTTP/1.1 200 OK|A: " + "a".repeat(300_000), "headers are larger")
                .forEach((response, problem) -> assertThatIOException().isThrownBy(() -> read(response)).withMessageContaining(problem));
    }

    private static HttpResponse read(String response) throws IOException {
        return new ResponseReader(new ByteArrayInputStream(response.replace("|", "\r\n").getBytes(StandardCharsets.UTF_8)), 5).read(true);
    }
}
