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

    private String oldPassword;
    /** The new password. */
    private String newPassword;
    /** The confirmation of the new password. */
    private String confirmation;

    public void save() {
        if (!newPassword.equals(confirmation)) {
            throw new InputException(Texts.of("Users", "password.differs"));
        }
        try {
            users.login(me.getName(), oldPassword, me.caller().address());
        } catch (LoginRefusedException e) {
            throw new InputException(e.getWait().isZero() ? Texts.of("Users", "password.wrong") : e.getMessage());
        }
        users.setPassword(me.caller(), me.getName(), newPassword);
        me.stayLoggedIn();
        notices.addAndRedirect(Texts.of("Users", "password.changed"), CurrentUrl.of("account"));
    }

    public String getOld() {
        return oldPassword;
    }

    public void setOld(String old) {
        this.oldPassword = old;
    }

    public String getWanted() {
        return newPassword;
    }

    public void setWanted(String wanted) {
        this.newPassword = wanted;
    }

    public String getAgain() {
        return confirmation;
    }

    public void setAgain(String again) {
        this.confirmation = again;
    }
}
