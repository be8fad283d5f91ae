package org.milena.web.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.RecordOperations.Header;

class HeaderLinesTest {

    @Test
    void nothingIsLostOnTheWay() {
        List<Header> headers =
                List.of(header("a", "1 = 2"), header("a", ""), header("none", null), header("ü=%3D", "base64:x"), header("space", " x "),
                header("lines", "x\ny"), new Header("bytes", new byte[] {0, 1}));

        String lines = HeaderLines.write(headers);

        assertThat(lines).startsWith("a=1 = 2\na=\nnone\n").contains("bytes=base64:AAE=\n");
        assertThat(HeaderLines.read(lines.replace("\n", "\r\n"))).usingRecursiveComparison().isEqualTo(headers);
    }

    @Test
    void refusesWhatIsNoHeader() {
        assertThatThrownBy(() -> HeaderLines.read("a=1\n=2")).hasMessage("A header needs a name: =2");
        assertThatThrownBy(() -> HeaderLines.read("a=base64:?")).hasMessageStartingWith("This is no base64: ");
        assertThat(HeaderLines.read(" trace : x = y \n\n")).usingRecursiveComparison().isEqualTo(List.of(new Header("trace : x", bytes("y"))));
    }

    static Header header(String name, String value) {
        return new Header(name, bytes(value));
    }

    static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }
}
