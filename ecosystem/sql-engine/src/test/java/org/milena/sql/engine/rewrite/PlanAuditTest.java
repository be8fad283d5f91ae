package org.milena.sql.engine.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.sql.message.PlanAudit;

/** The plans were compiled without the corrections, as in release 0.3. All but the two that other tests run are reduced to what the audit reads. */
class PlanAuditTest {

    @ParameterizedTest
    @CsvSource({"top-one,top-N", "sum-of-top-one,top-N", "first-keys,top-N", "places,top-N", "second,top-N", "join-filter,join", "left-join,join",
        "max-of-unmatched,MIN or MAX", "window-top,join", "ties,RANK", "lag,RANK", "offset,TO_TIMESTAMP", "offset-ltz,TO_TIMESTAMP"})
    void flagsAFaultyPlan(String name, String operator) throws IOException {
        assertThat(PlanAudit.warnings(plan(name))).singleElement().satisfies(warning -> {
            assertThat(warning.code()).isEqualTo("FAULTY_PLAN");
            assertThat(warning.message()).contains("Its " + operator, "Drop the query");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"right-top-one", "right-keyed-top-one", "right-top-counts", "right-join", "right-stream-join", "right-quoted-zone"})
    void acceptsASimilarPlanThatIsRight(String name) throws IOException {
        assertThat(PlanAudit.warnings(plan(name))).isEmpty();
    }

    @Test
    void flagsBothFaultsOfAnUnnest() throws IOException {
        assertThat(PlanAudit.warnings(plan("lateral"))).satisfiesExactly(first -> assertThat(first.message()).contains("Its LATERAL"),
                second -> assertThat(second.message()).contains("Its UNNEST"));
    }

    static String plan(String name) throws IOException {
        try (InputStream in = PlanAuditTest.class.getResourceAsStream("/plans-of-0.3/" + name + ".json")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
