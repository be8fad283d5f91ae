package org.milena.web.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.web.messages.HeaderLinesTest.bytes;

import org.junit.jupiter.api.Test;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.DecodedContent;
import org.milena.records.content.Format;

/** JSON fields as columns of the message list. */
class ColumnsTest {

    @Test
    void cellsKeepTheDigitsOfNumbers() {
        Columns columns = new Columns("id, price,items[1].sku,user,user.mail,missing");

        assertThat(columns.cells(decode("""
                {"id":9223372036854775807,"price":1.10,"items":[{},{"sku":"\\ubd80"}],"user":{"mail":null}}""")))
                .containsExactly("9223372036854775807", "1.10", "부", "{…}", "null", null);
        assertThat(columns.cells(decode("{not json"))).containsOnlyNulls();
        assertThat(columns.cells(decode(null))).containsOnlyNulls();
    }

    @Test
    void suggestsScalarFieldsAndTogglesThem() {
        Columns columns = new Columns("id");
        columns.cells(decode("{\"a,b\":1,\"id\":2,\"user\":{\"name\":\"x\"},\"tags\":[1],\"" + "long".repeat(99) + "\":{\"x\":1}}"));

        assertThat(columns.getSuggestions()).containsExactly("id", "a,b", "user.name");
        assertThat(new Columns(columns.toggle("a,b")).getPaths()).containsExactly("id", "a,b");
        assertThat(columns.toggle("id")).isEmpty();
        assertThatThrownBy(() -> new Columns("a,b,c,d,e,f,g,h,i")).hasMessageContaining("At most 8");
    }

    private static DecodedContent decode(String value) {
        return new ContentReader(null).decode(Content.of(bytes(value)), Format.AUTO);
    }
}
