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
        assertThat(ContentWriter.write("1,000", Format.INTEGER)).isEqualTo(new byte[] {0, 0, 3, -24});
    }

    @Test
    void reportsWhyInputIsInvalid() {
        assertThatThrownBy(() -> ContentWriter.write("{\"a\":}", Format.JSON))
                .hasMessage("unexpected } at line 1, column 6");
        assertThatThrownBy(() -> ContentWriter.write("{'a':1}", Format.JSON)).hasMessageStartingWith("unexpected character ' at line 1");
        assertThatThrownBy(() -> ContentWriter.write("{“a”:1}", Format.JSON)).hasMessageContainingAll("U+201C", "straight double quotes");
        assertThatThrownBy(() -> ContentWriter.write("{} {}", Format.JSON)).hasMessageStartingWith("unexpected { at line 1");
        for (String incomplete : new String[] {"{\"a\":1", "{\"a", "[", ""}) {
            assertThatThrownBy(() -> ContentWriter.write(incomplete, Format.JSON)).hasMessage("the text ends before the JSON is complete");
        }
        assertThatThrownBy(() -> ContentWriter.write("A", Format.BASE64)).hasMessageContaining("groups of four characters");
        assertThatThrownBy(() -> ContentWriter.write("1,5", Format.LONG)).hasMessageContaining("whole number");
        assertThatThrownBy(() -> ContentWriter.write("0", Format.HEX)).hasMessage("expected two digits per byte, but found 1");
        assertThatThrownBy(() -> ContentWriter.write("0g", Format.HEX)).hasMessage("g is not a hex digit");
        assertThatThrownBy(() -> ContentWriter.write("AP8?", Format.BASE64)).hasMessage("unexpected character ? at position 4");
        assertThatThrownBy(() -> ContentWriter.write("2147483648", Format.INTEGER)).hasMessageContaining("from -2147483648 to 2147483647");
        assertThatThrownBy(() -> ContentWriter.write("1-2-3-4-5", Format.UUID)).hasMessageContaining("36 characters");
    }

    @Test
    void bytesSurviveARoundTripThroughEditableText() {
        for (byte[] bytes : new byte[][] {bytes("{\"a\":1}\n"), bytes("a\r\nb"), {0, 1, -1}, {}, {-1, 0, 0, 1}, new byte[8]}) {
            Format format = ContentWriter.formatFor(bytes);
            assertThat(ContentWriter.write(ContentWriter.editableText(bytes, format), format)).isEqualTo(bytes);
        }
        for (String lostInATextArea : new String[] {"\nfirst line", "8=FIX.4.4\u00019=12", "\ufeffwith a mark", "text \uffff"}) {
            assertThat(ContentWriter.formatFor(bytes(lostInATextArea))).isEqualTo(Format.BASE64);
        }
    }
}
