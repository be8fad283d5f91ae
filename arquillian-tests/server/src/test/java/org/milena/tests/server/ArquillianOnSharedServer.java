package org.milena.tests.server;

import java.io.IOException;
import org.jboss.arquillian.config.descriptor.api.ContainerDef;
import org.jboss.arquillian.container.spi.event.SetupContainer;
import org.jboss.arquillian.container.spi.event.container.BeforeDeploy;
import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.LoadableExtension;
import org.milena.testing.server.AppServer;

/** Makes Arquillian deploy to the shared server instead of starting its own. It replaces {@code arquillian.xml}, because ports are not fixed. */
public final class ArquillianOnSharedServer implements LoadableExtension {

    /** The default of five seconds is too short while other modules' tests use the processors. */
    private static final String CONNECTION_TIMEOUT_MS = "120000";

    @Override
    public void register(ExtensionBuilder builder) {
        builder.observer(ArquillianOnSharedServer.class);
    }

    /** Runs before Arquillian reads the container's configuration. */
    public void connect(@Observes(precedence = 1) SetupContainer event) throws IOException {
        String port = String.valueOf(Servers.SHARED.empty().managementPort());
        ContainerDef container = event.getContainer().getContainerConfiguration();
        if (AppServer.isWildFly()) {
            container.property("jbossHome", System.getProperty("milena.test.server.home")).property("managementPort", port)
                    .property("allowConnectingToRunningServer", "true").property("connectionTimeout", CONNECTION_TIMEOUT_MS);
        } else {
            container.property("adminHost", "127.0.0.1").property("adminPort", port);
        }
    }

    public void prepare(@Observes BeforeDeploy event) throws IOException {
        Servers.emptyWithoutPassword().prepareForeignDeployment();
    }
}
