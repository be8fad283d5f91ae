package org.milena.jdbc;

import javax.sql.CommonDataSource;
import org.junit.jupiter.api.Test;
import org.milena.testing.release.FrozenList;
import org.milena.testing.release.JavaApi;

/** A server's configuration that names a released data source keeps working. Each class inherits its properties from the driver's. */
class ReleasedJdbcApiTest {

    @Test
    void theDataSourcesAreCompatible() throws Exception {
        FrozenList today = new FrozenList();
        JavaApi.publicTypesBeside(GuardedPostgreSqlDataSource.class).stream().filter(CommonDataSource.class::isAssignableFrom)
                .forEach(new JavaApi("org.milena.jdbc", today)::describe);

        today.assertCompatibleWith("jdbc-api", "0.5");
    }
}
