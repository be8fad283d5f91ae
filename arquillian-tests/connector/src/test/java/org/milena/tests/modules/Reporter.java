package org.milena.tests.modules;

import jakarta.inject.Inject;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.milena.cdi.OnRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** Lies in the EAR's lib. Its subclass in each module reports what its listener sees, to the topic that the module's config names. */
public abstract class Reporter {

    @Inject
    @Topic("modules-${modules.name}")
    Sender<String> reports;

    @OnRecord(topic = "modules-requests", group = "modules-${modules.name}")
    public void report(String request) throws NamingException {
        boolean ownLoader = Thread.currentThread().getContextClassLoader() == getClass().getClassLoader();
        reports.send(request + ": env " + InitialContext.doLookup("java:comp/env/name") + ", own class loader " + ownLoader);
    }
}
