package org.milena.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The encodings in which editors and shells save a file. */
class TextFilesTest {

    private static final String TEXT = "password=Schlüssel 하늘\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsUnicodeWithAndWithoutAByteOrderMark(Charset charset) {
        for (String mark : List.of("", "\ufeff")) {
            byte[] content = (mark + TEXT).getBytes(charset);
            assertThat(TextFiles.decodeExactly(content)).contains(TEXT);
            assertThat(TextFiles.decodeOrLatin1(content)).isEqualTo(TEXT);
        }
    }

    @Test
    void readsOtherBytesAsLatin1OnlyOnRequest() {
        byte[] content = "für".getBytes(StandardCharsets.ISO_8859_1);
        assertThat(TextFiles.decodeOrLatin1(content)).isEqualTo("für");
        assertThat(TextFiles.decodeExactly(content)).isEmpty();
    }

    @Test
    void leavesBinaryContentAsItIs() {
        byte[] pkcs12 = {0x30, (byte) 0x82, 0, 1};
        byte[] jks = {(byte) 0xfe, (byte) 0xed, (byte) 0xfe, (byte) 0xed};
        for (byte[] content : List.of(pkcs12, jks, new byte[0], new byte[1], new byte[8])) {
            assertThat(TextFiles.toUtf8(content)).isEqualTo(content);
        }
    }
}
