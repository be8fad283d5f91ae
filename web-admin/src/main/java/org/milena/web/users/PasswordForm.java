package org.milena.web.users;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.Users;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;

/** Changes the current user's password. The old password is required, because the browser may have been left unattended. */
@Named
@RequestScoped
public class PasswordForm {

    @EJB
    private Users users;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    private String old;
    /** The new password. */
    private String wanted;
    /** The confirmation of the new password. */
    private String again;

    public void save() {
        if (!wanted.equals(again)) {
            throw new InputException(Texts.of("Users", "password.differs"));
        }
        try {
            users.login(me.getName(), old, me.caller().address());
        } catch (LoginRefusedException e) {
            throw new InputException(e.getWait().isZero() ? Texts.of("Users", "password.wrong") : e.getMessage());
        }
        users.setPassword(me.caller(), me.getName(), wanted);
        me.stayLoggedIn();
        notices.done(Texts.of("Users", "password.changed"), CurrentUrl.of("account"));
    }

    public String getOld() {
        return old;
    }

    public void setOld(String old) {
        this.old = old;
    }

    public String getWanted() {
        return wanted;
    }

    public void setWanted(String wanted) {
        this.wanted = wanted;
    }

    public String getAgain() {
        return again;
    }

    public void setAgain(String again) {
        this.again = again;
    }
}
