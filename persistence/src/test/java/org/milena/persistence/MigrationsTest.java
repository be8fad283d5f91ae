package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class MigrationsTest {

    /** If the process is killed during ALTER TABLE, H2 can lose the table. This was observed for about one in forty writes. */
    @Test
    void noTableIsAltered() throws Exception {
        for (String script : Migrations.SCRIPTS) {
            try (InputStream text = Migrations.class.getResourceAsStream("migration/" + script)) {
                assertThat(new String(text.readAllBytes(), StandardCharsets.UTF_8).toLowerCase(Locale.ROOT)).as(script)
                    .contains("create table if not exists").doesNotContain("alter table");
            }
        }
    }
}
