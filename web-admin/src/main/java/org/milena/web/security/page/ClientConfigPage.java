package org.milena.web.security.page;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import org.milena.broker.api.access.SecurityConfiguration;
import org.milena.broker.api.access.SecurityConfiguration.Listener;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.security.ClientConfig;
import org.milena.web.security.Typed;
import org.omnifaces.util.Faces;
import org.omnifaces.util.Messages;

/** Client configuration to copy, for every user. */
@Named
@RequestScoped
public class ClientConfigPage {

    @EJB
    private SecurityConfiguration configuration;

    @Inject
    private CurrentUser me;

    private List<Listener> listeners;
    private ClientConfig config;

    public void load() {
        listeners = configuration.listeners();
        String user = Faces.getRequestParameter("user");
        try {
            config = ClientConfig.of(listeners, Faces.getRequestParameter("listener"), Faces.getRequestParameter("mechanism"),
                    Typed.isEmpty(user) ? me.getName() : user);
        } catch (InputException e) { // The choices must stay visible.
            Messages.addGlobalError("{0}", e.getMessage());
        }
    }

    /** This page for another listener or mechanism, with the same user. */
    public String link(String listener, String mechanism) {
        return CurrentUrl.of("client-config", "listener", listener, "mechanism", mechanism, "user",
                Objects.requireNonNullElse(Faces.getRequestParameter("user"), ""));
    }

    public List<Listener> getListeners() {
        return listeners;
    }

    /** Null if the choice is not valid. */
    public ClientConfig getConfig() {
        return config;
    }
}
