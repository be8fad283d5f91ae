package org.milena.jms.ra;

import java.util.Hashtable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.spi.InitialContextFactory;

/** The JNDI of the tests. */
public final class FakeNaming implements InitialContextFactory {

    static final Map<String, Object> BOUND = new ConcurrentHashMap<>();

    public FakeNaming() {
    }

    @Override
    public Context getInitialContext(Hashtable<?, ?> environment) {
        return FakeContainer.proxy(Context.class, (method, arguments) -> {
            Object found = BOUND.get(String.valueOf(arguments[0]));
            if (found == null) {
                throw new NameNotFoundException(String.valueOf(arguments[0]));
            }
            return found;
        });
    }
}
