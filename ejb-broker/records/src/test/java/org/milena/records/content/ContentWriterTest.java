package org.milena.records.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.records.Records.bytes;

import org.junit.jupiter.api.Test;

class ContentWriterTest {

    @Test
    void writesEachFormat() {
        assertThat(ContentWriter.write("a\r\nb", Format.TEXT)).isEqualTo(bytes("a\nb"));
        assertThat(ContentWriter.write("{\"a\": 1}", Format.JSON)).isEqualTo(bytes("{\"a\": 1}"));
        assertThat(ContentWriter.write("00 fF\r\n10", Format.HEX)).isEqualTo(new byte[] {0, -1, 16});
        assertThat(ContentWriter.write("AP8\r\n=", Format.BASE64)).isEqualTo(new byte[] {0, -1});
    }

    @Test
    void saysWhatIsWrong() {
        assertThatThrownBy(() -> ContentWriter.write("{\"a\":}", Format.JSON))
                .hasMessage("This is no JSON: Invalid token=CURLYCLOSE, line 1, column 6");
        assertThatThrownBy(() -> ContentWriter.write("", Format.JSON)).hasMessageStartingWith("This is no JSON: ");
        assertThatThrownBy(() -> ContentWriter.write("0", Format.HEX)).hasMessage("This is no hex: a byte has two digits, but there are 1");
        assertThatThrownBy(() -> ContentWriter.write("0g", Format.HEX)).hasMessage("This is no hex: g is no digit");
        assertThatThrownBy(() -> ContentWriter.write("AP8?", Format.BASE64)).hasMessage("This is no base64: character 4 is ?");
    }

    @Test
    void whatIsChangedByHandKeepsItsBytes() {
        for (byte[] bytes : new byte[][] {bytes("{\"a\":1}\n"), bytes("a\r\nb"), {0, 1, -1}, {}}) {
            Format format = ContentWriter.formatFor(bytes);
            assertThat(ContentWriter.write(ContentWriter.text(bytes, format), format)).isEqualTo(bytes);
        }
    }
}
