package org.milena.web.users;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.milena.broker.api.access.OidcIdentity;
import org.milena.broker.api.access.OidcSettings;
import org.milena.broker.api.access.SecurityConfiguration;
import org.milena.broker.api.access.Users;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;

/** Shows a user's single sign-on identity, and binds the user to a subject of the configured provider. */
@Named
@RequestScoped
public class IdentityForm {

    @EJB
    private Users users;

    @EJB
    private SecurityConfiguration configuration;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    private String subject = "";

    /** Null if single sign-on is not configured. */
    public String getIssuer() {
        return configuration.oidc().map(OidcSettings::issuer).orElse(null);
    }

    /** Null if the user is not bound, and while a submitted form is decoded, because the name is not set yet. */
    public OidcIdentity of(String user) {
        return Optional.ofNullable(user).flatMap(users::find).flatMap(found -> users.oidcIdentity(me.caller(), user)).orElse(null);
    }

    public void bind(String user) {
        change(user, new OidcIdentity(getIssuer(), subject), "identity.bound");
    }

    public void unbind(String user) {
        change(user, null, "identity.unbound");
    }

    private void change(String user, OidcIdentity identity, String notice) {
        users.setOidcIdentity(me.caller(), user, identity, me.loginExpiry());
        notices.addAndRedirect(Texts.of("Users", notice, user), CurrentUrl.of("user", "name", user));
    }

    public String getSubject() {
        return subject;
    }

    public void setSubject(String subject) {
        this.subject = subject == null ? "" : subject.strip();
    }
}
