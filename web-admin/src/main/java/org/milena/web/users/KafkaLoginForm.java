package org.milena.web.users;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.milena.broker.api.access.Users;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;

/** How a user logs in on the Kafka port: its mechanisms, its link to external logins, and generated passwords. */
@Named
@RequestScoped
public class KafkaLoginForm {

    private static final String TEXTS = "Users";

    @EJB
    private Users users;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    private String name;
    private String created;
    private String password;

    /** @param user null while a form is only being read */
    public String mechanisms(String user) {
        String names = exists(user) ? String.join(", ", users.loginMethods(me.caller(), user).mechanisms()) : "";
        return names.isEmpty() ? Texts.of(TEXTS, "mechanisms.none") : names;
    }

    public boolean isLinked(String user) {
        return exists(user) && users.loginMethods(me.caller(), user).linked();
    }

    private boolean exists(String user) {
        return user != null && users.find(user).isPresent();
    }

    public void link(String user, boolean linked) {
        users.setLinked(me.caller(), user, linked);
        notices.addAndRedirect(Texts.of(TEXTS, linked ? "link.added" : "link.removed", user), CurrentUrl.of("user", "name", user));
    }

    /** Does not redirect, because only the response to this request shows the password. */
    public void createApplicationUser() {
        password = users.createApplicationUser(me.caller(), name, me.loginExpiry());
        created = name;
        name = null;
    }

    /** Does not redirect either. */
    public void generatePassword(String user) {
        password = users.generatePassword(me.caller(), user, me.loginExpiry());
        if (user.equals(me.getName())) {
            me.stayLoggedIn();
        }
    }

    /** Null unless it was generated in this request. */
    public String getPassword() {
        return password;
    }

    /** The user that this request has created, or null. */
    public String getCreated() {
        return created;
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name == null ? null : name.strip();
    }
}
