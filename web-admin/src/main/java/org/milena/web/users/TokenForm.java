package org.milena.web.users;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.access.Users.Token;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** Lists, creates and revokes API tokens. Users manage their own tokens, and administrators those of any user. */
@Named
@RequestScoped
public class TokenForm {

    @EJB
    private Users users;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    @Inject
    private UserForm userForm;

    private String name;
    private int days = 90;
    private String secret;

    /** Returns the tokens of a user. Faces also calls this with null while it decodes a submitted form; the list is then empty. */
    public List<Token> of(String owner) {
        return owner == null ? List.of() : users.tokens(me.caller(), owner);
    }

    public boolean isExpired(Token token) {
        return token.expiresAt() != null && !token.expiresAt().isAfter(Instant.now());
    }

    /** Creates a token. Does not redirect, because the response to this request is the only page that shows the secret. */
    public void create(String owner) {
        secret = users.createToken(me.caller(), owner, name, days == 0 ? null : Instant.now().truncatedTo(ChronoUnit.SECONDS)
                .plus(Duration.ofDays(days)));
        name = null;
    }

    /** Revokes the token named by the pressed button. A row index would be unsafe, because the list may have changed since it was rendered. */
    public void revoke(String owner) {
        String token = Faces.getRequestParameter("revoke");
        users.revokeToken(me.caller(), owner, token);
        notices.addAndRedirect(Texts.of("Users", "token.revoked", token),
                owner.equals(userForm.getName()) ? CurrentUrl.of("user", "name", owner) : CurrentUrl.of("account"));
    }

    /** The secret of the token that this request has created; otherwise null. */
    public String getSecret() {
        return secret;
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name == null ? null : name.strip();
    }

    /** The lifetime of the new token in days; 0 if it never expires. */
    public int getDays() {
        return days;
    }

    public void setDays(int days) {
        this.days = days;
    }
}
