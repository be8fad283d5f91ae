package org.milena.web.schemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.registry.model.Reference;
import org.milena.web.page.InputException;

class ReferenceLinesTest {

    @Test
    void namesAndSubjectsMayContainColonsAndEqualsSigns() {
        List<Reference> references = List.of(new Reference("https://shop.example/money?v=1", "shop:돈 = money", 12), new Reference("a.B", "b", 1));

        assertThat(ReferenceLines.read(ReferenceLines.write(references))).isEqualTo(references);
    }

    @Test
    void spacesAndBlankLinesAreOptional() {
        assertThat(ReferenceLines.read("\r\n a.B=b: 2 \r\n")).containsExactly(new Reference("a.B", "b", 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.B", "7", "a.B = b", "a.B = b:latest", "a.B = :1", "= b:1", "a:1 = 2", "a = b:0", "a = b:99999999999"})
    void anInvalidLineIsQuoted(String line) {
        assertThatThrownBy(() -> ReferenceLines.read(line)).isInstanceOf(InputException.class).hasMessageStartingWith("\"" + line + "\" is not");
    }
}
