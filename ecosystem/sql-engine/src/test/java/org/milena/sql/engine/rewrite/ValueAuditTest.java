package org.milena.sql.engine.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.sql.message.ValueAudit;
import org.milena.sql.message.Warning;
import org.milena.sql.protocol.Json;

/** Release 0.4 compiled these plans. Each is reduced to what the audit reads, and has its statement. */
class ValueAuditTest {

    @ParameterizedTest
    @ValueSource(strings = {"text-number", "text-between", "text-date", "list", "list-col"})
    void flagsAnOperandThatIsCut(String name) throws IOException {
        assertThat(warnings(name)).map(Warning::message).singleElement().asString().contains("cuts an operand", "Drop the query");
    }

    @ParameterizedTest
    @ValueSource(strings = {"float-group", "float-max", "float-distinct", "float-join", "float-top", "float-window", "float-over"})
    void flagsAFloatingPointKey(String name) throws IOException {
        assertThat(warnings(name)).map(Warning::message).singleElement().asString().contains("NaN or -0.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text-cast", "right-sum"})
    void acceptsASimilarPlanThatIsRight(String name) throws IOException {
        assertThat(warnings(name)).isEmpty();
    }

    private static List<Warning> warnings(String name) throws IOException {
        try (InputStream in = ValueAuditTest.class.getResourceAsStream("/plans-of-0.4/" + name + ".json")) {
            JsonNode plan = Json.MAPPER.readTree(in);
            return ValueAudit.warnings(plan.toString(), plan.get("statement").asText());
        }
    }
}
