package org.milena.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.connector.spi.Adapter;
import org.milena.connector.spi.Listener;
import org.milena.connector.spi.Outgoing;
import org.milena.testing.release.FrozenList;
import org.milena.testing.release.JavaApi;

/**
 * Applications that were written against a released {@code milena-cdi} compile and link, and that library finds its methods in this adapter.
 * {@code ReleasedCdiIT} deploys it.
 */
class ReleasedCdiApiTest {

    /** The adapter calls these in an application's old copy, where a later method does not exist. */
    private static final List<Class<?>> IMPLEMENTED_BY_APPLICATIONS = List.of(Listener.class, Outgoing.class);

    private final FrozenList today = new FrozenList();

    @Test
    void theJavaApiIsCompatible() throws Exception {
        JavaApi.publicTypesBeside(Sender.class).forEach(new JavaApi(Sender.class.getPackageName(), today)::describe);

        today.assertCompatibleWith("cdi-api", "0.4", "0.5");
    }

    @Test
    void theInterfacesOfTheAdapterAreCompatible() throws Exception {
        JavaApi spi = new JavaApi(Adapter.class.getPackageName(), today);
        JavaApi.publicTypesBeside(Adapter.class).forEach(spi::describeMembers);
        IMPLEMENTED_BY_APPLICATIONS.forEach(spi::describe);
        today.offer("The operation " + Adapter.OPERATION + " of " + Adapter.MBEAN + " returns the adapter");

        today.assertCompatibleWith("spi", "0.4", "0.5");
    }

    /** A released library takes the first method with the right name and number of parameters. */
    @Test
    void noMethodOfTheAdapterIsOverloadedWithAsManyParameters() throws Exception {
        for (Class<?> type : JavaApi.publicTypesBeside(Adapter.class)) {
            assertThat(Stream.of(type.getMethods()).filter(method -> method.getDeclaringClass().isInterface())
                    .map(method -> method.getName() + "/" + method.getParameterCount())).as(type.getName()).doesNotHaveDuplicates();
        }
    }
}
