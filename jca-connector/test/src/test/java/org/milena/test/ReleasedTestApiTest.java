package org.milena.test;

import org.junit.jupiter.api.Test;
import org.milena.testing.release.FrozenList;
import org.milena.testing.release.JavaApi;

/** Tests that were written against a released {@code milena-test} compile and link. */
class ReleasedTestApiTest {

    @Test
    void theJavaApiIsCompatible() throws Exception {
        FrozenList today = new FrozenList();
        JavaApi.publicTypesBeside(TestBroker.class).forEach(new JavaApi(TestBroker.class.getPackageName(), today)::describe);

        today.assertCompatibleWith("test-api", "0.4", "0.5");
    }
}
