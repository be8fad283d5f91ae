package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The OpenID Connect identity to which a {@link ConsoleUser} is bound. The database deletes it with the user. */
@Entity
@Table(name = "milena_identity")
public class UserIdentity {

    @Id
    @Column(name = "user_name", length = 100)
    private String user;

    @Column(nullable = false, length = 2000)
    private String issuer;

    @Column(nullable = false, length = 2000)
    private String subject;

    @Column(nullable = false, unique = true, length = 64)
    private String digest;

    @Column(name = "token_ceiling", length = 20)
    private String tokenCeiling;

    protected UserIdentity() {
    }

    /**
     * @param user         the name of the {@link ConsoleUser}
     * @param digest       of issuer and subject; no two users may have the same
     * @param tokenCeiling the highest role that tokens from before the binding may have, or null
     */
    public UserIdentity(String user, String issuer, String subject, String digest, String tokenCeiling) {
        this.user = user;
        this.issuer = issuer;
        this.subject = subject;
        this.digest = digest;
        this.tokenCeiling = tokenCeiling;
    }

    public String getUser() {
        return user;
    }

    public String getIssuer() {
        return issuer;
    }

    public String getSubject() {
        return subject;
    }

    public String getTokenCeiling() {
        return tokenCeiling;
    }
}
