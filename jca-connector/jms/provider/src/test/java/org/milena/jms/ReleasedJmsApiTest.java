package org.milena.jms;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.jms.destination.MilenaQueue;
import org.milena.jms.destination.MilenaTopic;
import org.milena.testing.release.FrozenList;
import org.milena.testing.release.JavaApi;

/** Programs that were written against the factories and destinations of a released {@code milena-jms} compile and link. */
class ReleasedJmsApiTest {

    @Test
    void theJavaApiIsCompatible() throws IOException {
        FrozenList today = new FrozenList();
        Stream.of(FactoryProperties.class, MilenaConnectionFactory.class, MilenaXAConnectionFactory.class, MilenaQueue.class, MilenaTopic.class)
                .forEach(new JavaApi("org.milena.jms", today)::describe);

        today.assertCompatibleWith("jms-api", "0.4", "0.5");
    }
}
