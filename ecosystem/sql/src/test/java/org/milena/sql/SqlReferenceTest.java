package org.milena.sql;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.milena.common.config.KeyTable;
import org.milena.service.ServiceKind;
import org.milena.sql.query.SqlMetricFamilies;
import org.milena.testing.GeneratedSection;

/** Run it with {@code -DwriteDocs=true} after changing a key or a metric. */
class SqlReferenceTest {

    @Test
    void theReferenceMatchesTheDeclarations() throws IOException {
        Path page = Path.of("../../docs/reference/sql.md");
        GeneratedSection.check(page, "keys", KeyTable.markdown(ServiceKind.SQL.settingPrefix(), ServiceKind.SQL.keys()));
        GeneratedSection.check(page, "metrics", SqlMetricFamilies.ALL.markdown());
    }
}
