package org.milena.web.connect.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.milena.web.service.Service;
import org.milena.web.service.ServiceClient;

/** Hides the buttons that the worker would refuse. */
@Named
@RequestScoped
public class ConnectRights {

    @Inject
    private ServiceClient client;

    /** Whether the user may create, change and control connectors. */
    public boolean isManager() {
        return client.may(Service.CONNECT, "manage");
    }
}
